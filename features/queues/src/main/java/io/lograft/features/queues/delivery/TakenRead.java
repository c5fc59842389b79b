package io.lograft.features.queues.delivery;

import io.lograft.base.ReadBuffers;
import io.lograft.base.Timer;
import io.lograft.broker.partition.PartitionReader;
import io.lograft.dataplane.api.FetchSubscription;
import io.lograft.features.queues.window.Taken;
import io.lograft.proto.batch.RecordBatch;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reads the batches that hold some records. Its caller has reserved their size. Used once, on the partition's loop. */
final class TakenRead implements PartitionReader.Memory, PartitionReader.Receiver {
    private static final String NO_MEMORY = "response.bytes.max is used up";

    private static final long TIMEOUT_MS = 10_000;

    /**
     * What was found.
     *
     * @param failure empty unless the read failed
     * @param batches one to a buffer
     * @param missing records that compaction has removed
     * @param logStartOffset above 0 if the read failed because retention has deleted records
     */
    record Result(
            String failure,
            List<ByteBuffer> batches,
            List<Taken.Delivery> found,
            List<Taken.Delivery> missing,
            long logStartOffset) {
        boolean failed() {
            return !failure.isEmpty();
        }

        boolean lackedMemory() {
            return failure.equals(NO_MEMORY);
        }
    }

    private final QueueLeadership led;
    private final Taken taken;
    private final ReadMemory memory;
    private final Consumer<Result> then;
    private final List<ByteBuffer> batches = new ArrayList<>();
    private final List<Taken.Delivery> found = new ArrayList<>();
    private final List<Taken.Delivery> missing = new ArrayList<>(0);
    private final Timer deadline;
    private @Nullable PartitionReader reader;
    private int next;
    private int bytesLeft;

    // Guarded by this.
    private int releasedBytes;
    private boolean done;

    private TakenRead(QueueLeadership led, Taken taken, ReadMemory memory, Consumer<Result> then) {
        this.led = led;
        this.taken = taken;
        this.memory = memory;
        this.then = then;
        this.bytesLeft = taken.bytes();
        this.deadline =
                led.loop().schedule(TIMEOUT_MS, () -> finish("the read took more than " + TIMEOUT_MS + " ms", -1));
    }

    static void start(QueueLeadership led, Taken taken, ReadMemory memory, Consumer<Result> then) {
        new TakenRead(led, taken, memory, then).read();
    }

    private void read() {
        if (!done) {
            FetchSubscription source = led.subscribe(taken.records().get(next).offset(), false);
            reader = new PartitionReader(source, led.loop()::run, this, ReadBuffers.NONE.newLoan(), this);
            reader.start(bytesLeft);
        }
    }

    @Override
    public void onBatches(List<ByteBuffer> read, long nextOffset, PartitionReader.Bounds bounds) {
        RecordBatch batch = new RecordBatch();
        for (ByteBuffer buffer : read) {
            for (int at = buffer.position(); at < buffer.limit(); at = batch.endPosition()) {
                take(batch.wrap(buffer, at));
            }
        }
        if (next == taken.records().size()) {
            finish("", -1);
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
    public boolean readsAgain(long nextOffset) {
        return taken.records().get(taken.records().size() - 1).offset() + 1 < nextOffset;
    }

    @Override
    public synchronized void pause() {
        if (releasedBytes == 0 && bytesLeft > 0) {
            releasedBytes = bytesLeft;
            memory.release(releasedBytes);
        }
    }

    /** The caller releases its reservation. */
    @Override
    public void release() {}

    @Override
    public synchronized boolean tryGrowTo(int totalBytes) {
        if (releasedBytes > 0 && !done && memory.takeBack(releasedBytes)) {
            releasedBytes = 0;
        }
        return releasedBytes == 0;
    }

    @Override
    public void onNoMemory(int neededBytes, PartitionReader.Bounds bounds) {
        finish(NO_MEMORY, -1);
    }

    @Override
    public void onEnd(FetchSubscription.End end) {
        finish(end.message().isEmpty() ? end.error().text() : end.message(), end.logStartOffset());
    }

    private void finish(String failure, long logStartOffset) {
        synchronized (this) {
            if (done) {
                return;
            }
            done = true;
        }
        deadline.cancel();
        Objects.requireNonNull(reader).cancel();
        then.accept(new Result(failure, batches, found, missing, logStartOffset));
    }
}
