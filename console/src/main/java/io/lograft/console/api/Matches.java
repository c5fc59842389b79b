package io.lograft.console.api;

import com.google.gson.JsonElement;
import com.google.protobuf.ByteString;
import io.lograft.proto.v1.Header;
import io.lograft.proto.v1.ReceivedRecord;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** The newest or oldest of the records that it is offered, bounded in number and in bytes. Long records are truncated. */
final class Matches {
    static final int BYTES_MAX = 2 << 20;
    static final int VALUE_BYTES_MAX = 32 << 10;

    private static final int FIELD_BYTES_MAX = 1 << 10;
    private static final int HEADERS_MAX = 32;

    /** {@code bytes} is the size before truncation, and a lower {@code rank} is older. */
    record Match(int partition, ReceivedRecord record, int bytes, long rank) {}

    record Line(int partition, JsonElement record, int bytes, boolean truncated) {}

    private final Consumer<Match> onDropped;
    private final int limit;
    /** The first to be dropped is at the head. */
    private final PriorityQueue<Match> kept;

    private long keptBytes;

    Matches(int limit, boolean keepsNewest, Consumer<Match> onDropped) {
        this.limit = limit;
        this.onDropped = onDropped;
        Comparator<Match> age = Comparator.comparingLong(Match::rank)
                .thenComparingLong(match -> match.record().getOffset())
                .thenComparingInt(Match::partition);
        this.kept = new PriorityQueue<>(keepsNewest ? age : age.reversed());
    }

    void offer(int partition, ReceivedRecord record, long rank) {
        Match match = new Match(partition, truncated(record), record.getSerializedSize(), rank);
        kept.add(match);
        keptBytes += match.record().getSerializedSize();
        while (kept.size() > limit || keptBytes > BYTES_MAX) {
            Match dropped = kept.remove();
            keptBytes -= dropped.record().getSerializedSize();
            onDropped.accept(dropped);
        }
    }

    int size() {
        return kept.size();
    }

    /** Removes the records, and returns the JSON of the chosen ones with the most wanted first. */
    List<String> drain(Predicate<Match> chosen) {
        List<String> lines = new ArrayList<>();
        for (Match match = kept.poll(); match != null; match = kept.poll()) {
            if (chosen.test(match)) {
                lines.add(ApiJson.of(new Line(
                        match.partition(),
                        ApiJson.tree(match.record()),
                        match.bytes(),
                        match.bytes() > match.record().getSerializedSize())));
            }
        }
        keptBytes = 0;
        Collections.reverse(lines);
        return lines;
    }

    private static ReceivedRecord truncated(ReceivedRecord record) {
        if (record.getSerializedSize() <= FIELD_BYTES_MAX && record.getHeadersCount() <= HEADERS_MAX) {
            return record;
        }
        ReceivedRecord.Builder shorter = record.toBuilder().clearHeaders();
        if (record.hasKey()) {
            shorter.setKey(prefix(record.getKey(), FIELD_BYTES_MAX));
        }
        if (record.hasValue()) {
            shorter.setValue(prefix(record.getValue(), VALUE_BYTES_MAX));
        }
        for (Header header : record.getHeadersList().subList(0, Math.min(HEADERS_MAX, record.getHeadersCount()))) {
            Header.Builder copy = shorter.addHeadersBuilder()
                    .setName(prefix(header.getNameBytes(), FIELD_BYTES_MAX).toStringUtf8());
            if (header.hasValue()) {
                copy.setValue(prefix(header.getValue(), FIELD_BYTES_MAX));
            }
        }
        return shorter.build();
    }

    /** A copy, because a substring would retain all the bytes. */
    private static ByteString prefix(ByteString bytes, int max) {
        return bytes.size() <= max
                ? bytes
                : ByteString.copyFrom(bytes.substring(0, max).toByteArray());
    }
}
