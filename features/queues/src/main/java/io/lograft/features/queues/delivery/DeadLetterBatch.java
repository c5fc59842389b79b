package io.lograft.features.queues.delivery;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lograft.features.queues.window.Taken;
import io.lograft.metadata.image.QueueSettings;
import io.lograft.metadata.image.TopicImage;
import io.lograft.metadata.op.TopicSettings;
import io.lograft.proto.batch.BatchBuilder;
import io.lograft.proto.batch.BatchLayout;
import io.lograft.proto.batch.DeadLetterHeaders;
import io.lograft.proto.batch.DeliveryDelay;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.batch.RecordCursor;
import io.lograft.proto.batch.RecordHeader;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The dead letters of some records, as one batch. Stops before a record that does not fit, and leaves out those that would go in a circle. Used once. */
final class DeadLetterBatch implements QueueRecords.Visitor {
    private static final int BYTES_MAX = 256 << 10;

    /** More than a batch and the headers of a letter take, apart from the names of the group and of earlier topics. */
    private static final int OVERHEAD_BYTES = 1 << 10;

    /** Takes three bytes, and stands for one or more bytes of a header's name that are not UTF-8. */
    private static final int REPLACEMENT = 0xFFFD;

    private static final int ORIGINS_MAX = 16;
    private static final int TOPIC_CHARACTERS_MAX = 249;

    private final QueueLeadership led;
    private final String source;
    private final TopicImage target;
    private final QueueSettings settings;
    private final boolean copies;
    private final BatchBuilder builder;
    private final List<Taken.Delivery> included = new ArrayList<>();
    private final List<Taken.Delivery> circular = new ArrayList<>();
    private final int deadLetterBytesMax;
    private boolean closed;
    private String problem = "";

    DeadLetterBatch(QueueLeadership led, String source, TopicImage target, QueueSettings settings) {
        this.led = led;
        this.source = source;
        this.target = target;
        this.settings = settings;
        this.copies = settings.copiesDeadLetters();
        this.deadLetterBytesMax = TopicSettings.of(target.configs()).maxMessageBytes();
        this.builder = new BatchBuilder(1 << 10, Math.min(BYTES_MAX, deadLetterBytesMax));
    }

    List<Taken.Delivery> included() {
        return included;
    }

    /** Records that came from the dead-letter topic, and so get no letter. */
    List<Taken.Delivery> circular() {
        return circular;
    }

    /** Why the first record cannot be included. */
    String problem() {
        return problem;
    }

    ByteBuffer build() {
        return builder.build(BatchLayout.NO_PRODUCER_ID, BatchLayout.NO_PRODUCER_EPOCH, BatchLayout.NO_SEQUENCE);
    }

    @Override
    public void onAbsent(Taken.Delivery wanted) {
        add(wanted, null, 0, false);
    }

    @Override
    public void onUndecodable(Undecodable wanted) {
        wanted.records().forEach(this::onAbsent);
    }

    @Override
    public boolean onRecord(Taken.Delivery dead, RecordBatch batch, RecordCursor record, long bytes) {
        return add(dead, record, bytes, batch.isTransactional());
    }

    private boolean add(Taken.Delivery dead, @Nullable RecordCursor record, long bytes, boolean transactional) {
        List<RecordHeader> own = record == null ? List.of() : record.headers();

        long growth = 2L
                * own.stream()
                        .flatMapToInt(header -> header.key().chars())
                        .filter(c -> c == REPLACEMENT)
                        .count();
        long deadLetterBytes = OVERHEAD_BYTES
                + bytes
                + growth
                + led.group.getBytes(UTF_8).length
                + dead.reason().getBytes(UTF_8).length;
        List<RecordHeader> headers = new ArrayList<>();
        Set<String> origins = new LinkedHashSet<>();
        for (RecordHeader header : own) {
            if (header.key().equals(DeadLetterHeaders.TOPIC) || header.key().equals(DeadLetterHeaders.ORIGINS)) {
                String names = header.value() == null ? "" : new String(header.value(), UTF_8);
                Stream.of(names.split(",", ORIGINS_MAX + 1))
                        .filter(name -> name.length() <= TOPIC_CHARACTERS_MAX && origins.size() < ORIGINS_MAX)
                        .forEach(origins::add);
            } else if (copies
                    && !header.key().startsWith(DeadLetterHeaders.PREFIX)
                    && !header.key().equals(DeliveryDelay.HEADER)) {
                headers.add(header);
            }
        }
        if (source.equals(target.name())) {
            problem = "the queue reads its own dead-letter topic '" + target.name() + "'; choose another one";
            closed = true;
        } else if (origins.contains(target.name()) || origins.size() == ORIGINS_MAX) {
            circular.add(dead);
            return !closed;
        } else if (!closed && copies && record != null && deadLetterBytes > deadLetterBytesMax) {
            problem = "its dead letter takes up to " + deadLetterBytes + " bytes, and topic '" + target.name()
                    + "' allows " + deadLetterBytesMax + "; raise that topic's max.message.bytes";
            closed = true;
        }
        headers.add(text(DeadLetterHeaders.TOPIC, source));
        headers.add(text(DeadLetterHeaders.PARTITION, led.id.partition()));
        headers.add(text(DeadLetterHeaders.OFFSET, dead.offset()));
        headers.add(text(DeadLetterHeaders.GROUP, led.group));
        headers.add(text(DeadLetterHeaders.DELIVERY_COUNT, dead.count()));
        headers.add(text(DeadLetterHeaders.MESSAGE, cause(dead, record != null)));
        if (!dead.reason().isEmpty()) {
            headers.add(text(DeadLetterHeaders.REASON, dead.reason()));
        }
        if (!origins.isEmpty()) {
            headers.add(text(DeadLetterHeaders.ORIGINS, String.join(",", origins)));
        }
        // Also with read_committed, which may have been set after the record was read.
        if (transactional) {
            headers.add(text(DeadLetterHeaders.TRANSACTIONAL, true));
        }
        // Redrive tells the record from a later one at the same offset by its timestamp.
        if (record != null && (!copies || (record.keyLength() < 0 && record.valueLength() < 0))) {
            headers.add(text(DeadLetterHeaders.TIMESTAMP, record.timestamp()));
        }
        closed = closed
                || !builder.tryAppend(
                        led.loop().clock().wallMs(),
                        copies && record != null ? record.key() : null,
                        copies && record != null ? record.value() : null,
                        headers);
        if (!closed) {
            included.add(dead);
        }
        return !closed;
    }

    private String cause(Taken.Delivery dead, boolean found) {
        if (dead.rejected()) {
            return "Offset rejected by client.";
        }
        return found || (settings.hasDeliveryLimit() && dead.count() >= settings.deliveryLimit())
                ? "Offset delivery count exceeded the threshold."
                : "Offset deleted from its topic after failed deliveries.";
    }

    private static RecordHeader text(String name, Object value) {
        return new RecordHeader(name, value.toString().getBytes(UTF_8));
    }
}
