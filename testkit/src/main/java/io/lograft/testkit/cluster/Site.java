package io.lograft.testkit.cluster;

import java.nio.file.Path;

/**
 * Where a cluster is.
 *
 * @param directory an empty or absent one of its own
 * @param hosts where its nodes run; to be closed later than the cluster
 * @param basePort of the first node
 */
public record Site(Path directory, Hosts hosts, int basePort) {}
