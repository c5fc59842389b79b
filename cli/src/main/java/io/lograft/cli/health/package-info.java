/** The checks of {@code lograft cluster health} that ask the nodes further questions. */
package io.lograft.cli.health;
