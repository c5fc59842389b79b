package io.lograft.dataplane.log.producer;

import io.lograft.dataplane.log.disk.FileFormat;
import io.lograft.proto.batch.MessageIds;
import io.lograft.proto.batch.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Which offsets of a log hold batches with message IDs, and about when those were appended. A replica therefore reads only the
 * window's part of its log to learn the IDs, and nothing if there are none. Guarded by its {@link ProducerTable}.
 */
@NullMarked
final class IdSpans {
    private static final int SPANS_MAX = 64;
    private static final int SPAN_BYTES = 4 * Long.BYTES;
    static final int BYTES_MAX = Integer.BYTES + SPANS_MAX * SPAN_BYTES;

    /** A span takes further batches for this long. */
    private static final long OPEN_SECONDS = 10;

    private record Span(long startOffset, long endOffset, long firstSecond, long lastSecond) {
        Span join(Span later) {
            return new Span(startOffset, later.endOffset, firstSecond, Math.max(lastSecond, later.lastSecond));
        }
    }

    private final List<Span> spans = new ArrayList<>(0);

    boolean isEmpty() {
        return spans.isEmpty();
    }

    void add(RecordBatch stamped) {
        long second = MessageIds.appendedSecond(stamped);
        Span added = new Span(stamped.baseOffset(), stamped.nextOffset(), second, second);
        int last = spans.size() - 1;
        if (last >= 0 && Math.abs(second - spans.get(last).firstSecond) < OPEN_SECONDS) {
            spans.set(last, spans.get(last).join(added));
            return;
        }
        spans.add(added);
        if (spans.size() > SPANS_MAX) {
            joinClosest(second);
        }
    }

    /** Joins the neighbours that cover the least time for their age, so that the error stays a small part of any window. */
    private void joinClosest(long nowSecond) {
        int best = 0;
        double least = Double.MAX_VALUE;
        for (int i = 0; i + 1 < spans.size(); i++) {
            Span joined = spans.get(i).join(spans.get(i + 1));
            double error = (double) Math.abs(joined.lastSecond - joined.firstSecond)
                    / (Math.abs(nowSecond - joined.lastSecond) + OPEN_SECONDS);
            if (error < least) {
                least = error;
                best = i;
            }
        }
        spans.set(best, spans.get(best).join(spans.remove(best + 1)));
    }

    long next(long offset, long firstLiveSecond) {
        long next = Long.MAX_VALUE;
        for (int i = spans.size() - 1; i >= 0 && spans.get(i).endOffset > offset; i--) {
            if (spans.get(i).lastSecond >= firstLiveSecond) {
                next = Math.max(offset, spans.get(i).startOffset);
            }
        }
        return next;
    }

    void copyBelow(long offset, IdSpans target) {
        for (Span span : spans) {
            if (span.startOffset < offset) {
                target.spans.add(new Span(
                        span.startOffset, Math.min(offset, span.endOffset), span.firstSecond, span.lastSecond));
            }
        }
    }

    int encodedBytes() {
        return isEmpty() ? 0 : Integer.BYTES + spans.size() * SPAN_BYTES;
    }

    void write(ByteBuffer target) {
        target.putInt(spans.size());
        spans.forEach(span -> target.putLong(span.startOffset)
                .putLong(span.endOffset)
                .putLong(span.firstSecond)
                .putLong(span.lastSecond));
    }

    void read(ByteBuffer source, Path file) throws IOException {
        FileFormat.need(source, Integer.BYTES, file);
        for (int left = source.getInt(); left > 0; left--) {
            FileFormat.need(source, SPAN_BYTES, file);
            spans.add(new Span(source.getLong(), source.getLong(), source.getLong(), source.getLong()));
        }
    }
}
