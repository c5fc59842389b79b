package io.lograft.testkit.cluster;

import java.util.List;

/** Where a node runs, and whatever else has an address. */
public interface Host {
    /** An IPv4 address that the harness and all other hosts reach it at. */
    String address();

    /** What has to be started here so that this command runs there, as the same process. */
    List<String> command(List<String> words);

    /** Whether nobody listens on this port there. */
    boolean isFree(int port);
}
