package io.lograft.distribution;

import static io.lograft.distribution.Fault.SAFE;
import static io.lograft.distribution.Fault.UNSAFE;

import java.util.List;
import java.util.stream.Stream;

/** Faults of nodes, their disks and their network, in a cluster of three. */
final class NodeFaults {
    /** Starts the cluster. */
    static final String SETUP = """
            lg up --base-port $PORT
            placed orders 1,2,3
            """;

    private NodeFaults() {}

    static Stream<Fault> all() {
        return Stream.of(nodes(), quorum(), disks(), sickDisks(), replicas(), processes())
                .flatMap(List::stream);
    }

    private static List<Fault> nodes() {
        return List.of(
                new Fault("a node is killed", "degraded", UNSAFE, "broker-out-of-service", "NodeDown", "stop", "lg up"),
                new Fault(
                        "a node is frozen",
                        "degraded",
                        UNSAFE,
                        "under-replicated",
                        "UnderReplicated",
                        "signal STOP 3",
                        "signal CONT 3"),
                new Fault(
                        "two nodes are killed",
                        "critical",
                        UNSAFE,
                        "no-controller",
                        "NoController BrokerFenced",
                        "signal KILL 2; stop",
                        "lg up"),
                new Fault(
                        "the ISR is below its minimum",
                        "critical",
                        UNSAFE,
                        "under-min-isr",
                        "UnderMinIsr",
                        "lg topic create strict --config min.insync.replicas=3; stop",
                        "lg up; lg topic delete strict"),
                new Fault(
                        "the only replica is down",
                        "critical",
                        UNSAFE,
                        "offline-partitions",
                        "PartitionsOffline",
                        "only_on_node solo; stop",
                        "lg up; lg topic delete solo"),
                new Fault(
                        "a partition has fewer replicas than its topic",
                        "degraded",
                        SAFE,
                        "below-replication-factor",
                        "BelowReplicationFactor",
                        """
                        lg topic create thin --partitions 2
                        for partition in 0 1; do echo one | lg produce thin --partition $partition; done
                        lg topic reassign thin:0 --replicas 1,2 --wait
                        """,
                        "lg topic reassign thin --replicas 1,2,3 --wait; lg topic elect-leaders"));
    }

    private static List<Fault> disks() {
        return List.of(
                new Fault(
                        "the only replica returns empty",
                        "critical",
                        UNSAFE,
                        "data-lost",
                        "PartitionDataLost",
                        "lose emptied",
                        "lg topic delete emptied; stop; lg up"),
                new Fault(
                        "a loss is accepted",
                        "healthy",
                        SAFE,
                        "lossy-election",
                        "LossyElection",
                        "lose accepted; accept_loss accepted",
                        "lg topic delete accepted; stop; lg up"),
                new Fault(
                        "a disk is full",
                        "critical",
                        UNSAFE,
                        "disk-full",
                        "DiskFull",
                        "restart_with disk.reserve.bytes=$((1 << 40))",
                        "restart_as_before"),
                new Fault(
                        "a data directory cannot be opened",
                        "degraded",
                        SAFE,
                        "disk-failed",
                        "DiskFailed",
                        "touch $WORK/file; restart_with data.dirs=$NODE/data/data,$WORK/file",
                        "restart_as_before"));
    }

    private static List<Fault> quorum() {
        return List.of(
                new Fault("all nodes are killed", Fault.NO_ANSWER, UNSAFE, "", "NodeDown", "stop_all", "lg up"),
                new Fault(
                        "the network cuts the way to a node",
                        "degraded",
                        UNSAFE,
                        "voter-missing",
                        "RaftFollowerBehind",
                        "lg quorum transfer 1; lg topic elect-leaders; cut_off",
                        "reconnect"),
                Fault.ofAlert(
                        "the controller changes repeatedly",
                        "ControllerUnstable",
                        "background bash -c 'while :; do for id in 2 1; do \"$LOGRAFT\" quorum transfer $id; sleep 3; done; done'",
                        ":"),
                new Fault(
                        "a voter writes slowly",
                        "degraded",
                        UNSAFE,
                        "voter-behind",
                        "RaftFollowerBehind",
                        """
                        lg quorum transfer 1
                        disturb fdatasync,fsync delay_enter=200s "$NODE"/data/metadata/raft/*/current/log_inprogress_*
                        change_metadata 1300
                        """,
                        "stop; lg up"),
                new Fault(
                        "a voter's Raft log is corrupt",
                        "degraded",
                        UNSAFE,
                        "voter-missing",
                        "NodeDown",
                        """
                        stop; cp -a "$NODE/data/metadata" "$WORK/metadata"
                        overwrite "$(find "$NODE/data/metadata" -name 'log_*' | sort | head -n 1)" 20
                        if lg up; then exit 1; fi
                        """,
                        "rm -r \"$NODE/data/metadata\"; mv \"$WORK/metadata\" \"$NODE/data/metadata\"; lg up"));
    }

