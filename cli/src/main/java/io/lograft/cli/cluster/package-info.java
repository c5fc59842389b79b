/** The {@code lograft cluster} commands, with those for the metadata quorum and feature levels. */
package io.lograft.cli.cluster;
