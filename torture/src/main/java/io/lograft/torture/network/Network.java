package io.lograft.torture.network;

import io.lograft.base.Address;
import io.lograft.testkit.cluster.Host;
import io.lograft.testkit.cluster.Hosts;
import io.lograft.torture.cluster.UnsupportedMachineException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * A host for each node, with an address of its own, and a router between them and the harness. Faults are the router's: nobody
 * is told of them. Every host has its processes, but no files, of its own. Used by one thread.
 *
 * <p>The kernel takes all of it away once the processes that hold it have ended, and they end with this one. The only thing that
 * the machine's own network gets is one interface, whose name claims the addresses for this run.
 */
public final class Network implements Hosts {
    /** 198.18.0.0/15 is for tests within a network (RFC 2544), so it is nobody's. */
    private static final String RANGE = "198.18.";

    private static final int NETWORKS = 256;
    private static final int ROUTER = 1;
    private static final int HARNESS = 2;
    private static final int FIRST_NODE = 10;

    /** Packets are what they would be on a wire, so that one that is lost is not forty at once. */
    private static final String UP = "up gso_max_segs 1";

    private static final String CHECK_TOOLS = """
            [ "$(uname)" = Linux ] || { echo 'that needs Linux'; exit 1; }
            [ "$(id -u)" = 0 ] || { echo 'that needs root'; exit 1; }
            for tool in ip tc nft nsenter unshare; do
              command -v $tool >/dev/null || { echo "there is no $tool (Debian: iproute2, nftables, util-linux)"; exit 1; }
            done
            """;

    private static final String PLUG_HARNESS_IN = """
            ip address add $2.2/32 dev $1
            ip link set $1 %s
            ip route add $2.1 dev $1
            ip route add $2.0/24 via $2.1 dev $1 src $2.2
            """.formatted(UP);

    private static final String START_ROUTER = """
            echo 1 >/proc/sys/net/ipv4/ip_forward
            ip address add $1.1/32 dev lo
            ip link set harness %s
            ip route add $1.2 dev harness
            nft add table ip faults
            nft 'add chain ip faults between_hosts { type filter hook forward priority 0; }'
            nft 'add chain ip faults detours { type nat hook prerouting priority -100; }'
            echo 1 >/proc/sys/net/netfilter/nf_conntrack_tcp_be_liberal
            """.formatted(UP);

    private static final String PLUG_HOST_IN = """
            ip link add eth0 type veth peer name $2 netns $3
            ip address add $1 dev eth0
            ip link set eth0 %s
            ip route add $4 dev eth0
            ip route add default via $4 dev eth0
            """.formatted(UP);

    private static final String ROUTE_TO_HOST = "ip link set $2 " + UP + "; ip route add $1 dev $2";

    private final Namespace router;
    private final String prefix;
    private final Map<Integer, Machine> machines = new TreeMap<>();
    private final List<Fault> faults = new ArrayList<>();
    private final Set<Machine> slow = new LinkedHashSet<>();
    private final Relay relay = new Relay();

    private Network(Namespace router, String prefix) {
        this.router = router;
        this.prefix = prefix;
    }

    /** A node's host: {@code link} is the router's interface to it. */
    private record Machine(String address, Namespace namespace, String link) implements Host {
        @Override
        public List<String> command(List<String> words) {
            return namespace.command(words);
        }

        @Override
        public boolean isFree(int port) {
            return true;
        }
    }

    /** This process, as the hosts see it. */
    private record Harness(String address) implements Host {
        @Override
        public List<String> command(List<String> words) {
            return words;
        }

        @Override
        public boolean isFree(int port) {
            throw new UnsupportedOperationException("no node runs beside the harness");
        }
    }

    /** Why this machine can have none; null if it can. */
    public static String obstacle() {
        try {
            make().close();
            return null;
        } catch (IOException refused) {
            return refused.getMessage();
        }
    }

    /** One with no hosts but the harness yet. */
    public static Network make() throws IOException {
        try {
            SystemCommand.script(CHECK_TOOLS);
            return start(Namespace.make());
        } catch (IOException refused) {
            throw new UnsupportedMachineException(
                    "nodes cannot have hosts and a network of their own on this machine: " + refused.getMessage(),
                    refused);
        }
    }

    private static Network start(Namespace router) throws IOException {
        try {
            int number = claim(router);
            String prefix = RANGE + number;
            SystemCommand.script(PLUG_HARNESS_IN, link(number), prefix);
            router.script(START_ROUTER, prefix);
            return new Network(router, prefix);
        } catch (IOException failed) {
            router.close();
            throw failed;
        }
    }

    private static String link(int network) {
        return "lograft" + network;
    }

    /** Two runs cannot make an interface of the same name: whoever makes it has these addresses. */
    private static int claim(Namespace router) throws IOException {
        IOException latest = null;
        for (int number = 0; number < NETWORKS; number++) {
            try {
                SystemCommand.script("ip link add $1 type veth peer name harness netns $2", link(number), router.pid());
                return number;
            } catch (IOException taken) {
                latest = taken;
            }
        }
        throw latest;
    }

