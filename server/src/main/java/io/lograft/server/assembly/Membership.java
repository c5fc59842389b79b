package io.lograft.server.assembly;

import io.lograft.broker.metadata.ControllerAccess;
import java.util.List;

/** A broker's place in its cluster: its session with the controller, or in the warm-up a substitute. Thread-safe. */
public interface Membership extends ControllerAccess {
    /** Identifies this run of the process, as the metadata writes it. */
    String incarnation();

    /** The monotonic time until which the controller is known to have counted this broker as alive. */
    long lastContactMs();

    /** The node IDs of the quorum's voters, as far as this node knows. */
    List<Integer> voterIds();

    /** The replicas have taken their roles from complete metadata, so the broker may be put into service. */
    void onReplicasReady();
}
