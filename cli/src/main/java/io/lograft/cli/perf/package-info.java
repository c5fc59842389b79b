/** The {@code lograft perf} commands. */
package io.lograft.cli.perf;