    @Override
    public Host of(int nodeId) throws IOException {
        Machine known = machines.get(nodeId);
        if (known != null) {
            return known;
        }
        Machine made = new Machine(prefix + "." + (FIRST_NODE + nodeId), Namespace.make(), "node" + nodeId);
        machines.put(nodeId, made);
        made.namespace().script(PLUG_HOST_IN, made.address(), made.link(), router.pid(), prefix + "." + ROUTER);
        router.script(ROUTE_TO_HOST, made.address(), made.link());
        return made;
    }

    /** Where the clients are: this process. */
    public Host harness() {
        return new Harness(prefix + "." + HARNESS);
    }

    /** What becomes of some packets, in the words of nftables. */
    private record Fault(Traffic traffic, String verdict) {}

    /** Nothing of this arrives any more, and nobody is told. */
    public void cut(Traffic traffic) throws IOException {
        add(traffic, "drop");
    }

    /** So many of a hundred packets get lost. */
    public void lose(int percent, Traffic traffic) throws IOException {
        add(traffic, oneOf(percent) + "drop");
    }

    /** So many of a hundred packets do not arrive, and their sender is told that there is no such connection. */
    public void reset(int percent, Traffic traffic) throws IOException {
        add(traffic, oneOf(percent) + "reject with tcp reset");
    }

    private static String oneOf(int percent) {
        return "numgen random mod 100 <= " + (percent - 1) + " ";
    }

    private void add(Traffic traffic, String verdict) throws IOException {
        faults.add(new Fault(traffic, verdict));
        applyFaults();
    }

    /** All connections of the host end for its processes, and for nobody else: what it says of them is lost. */
    public void forgetConnections(Host host) throws IOException {
        Machine machine = machineOf(host);
        Fault silence = new Fault(Traffic.from(List.of(host), everybody()), "tcp flags & rst == rst drop");
        faults.add(silence);
        applyFaults();
        machine.namespace().script("ss --kill --tcp state established src $1 >/dev/null", machine.address());
        faults.remove(silence);
        applyFaults();
    }

    private List<Host> everybody() {
        List<Host> all = new ArrayList<>(machines.values());
        all.add(harness());
        return all;
    }

    /** Connections of other hosts to this server, if they begin from now on, can be delayed. They cannot be cut off from it any more. */
    public void relayTo(Address server) throws IOException {
        String harness = harness().address();
        router.script(
                "nft add rule ip faults detours ip saddr != $1 ip daddr $2 tcp dport $3 dnat to $1:$4",
                harness,
                server.host(),
                server.port(),
                relay.leadTo(server, harness));
    }

    /**
     * Whatever the relayed connections carry arrives later, each piece by a time of its own, in order within one connection. The
     * sum of both numbers is the most, their difference the least.
     */
    public void delay(int ms, int moreOrLessMs) {
        relay.delay(ms, moreOrLessMs);
    }

    /** Holds back the next request on a relayed connection that contains this text, and disconnects its client. */
    public HeldRequest holdRequest(String text) {
        return relay.holdRequest(text);
    }

    /** The host sends and receives no faster than this; what comes faster waits for a while, and is lost then. */
    public void slowDown(Host host, int kilobitsPerSecond) throws IOException {
        Machine machine = machineOf(host);
        String limit = "tc qdisc replace dev $1 root tbf rate $2kbit burst 4k latency 400ms";
        slow.add(machine);
        machine.namespace().script(limit, "eth0", kilobitsPerSecond);
        router.script(limit, machine.link(), kilobitsPerSecond);
    }

    private Machine machineOf(Host host) {
        return machines.values().stream()
                .filter(host::equals)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(host + " is not in this network"));
    }

    /** Whatever was done to exactly this traffic is over. */
    public void heal(Traffic traffic) throws IOException {
        faults.removeIf(fault -> fault.traffic().equals(traffic));
        applyFaults();
    }

    /** All is as in the beginning; connections that broke meanwhile stay so. */
    public void heal() throws IOException {
        faults.clear();
        applyFaults();
        relay.delay(0, 0);
        for (Machine machine : slow) {
            machine.namespace().script("tc qdisc delete dev eth0 root");
            router.script("tc qdisc delete dev $1 root", machine.link());
        }
        slow.clear();
    }

    /** In one step: no packet meets half of the faults. */
    private void applyFaults() throws IOException {
        StringBuilder rules = new StringBuilder("flush chain ip faults between_hosts\n");
        for (Fault fault : faults) {
            for (String match : fault.traffic().matches()) {
                rules.append("add rule ip faults between_hosts %s %s%n".formatted(match, fault.verdict()));
            }
        }
        SystemCommand.run(router.command(List.of("nft", "-f", "-")), rules.toString());
    }

    @Override
    public void close() throws IOException {
        relay.close();
        IOException failure = null;
        Collection<Namespace> all = new ArrayList<>();
        machines.values().forEach(machine -> all.add(machine.namespace()));
        all.add(router);
        for (Namespace each : all) {
            try {
                each.close();
            } catch (IOException e) {
                failure = e;
            }
        }
        if (failure != null) {
            throw failure;
        }
    }
}
