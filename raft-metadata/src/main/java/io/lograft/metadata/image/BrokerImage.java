package io.lograft.metadata.image;

import io.lograft.base.Address;
import java.util.List;
import java.util.Map;

/**
 * A registered broker.
 *
 * @param id the option {@code node.id}
 * @param incarnation names the process: URL-safe base64 of 16 random bytes
 * @param epoch Raft index of its registration; {@link ClusterImage#UNCOMMITTED} in a speculative image
 * @param clientAddress where clients reach it
 * @param nodeAddress where nodes reach it
 * @param rack failure domain; empty if none is configured
 * @param directories ids of its data directories, URL-safe base64, sorted
 * @param registeredAtMs when it registered, ms since 1970-01-01 UTC; 0 if that is not known
 * @param fenced out of service: leads nothing, is in no ISR, gets no partitions
 * @param shuttingDown about to leave in good order: gets no leaderships and no partitions
 * @param listeners the advertised addresses of its additional client listeners, by name
 * @param mark the latest that all its data directories have recorded in this incarnation
 */
public record BrokerImage(
        int id,
        String incarnation,
        long epoch,
        Address clientAddress,
        Address nodeAddress,
        String rack,
        List<String> directories,
        long registeredAtMs,
        boolean fenced,
        boolean shuttingDown,
        Map<String, Address> listeners,
        long mark) {
    public BrokerImage {
        directories = List.copyOf(directories);
        listeners = Map.copyOf(listeners);
    }

    /** In service and staying: may get partitions, leaderships and places in ISRs. */
    public boolean active() {
        return !fenced && !shuttingDown;
    }

    BrokerImage with(boolean nowFenced, boolean nowShuttingDown) {
        return new BrokerImage(
                id,
                incarnation,
                epoch,
                clientAddress,
                nodeAddress,
                rack,
                directories,
                registeredAtMs,
                nowFenced,
                nowShuttingDown,
                listeners,
                mark);
    }

    BrokerImage withListeners(Map<String, Address> named) {
        return new BrokerImage(
                id,
                incarnation,
                epoch,
                clientAddress,
                nodeAddress,
                rack,
                directories,
                registeredAtMs,
                fenced,
                shuttingDown,
                named,
                mark);
    }

    /** What its data directories are known to have recorded. */
    public DirectoryMark directoryMark() {
        return new DirectoryMark(incarnation, mark);
    }

    BrokerImage withMark(long newMark) {
        return new BrokerImage(
                id,
                incarnation,
                epoch,
                clientAddress,
                nodeAddress,
                rack,
                directories,
                registeredAtMs,
                fenced,
                shuttingDown,
                listeners,
                newMark);
    }
}