    private static List<Fault> replicas() {
        return List.of(
                new Fault(
                        "one replica returns empty",
                        "healthy",
                        SAFE,
                        "replica-damaged",
                        "ReplicaDamaged",
                        "stop; rm -r \"$NODE\"/data/data/orders-0*; lg up",
                        "stop; lg up"),
                new Fault(
                        "one replica is corrupt",
                        "healthy",
                        SAFE,
                        "replica-damaged",
                        "ReplicaDamaged",
                        "placed flipped 3,1,2; corrupt flipped",
                        "lg topic delete flipped; stop; lg up"),
                new Fault(
                        "the only replica is corrupt",
                        "critical",
                        UNSAFE,
                        "data-lost",
                        "PartitionDataLost",
                        "only_on_node ruined; corrupt ruined",
                        "lg topic delete ruined; stop; lg up"),
                new Fault(
                        "one node loses power with flush=async",
                        "healthy",
                        SAFE,
                        "replica-damaged",
                        "ReplicaDamaged",
                        "placed quick 3,1,2 --config flush=async; stop; up_after_power_failure",
                        "lg topic delete quick; stop; lg up"),
                new Fault(
                        "all nodes lose power with flush=async",
                        "healthy",
                        SAFE,
                        "lossy-election",
                        "LossyElection",
                        "placed hasty 3,1,2 --config flush=async; stop_all; up_after_power_failure",
                        "lg topic delete hasty; restart_all"));
    }

    private static List<Fault> sickDisks() {
        return List.of(
                new Fault(
                        "a disk is nearly full",
                        "healthy",
                        SAFE,
                        "disk-nearly-full",
                        "DiskNearlyFull",
                        """
                        free=$(df --block-size=1 --output=avail "$NODE" | tail -n 1)
                        size=$(df --block-size=1 --output=size "$NODE" | tail -n 1)
                        restart_with disk.reserve.bytes=$((free - size / 20))
                        """,
                        "restart_as_before"),
                new Fault(
                        "a sync of the only disk fails",
                        "degraded",
                        UNSAFE,
                        "broker-out-of-service",
                        "NodeDown",
                        "disturb_data fdatasync,fsync error=EIO orders; keep_producing orders 10",
                        "stop; lg up; stop; lg up"),
                Fault.ofAlert("syncs are slow", "FlushSlow ProduceSlow", """
                        placed sluggish 3,1,2
                        disturb_data fdatasync,fsync delay_enter=1500ms sluggish
                        keep_producing sluggish 1
                        """, "lg topic delete sluggish"),
                new Fault(
                        "a disk hangs",
                        "degraded",
                        UNSAFE,
                        "broker-out-of-service",
                        "UnderReplicated",
                        """
                        placed stuck 3,1,2
                        disturb_data write,writev,pwrite64,pwritev delay_enter=50s stuck
                        keep_producing stuck 10
                        """,
                        "stop; lg up; lg topic delete stuck"),
                new Fault(
                        "a shutdown is slow",
                        "degraded",
                        UNSAFE,
                        "broker-out-of-service",
                        "NodeDown UnderReplicated",
                        """
                        placed closing 3,1,2 --config flush=async
                        disturb_data fdatasync,fsync delay_enter=50s closing
                        until is_disturbed; do sleep 0.1; done
                        seq 100 | lg produce closing
                        signal TERM 3
                        while signal 0 3; do sleep 1; done
                        """,
                        """
                        stop; lg up
                        grep Recovered "$NODE/node.log" | tail -n 1 | grep 'after an unclean end'
                        [ "$(lg consume closing --from-beginning --exit-at-end | wc -l)" = 200 ]
                        lg topic delete closing
                        """));
    }

    private static List<Fault> processes() {
        return List.of(
                Fault.ofAlert("file descriptors run out", "OpenFiles", """
                        open=$(find "/proc/$(pid node-3)/fd" | wc -l)
                        prlimit --pid "$(pid node-3)" --nofile=$((open * 11 / 10)):
                        """, "stop; lg up"),
                Fault.ofAlert("a node keeps collecting garbage", "GarbageCollection", """
                        seq 50 | sed 's/.*/GC.run/' >"$WORK/collections"
                        background bash -c "while jcmd $(pid node-3) -f $WORK/collections; do :; done"
                        """, ":"),
                Fault.ofAlert("a node's clock is wrong", "ClockWrong", """
                        stop
                        export FAKETIME=+600 FAKETIME_DONT_FAKE_MONOTONIC=1 FAKETIME_FORCE_MONOTONIC_FIX=0
                        LD_PRELOAD=$(echo /usr/lib/*/faketime/libfaketimeMT.so.1) background "$LOGRAFT" server --config "$NODE/node.properties"
                        """, "until lg up; do sleep 1; done"),
                new Fault(
                        "a limit is reached",
                        "degraded",
                        SAFE,
                        "limit-reached",
                        "LimitReached",
                        """
                        lg config set --cluster partitions.per.broker.max=1
                        if lg topic create refused; then exit 1; fi
                        """,
                        "lg config delete --cluster partitions.per.broker.max"));
    }
}
