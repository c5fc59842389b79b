package io.lograft.torture.load;

import io.lograft.base.Clock;
import io.lograft.base.TopicPartition;
import io.lograft.base.real.LoopThread;
import io.lograft.client.LograftClient;
import io.lograft.client.OffsetAndMetadata;
import io.lograft.testkit.tls.ClientAccess;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Commits offsets that count up, for groups without members, and knows which of them were confirmed. */
public final class OffsetWriter implements AutoCloseable {
    private static final int GROUPS = 8;
    private static final long PAUSE_MS = 50;

    private final LograftClient client;
    private final TopicPartition partition;
    private final LoopThread loop;
    private final Map<String, Long> confirmed = new ConcurrentHashMap<>();
    private volatile boolean writing = true;
    private long next = 1;

    public OffsetWriter(ClientAccess access, String topic, Clock clock) {
        this.client = access.connect();
        this.partition = new TopicPartition(topic, 0);
        this.loop = new LoopThread("offset-writer", clock, HarnessFault::end);
        loop.execute(this::write);
    }

    private void write() {
        if (!writing) {
            return;
        }
        long offset = next++;
        String group = "offsets-" + offset % GROUPS;
        client.admin()
                .alterGroupOffsets(group, Map.of(partition, new OffsetAndMetadata(offset, -1, "", -1)))
                .whenComplete((done, failure) -> {
                    if (failure == null) {
                        confirmed.merge(group, offset, Math::max);
                    }
                    loop.schedule(PAUSE_MS, this::write);
                });
    }

    /** What was confirmed and is not there, or only an older one. */
    public List<String> violations() throws Exception {
        List<String> lost = new ArrayList<>();
        for (Map.Entry<String, Long> each : Map.copyOf(confirmed).entrySet()) {
            OffsetAndMetadata found =
                    client.admin().listGroupOffsets(each.getKey()).get().get(partition);
            if (found == null || found.offset() < each.getValue()) {
                lost.add("group " + each.getKey() + ": the committed offset " + each.getValue() + " is lost, now it is "
                        + (found == null ? "none" : found.offset()));
            }
        }
        return lost;
    }

    @Override
    public void close() {
        writing = false;
        loop.close();
        client.close();
    }
}
