package io.lograft.features.registry.calls;

import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.LograftException;
import io.lograft.base.TopicId;
import io.lograft.broker.metadata.Barrier;
import io.lograft.broker.metadata.MetadataView;
import io.lograft.broker.partition.ProduceCheck;
import io.lograft.dataplane.api.InvalidRecords;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.TopicImage;
import io.lograft.metadata.op.SchemaConfigs;
import io.lograft.proto.ValidationLevel;
import io.lograft.proto.batch.BatchLayout;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.batch.RecordScanner;
import io.lograft.schema.ParsedSchemas;
import io.lograft.schema.model.Steps;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;
import org.jspecify.annotations.Nullable;

/** Checks produced batches against the schemas of their topics. Thread-safe. */
public final class SchemaValidation implements ProduceCheck {

    private static final Logger LOG = LogManager.getLogger(SchemaValidation.class);

    /** From a batch's arrival. Batches share the threads, and hold their produce memory while they wait. */
    private static final long CHECK_LIMIT_MS = 10_000;

    private final MetadataView view;
    private final Barrier barrier;
    private final ParsedSchemas parsed;
    private final FairThreads threads;
    private final int recordBytesMax;
    private final ThreadLocal<RecordScanner> scanners = ThreadLocal.withInitial(RecordScanner::new);

    SchemaValidation(MetadataView view, Barrier barrier, ParsedSchemas parsed, SchemaResources resources) {
        this.view = view;
        this.barrier = barrier;
        this.parsed = parsed;
        this.threads = new FairThreads(resources.validation(), resources.validationThreads());
        this.recordBytesMax = resources.recordBytesMax();
    }

    @Override
    public @Nullable Verdict withoutCheck(TopicId id) {
        TopicImage topic = view.image().topic(id);
        if (topic != null) {
            return SchemaConfigs.isValidated(topic.configs()) ? null : ACCEPTED;
        }
        // The leader waits for the metadata of a new topic, and asks then.
        return () -> {
            TopicImage created = view.image().topic(id);
            if (created == null || SchemaConfigs.isValidated(created.configs())) {
                throw retry("the topic was not known yet");
            }
            return Optional.empty();
        };
    }

    @Override
    public void check(TopicId id, ByteBuffer batch, EventLoop loop, Consumer<Verdict> then) {
        long deadlineMs = loop.clock().monotonicMs() + CHECK_LIMIT_MS;
        run(id, batch, loop, deadlineMs, (verdict, unknownSchema) -> {
            if (!unknownSchema) {
                then.accept(verdict);
                return;
            }
            // Another node may have just registered it.
            barrier.confirm(
                    loop,
                    current -> run(
                            id,
                            batch,
                            loop,
                            deadlineMs,
                            (again, still) -> then.accept(
                                    still && !current
                                            ? failing(retry("no controller confirms that its schema is unknown"))
                                            : again)));
        });
    }

    private void run(TopicId id, ByteBuffer batch, EventLoop loop, long deadlineMs, BiConsumer<Verdict, Boolean> then) {
        ClusterImage image = view.image();
        TopicImage topic = image.topic(id);
        if (topic == null) {
            then.accept(failing(retry("the topic has been deleted")), false);
            return;
        }
        List<SchemaConfigs.Side> sides = Stream.of(SchemaConfigs.KEY, SchemaConfigs.VALUE)
                .filter(side -> side.validation(topic.configs()) != ValidationLevel.NONE)
                .toList();
        Function<Runnable, Runnable> work = checkpoint -> {
            BatchSchemas check = new BatchSchemas(
                    sides.stream()
                            .map(side -> new PartCheck(side, topic, image.schemas(), parsed, recordBytesMax))
                            .toList(),
                    checkpoint);
            Verdict verdict = scan(check, batch, topic, loop);
            return () -> then.accept(verdict, check.hasUnknownSchema());
        };
        if (sides.stream().noneMatch(side -> PartCheck.parses(side, topic))) {
            work.apply(Steps.UNINTERRUPTED).run();
            return;
        }
        var unused = threads.of(id, loop.clock())
                .run(turn -> work.apply(() -> {
                    if (loop.clock().monotonicMs() > deadlineMs) {
                        throw retry("that took more than " + CHECK_LIMIT_MS + " ms on this node");
                    }
                    turn.run();
                }))
                .whenComplete((answer, defect) -> loop.execute(
                        defect == null ? answer : () -> then.accept(defective(topic, defect, loop), false)));
    }

    /** A batch that cannot be scanned is refused. The leader's own checks go first, and explain a malformed one. */
    private Verdict scan(BatchSchemas check, ByteBuffer batch, TopicImage topic, EventLoop loop) {
        try {
            if (batch.remaining() < BatchLayout.RECORDS || !RecordBatch.isComplete(batch, batch.position())) {
                throw new LograftException(ErrorCode.INVALID_BATCH, "the batch is incomplete; send whole batches");
            }
            int batchBytesMax = Integer.parseInt(topic.configs().getOrDefault("max.message.bytes", "0"));
            Optional<InvalidRecords> invalid = check.scan(
                    batchBytesMax > RecordScanner.BLOCK_BYTES_MAX ? new RecordScanner(batchBytesMax) : scanners.get(),
                    RecordBatch.of(batch));
            return () -> invalid;
        } catch (LograftException refused) {
            return failing(refused);
        } catch (RuntimeException | StackOverflowError defect) {
            return defective(topic, defect, loop);
        }
    }

    private static Verdict defective(TopicImage topic, Throwable defect, EventLoop loop) {
        loop.onContainedDefect(defect);
        LOG.error("A batch for the topic {} could not be validated.", topic.name(), defect);
        return failing(new LograftException(
                ErrorCode.INVALID_BATCH, "the batch could not be validated; the node's log has the details"));
    }

    private static Verdict failing(LograftException why) {
        return () -> {
            throw why;
        };
    }

    private static LograftException retry(String why) {
        return new LograftException(
                ErrorCode.THROTTLED, "the batch could not be validated, because " + why + "; retry");
    }
}
