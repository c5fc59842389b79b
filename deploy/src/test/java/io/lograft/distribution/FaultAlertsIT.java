package io.lograft.distribution;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Injects each fault of the table into a real cluster that a real Prometheus watches, and then repairs it. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("exclusive")
@Tag("long")
final class FaultAlertsIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final boolean SAFE = true;
    private static final boolean UNSAFE = false;

    /** What the scripts of the table can use. Node 3 is the one that fails. */
    private static final String FUNCTIONS = """
            set -eu
            lg() { "$LOGRAFT" "$@"; }
            source_lg() { HOME=$WORK/source "$LOGRAFT" "$@"; }
            CLUSTER=$HOME/.lograft/local
            NODE=$CLUSTER/node-3
            signal() { kill "-$1" "$(head -n 1 "$CLUSTER/node-$2/process")"; }
            stop() { signal KILL 3; while signal 0 3 2>/dev/null; do sleep 0.1; done; }
            restart_with() { stop; cp "$NODE/node.properties" "$WORK/options"; echo "$1" >>"$NODE/node.properties"; lg up; }
            restart_as_before() { stop; cp "$WORK/options" "$NODE/node.properties"; lg up; }
            only_on_node() { lg topic create "$1" --partitions 1; lg topic reassign "$1" --replicas 3 --wait; seq 100 | lg produce "$1"; }
            # `up` waits in vain for the partition's leader.
            lose() { only_on_node "$1"; stop; rm -r "$NODE"/data/data/"$1"-0*; timeout 20 "$LOGRAFT" up || true; }
            accept_loss() { until lg topic elect-leaders --accept-loss && lg topic describe "$1" -o json | grep -Eq '"leader" *: *3'; do sleep 1; done; }
            backlog() { lg topic create "$1" --partitions 1; seq 20 | lg produce "$1"; }
            link() { lg link create "$1" --from "127.0.0.1:$SOURCE_PORT" --topics "$2"; }
            """;

    /** {@code kind} is that of a finding of {@code lograft cluster health}; empty if only Prometheus can tell. */
    private record Fault(
            String name, String verdict, boolean safe, String kind, String alert, String inject, String repair) {
        @Override
        public String toString() {
            return name;
        }
    }

    private static Stream<Fault> faults() {
        return Stream.of(nodes(), disks(), objectStore(), consumers(), links())
                .flatMap(List::stream)
                .filter(fault -> fault.name().matches(System.getProperty("lograft.faults", ".*")));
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
                        "NoController",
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
                        "lg topic reassign orders:0 --replicas 1,2 --wait",
                        "lg topic reassign orders:0 --replicas 1,2,3 --wait"));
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
                        "lg topic delete emptied"),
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

    private static List<Fault> objectStore() {
        return List.of(
                new Fault(
                        "the object store is unreachable",
                        "degraded",
                        SAFE,
                        "tiered-storage",
                        "TieredStorageBehind",
                        """
                        lg topic create uploaded --partitions 1 --config remote.storage.enable=true
                        mv "$STORE" "$WORK/store"; touch "$STORE"
                        seq 10 | lg produce uploaded
                        """,
                        "rm \"$STORE\"; mv \"$WORK/store\" \"$STORE\"; lg topic delete uploaded"),
                new Fault(
                        "an object of evicted records is lost",
                        "critical",
                        UNSAFE,
                        "objects-lost",
                        "ObjectsLost",
                        """
                        lg topic create evicted --partitions 1 --config remote.storage.enable=true \\
                          --config segment.bytes=1048576 --config local.retention.ms=1000
                        seq -f '%01000.0f' 4000 | lg produce evicted
                        while [ -n "$(find "$CLUSTER" -path '*/evicted-0*' -name 00000000000000000000.log)" ]; do sleep 1; done
                        object=$(find "$STORE" -name '0000000000000000000-*' -size +10k)
                        echo "$object" >"$WORK/name"; mv "$object" "$WORK/object"
                        "$LOGRAFT" consume evicted --from-beginning --exit-at-end >"$WORK/read" 2>"$WORK/told" &
                        until grep -q 'cannot be read from tiered storage.*the object is missing' "$WORK/told"; do sleep 1; done
                        """,
                        """
                        mv "$WORK/object" "$(cat "$WORK/name")"
                        until [ "$(wc -l <"$WORK/read")" = 4000 ]; do sleep 1; done
                        """));
    }

    private static List<Fault> consumers() {
        return List.of(
                new Fault(
                        "records are deleted before a stopped group has read them",
                        "healthy",
                        SAFE,
                        "unread-records-deleted",
                        "UnreadRecordsDeleted",
                        """
                        backlog unread; lg consume unread --group late --from-beginning --max-messages 5
                        lg topic delete-records unread --partition 0 --before-offset 15
                        """,
                        "lg group delete late"),
                new Fault(
                        "a consumer hangs before its first commit",
                        "healthy",
                        SAFE,
                        "",
                        "GroupLagUnknown",
                        """
                        backlog hung
                        kcat -b "127.0.0.1:$PORT" -G hanging -X enable.auto.commit=false -X enable.auto.offset.store=false \\
                          -X auto.offset.reset=earliest hung >/dev/null 2>&1 &
                        echo $! >"$WORK/client"
                        until lg group diagnose hanging --window 1s | grep '^no-commits: .* 20 records'; do sleep 1; done
                        lg group lag hanging -o json | grep -Eq '"lag" *: *null'
                        """,
                        "kill \"$(cat \"$WORK/client\")\""),
                new Fault(
                        "a queue has no workers",
                        "healthy",
                        SAFE,
                        "",
                        "QueueRecordsWaiting",
                        "backlog waiting; lg consume waiting --queue idle --max-messages 5",
                        "lg consume waiting --queue idle --max-messages 15"),
                new Fault(
                        "a queue's backlog is deleted",
                        "degraded",
                        SAFE,
                        "queue-records-discarded",
                        "QueueRecordsDiscarded",
                        """
                        backlog jobs; lg consume jobs --queue workers --max-messages 5
                        until curl -s "127.0.0.1:$((PORT + 3))/metrics" "127.0.0.1:$((PORT + 13))/metrics" "127.0.0.1:$((PORT + 23))/metrics" \\
                          | grep '^lograft_queue_discarded_records.*workers'; do sleep 1; done
                        lg cluster health
                        lg topic delete-records jobs --partition 0 --before-offset 20
                        """,
                        "lg group delete workers"));
    }

    private static List<Fault> links() {
        return List.of(
                new Fault(
                        "a link's pattern matches nothing",
                        "degraded",
                        SAFE,
                        "link-problem",
                        "LinkBehind",
                        "link typo parcles",
                        "lg link delete typo"),
                new Fault(
                        "a link is paused",
                        "degraded",
                        SAFE,
                        "link-paused",
                        "LinkPaused",
                        """
                        link paused parcels; lg link pause paused; seq 500 | source_lg produce parcels
                        lg link status paused | grep -E 'parcels +paused +unknown'
                        """,
                        "lg link delete paused --delete-topics"),
                new Fault(
                        "a link's source deletes records first",
                        "degraded",
                        SAFE,
                        "link-records-missed",
                        "LinkMissedRecords",
                        """
                        link slow parcels; lg consume parcels --from-beginning --max-messages 1; lg link pause slow
                        seq 500 | source_lg produce parcels
                        source_lg topic delete-records parcels --partition 0 --before-offset -1
                        lg link resume slow
                        """,
                        "lg link delete slow --delete-topics"),
                new Fault(
                        "a link's source is down",
                        "degraded",
                        SAFE,
                        "link-problem",
                        "LinkBehind",
                        """
                        link cut parcels; source_lg down
                        until lg link status cut -o json | grep -Eq '"lagRecords" *: *null'; do sleep 1; done
                        """,
                        "source_lg up"));
    }

    @TempDir
    private static Path directory;

    private Shell shell;
    private String variables;
    private PrometheusProcess prometheus;

    @BeforeAll
    void start() throws IOException, InterruptedException {
        shell = new Shell(directory);
        int port = FreePorts.base(5);
        variables = "WORK='%s' PORT=%d SOURCE_PORT=%d STORE=$HOME/.lograft/local/tiered-storage\n"
                .formatted(directory, port, port + 30);
        run("""
                lg up --tiered --base-port $PORT; lg down
                for options in "$CLUSTER"/node-*/node.properties; do echo remote.upload.interval.ms=2000 >>"$options"; done
                lg up
                lg topic create orders --partitions 3
                for partition in 0 1 2; do seq 10 | lg produce orders --partition $partition; done
                mkdir "$WORK/source"
                source_lg up --nodes 1 --base-port $SOURCE_PORT
                source_lg topic create parcels --partitions 1
                seq 10 | source_lg produce parcels
                """);
        prometheus = new PrometheusProcess(
                Files.createDirectories(directory.resolve("prometheus")),
                shell.home().resolve(".lograft/local/prometheus.yml"),
                port + 40);
    }

    @AfterAll
    void end() throws IOException, InterruptedException {
        if (prometheus != null) {
            prometheus.stop();
        }
        shell.endNodes(shell.home().resolve(".lograft/local"), directory.resolve("source/.lograft/local"));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("faults")
    void isReportedUntilItIsRepaired(Fault fault) throws IOException, InterruptedException {
        String alert = "Lograft" + fault.alert();
        awaitAllClear(fault, alert);
        try {
            run(fault.inject());
            patiently().untilAsserted(() -> {
                Result health = shell.lograft("cluster", "health", "--for-restart", "-o", "json");
                Map<String, Object> shown = JsonDocument.object(health.out());
                assertEquals(fault.verdict(), shown.get("verdict"), health::toString);
                assertTrue(fault.kind().isEmpty() || kinds(shown).contains(fault.kind()), health::toString);
                assertEquals(fault.safe(), shown.get("safeToRestart"), health::toString);
                assertEquals(fault.safe() ? 0 : 1, health.exitCode(), health::toString);
            });
            patiently()
                    .untilAsserted(
                            () -> assertTrue(prometheus.firing().contains(alert), prometheus.firing()::toString));
        } finally {
            run(fault.repair());
        }
        awaitAllClear(fault, alert);
    }

    private void awaitAllClear(Fault fault, String alert) {
        patiently().untilAsserted(() -> {
            assertTrue(prometheus.hasData("count(up == 1) == 3"), "all nodes are scraped");
            assertFalse(prometheus.firing().contains(alert), alert);
        });
        patiently().untilAsserted(() -> {
            Result health = shell.lograft("cluster", "health", "-o", "json").expect(0);
            assertFalse(kinds(JsonDocument.object(health.out())).contains(fault.kind()), health::toString);
        });
    }

    private static List<Object> kinds(Map<String, Object> health) {
        return JsonDocument.objects(health, "findings").stream()
                .map(finding -> finding.get("kind"))
                .toList();
    }

    private static ConditionFactory patiently() {
        return await().pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(1))
                .atMost(LIMIT);
    }

    private void run(String script) throws IOException, InterruptedException {
        shell.bash(variables + FUNCTIONS + script, LIMIT).expect(0);
    }
}
