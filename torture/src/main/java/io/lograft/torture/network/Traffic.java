package io.lograft.torture.network;

import io.lograft.testkit.cluster.Host;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Packets that a fault hits.
 *
 * @param senders addresses
 * @param receivers addresses
 * @param bothWays whether those from the receivers to the senders are meant too
 */
public record Traffic(List<String> senders, List<String> receivers, boolean bothWays) {
    public Traffic {
        senders = List.copyOf(senders);
        receivers = List.copyOf(receivers);
    }

    /** All between one host and others, both ways; not what these others say to each other. */
    public static Traffic between(Host one, Collection<Host> others) {
        return new Traffic(List.of(one.address()), addresses(others), true);
    }

    public static Traffic between(Host one, Host other) {
        return between(one, List.of(other));
    }

    /** What some send to others, and not what they get from them. */
    public static Traffic from(Collection<Host> senders, Collection<Host> receivers) {
        return new Traffic(addresses(senders), addresses(receivers), false);
    }

    /** All that these hosts say to each other. */
    public static Traffic among(Collection<Host> hosts) {
        return from(hosts, hosts);
    }

    private static List<String> addresses(Collection<Host> hosts) {
        return hosts.stream().map(Host::address).toList();
    }

    /** Expressions of nftables, one of which matches each packet. */
    List<String> matches() {
        String forth = oneWay(senders, receivers);
        return bothWays ? List.of(forth, oneWay(receivers, senders)) : List.of(forth);
    }

    private static String oneWay(List<String> from, List<String> to) {
        return "ip saddr " + set(from) + " ip daddr " + set(to);
    }

    private static String set(Collection<?> elements) {
        return elements.stream().map(Object::toString).distinct().collect(Collectors.joining(", ", "{ ", " }"));
    }
}
