package io.lograft.testkit.cluster;

import java.io.IOException;
import java.util.Map;

/** What the nodes of a cluster are, as far as one must know it to set them up and start them. */
public interface NodeKind {
    /** What starts a node. */
    NodeCommand command();

    /**
     * Writes the node's configuration, and does whatever it needs before its first start.
     *
     * @param settings by the names of Lograft's options
     */
    void prepare(NodeProcess node, Map<String, String> settings) throws IOException;

    /** Why the node does not serve; null if it does. */
    String obstacle(NodeProcess node);
}
