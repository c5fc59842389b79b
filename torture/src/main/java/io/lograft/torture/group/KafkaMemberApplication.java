package io.lograft.torture.group;

import io.lograft.base.Clock;
import io.lograft.base.real.LoopThread;
import io.lograft.base.real.SystemClock;
import io.lograft.testkit.tls.ClientAccess;
import io.lograft.torture.load.HarnessFault;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.CooperativeStickyAssignor;
import org.jspecify.annotations.NullMarked;

/** As {@link MemberApplication}, with Kafka's Java client: the committing group is classic, and the storing group uses KIP-848. */
@NullMarked
public final class KafkaMemberApplication {
    /** Kafka's smallest. KIP-848 members take it from the broker. */
    public static final int SESSION_TIMEOUT_MS = 6_000;

    public static final int HEARTBEAT_INTERVAL_MS = 1_000;

    private KafkaMemberApplication() {}

    public static void main(String[] args) throws IOException {
        Path directory = Path.of(args[3]);
        Clock clock = new SystemClock();
        Map<String, Object> classic = config(args, MemberApplication.COMMITTING);
        classic.putAll(Map.of(
                "session.timeout.ms",
                SESSION_TIMEOUT_MS,
                "heartbeat.interval.ms",
                HEARTBEAT_INTERVAL_MS,
                "partition.assignment.strategy",
                CooperativeStickyAssignor.class.getName()));
        Map<String, Object> modern = config(args, MemberApplication.STORING);
        modern.put("group.protocol", "consumer");
        try (MemberJournal committing = new MemberJournal(
                        MemberApplication.journal(directory, args[2], MemberApplication.COMMITTING), clock);
                MemberJournal storing = new MemberJournal(
                        MemberApplication.journal(directory, args[2], MemberApplication.STORING), clock)) {
            List<KafkaMember> members = List.of(
                    new KafkaMember(
                            args[1], classic, null, committing, new LoopThread("classic", clock, HarnessFault::end)),
                    new KafkaMember(
                            args[1],
                            modern,
                            new ResultStore(directory),
                            storing,
                            new LoopThread("consumer", clock, HarnessFault::end)));
            System.in.transferTo(OutputStream.nullOutputStream());
            members.forEach(KafkaMember::close);
        }
    }

    private static Map<String, Object> config(String[] args, String group) throws IOException {
        return ClientAccess.read(Path.of(args[0]))
                .kafka(Map.of(
                        "client.id",
                        args[2] + "-" + group,
                        "group.id",
                        group,
                        "auto.offset.reset",
                        "earliest",
                        "enable.auto.commit",
                        false));
    }
}
