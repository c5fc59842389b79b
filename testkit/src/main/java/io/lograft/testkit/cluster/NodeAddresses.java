package io.lograft.testkit.cluster;

import io.lograft.base.Address;
import io.lograft.testkit.FreePorts;
import java.util.List;
import java.util.stream.Stream;

/** Where a node listens, by its host, its id (from 1) and the cluster's base port. */
public record NodeAddresses(Address client, Address node, Address raft, Address http) {

    static NodeAddresses of(Host host, int id, int basePort) {
        int first = basePort + FreePorts.PER_NODE * (id - 1);
        return new NodeAddresses(
                new Address(host.address(), first),
                new Address(host.address(), first + 1),
                new Address(host.address(), first + 2),
                new Address(host.address(), first + 3));
    }

    List<Integer> ports() {
        return Stream.of(client, node, raft, http).map(Address::port).toList();
    }
}
