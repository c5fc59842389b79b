/** The {@code lograft produce} command. */
package io.lograft.cli.produce;
