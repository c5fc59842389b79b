package io.lograft.distribution;

import static io.lograft.distribution.Fault.SAFE;
import static io.lograft.distribution.Fault.UNSAFE;

import java.util.List;
import java.util.stream.Stream;

/** Faults of the object store, of applications and of links, in a cluster of three. A second cluster is the links' source. */
final class FeatureFaults {
    /** Starts the cluster. */
    static final String SETUP = """
            lg up --tiered --base-port $PORT; lg down
            for options in "$CLUSTER"/node-*/node.properties; do echo remote.upload.interval.ms=2000 >>"$options"; done
            lg up
            mkdir "$WORK/source"
            source_lg up --nodes 1 --base-port $SOURCE_PORT
            source_lg topic create parcels --partitions 1
            seq 10 | source_lg produce parcels
            """;

    private FeatureFaults() {}

    static Stream<Fault> all() {
        return Stream.of(objectStore(), consumers(), applications(), links()).flatMap(List::stream);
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
                        "one record is deleted before a stopped group has read it",
                        "healthy",
                        SAFE,
                        "unread-records-deleted",
                        "UnreadRecordsDeleted",
                        """
                        backlog single; lg consume single --group nearly --from-beginning --max-messages 19
                        lg topic delete-records single --partition 0 --before-offset 20
                        """,
                        "lg group delete nearly"),
                new Fault("a consumer hangs before its first commit", "healthy", SAFE, "", "GroupLagUnknown", """
                        backlog hung
                        background kcat -b "127.0.0.1:$PORT" -G hanging -X enable.auto.commit=false -X enable.auto.offset.store=false \\
                          -X auto.offset.reset=earliest hung
                        until lg group diagnose hanging --window 1s | grep '^no-commits: .* 20 records'; do sleep 1; done
                        lg group lag hanging -o json | grep -Eq '"lag" *: *null'
                        """, ":"),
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

    private static List<Fault> applications() {
        return List.of(
                Fault.ofAlert("a group falls behind", "GroupLagGrowing", """
                        backlog busy; lg consume busy --group slow --from-beginning --max-messages 5
                        keep_producing busy 10
                        """, "lg group delete slow"),
                new Fault(
                        "a queue's records keep failing",
                        "degraded",
                        SAFE,
                        "queue-records-failing",
                        "QueueRecordsFailing",
                        """
                        backlog poison
                        background java -cp "$(dirname "$LOGRAFT")/../lib/*" deploy/src/test/faults/FailingWorker.java "127.0.0.1:$PORT" poison
                        """,
                        "lg consume poison --queue poison --max-messages 20"),
                new Fault(
                        "a transaction stays open",
                        "healthy",
                        SAFE,
                        "transaction-open",
                        "TransactionOpenTooLong",
                        """
                        backlog held
                        background bash -c "(seq 100000; sleep 600) |
                          kcat -b 127.0.0.1:$PORT -P -t held -X transactional.id=open -X transaction.timeout.ms=600000"
                        """,
                        "echo last | kcat -b \"127.0.0.1:$PORT\" -P -t held -X transactional.id=open"));
    }
}
