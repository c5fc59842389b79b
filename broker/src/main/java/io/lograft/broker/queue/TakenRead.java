package io.lograft.broker.queue;

import io.lograft.base.Timer;
import io.lograft.broker.queue.window.Taken;
import io.lograft.dataplane.api.FetchSubscription;
import io.lograft.proto.batch.RecordBatch;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reads the batches that hold some records. Its caller has reserved their size. Used once, on the partition's loop. */
final class TakenRead implements FetchSubscription.Reader {
    private static final long TIMEOUT_MS = 10_000;

    /**
     * What was found.
     *
     * @param batches one to a buffer
     * @param missing records that compaction has removed
     * @param logStartOffset above 0 if the read failed because retention has deleted records
     */
    record Result(
            boolean failed,
            List<ByteBuffer> batches,
            List<Taken.Delivery> found,
            List<Taken.Delivery> missing,
            long logStartOffset) {}

    private final Leadership led;
    private final Taken taken;
    private final Consumer<Result> then;
    private final List<ByteBuffer> batches = new ArrayList<>();
    private final List<Taken.Delivery> found = new ArrayList<>();
    private final List<Taken.Delivery> missing = new ArrayList<>(0);
    private final Timer deadline;
    private @Nullable FetchSubscription source;
    private int next;
    private int bytesLeft;
    private boolean done;

    private TakenRead(Leadership led, Taken taken, Consumer<Result> then) {
        this.led = led;
        this.taken = taken;
        this.then = then;
        this.bytesLeft = taken.bytes();
        this.deadline = led.loop().schedule(TIMEOUT_MS, () -> finish(true, -1));
    }

    static void start(Leadership led, Taken taken, Consumer<Result> then) {
        new TakenRead(led, taken, then).read();
    }

    private void read() {
        if (!done) {
            source = led.subscribe(taken.records().get(next).offset(), false);
            source.read(Math.max(1, bytesLeft), this);
        }
    }

    @Override
    public void onBatches(List<ByteBuffer> read, long nextOffset, long highWatermark, long logStartOffset) {
        RecordBatch batch = new RecordBatch();
        for (ByteBuffer buffer : read) {
            for (int at = buffer.position(); at < buffer.limit(); at = batch.endPosition()) {
                take(batch.wrap(buffer, at));
            }
        }
        if (next == taken.records().size()) {
            finish(false, -1);
        } else {
            led.loop().execute(this::read);
        }
    }

    private void take(RecordBatch batch) {
        int first = next;
        long nextOffset = batch.nextOffset();
        while (next < taken.records().size() && taken.records().get(next).offset() < nextOffset) {
            next++;
        }
        bytesLeft -= batch.sizeInBytes();
        (batch.recordCount() == 0 ? missing : found).addAll(taken.records().subList(first, next));
        if (next > first && batch.recordCount() > 0) {
            batches.add(batch.buffer().slice(batch.position(), batch.sizeInBytes()));
        }
    }

    @Override
    public void onNoMemory() {
        finish(true, -1);
    }

    @Override
    public void onEnd(FetchSubscription.End end) {
        finish(true, end.logStartOffset());
    }

    private void finish(boolean failed, long logStartOffset) {
        if (!done) {
            done = true;
            deadline.cancel();
            Objects.requireNonNull(source).close();
            then.accept(new Result(failed, batches, found, missing, logStartOffset));
        }
    }
}
