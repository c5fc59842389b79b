package io.lograft.diagnostics.redrive;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.TopicPartition;
import io.lograft.client.Admin;
import io.lograft.client.ConfigSetting;
import io.lograft.client.ConfigTarget;
import io.lograft.client.Consumer;
import io.lograft.client.ConsumerConfig;
import io.lograft.client.ConsumerInterceptor;
import io.lograft.client.ConsumerRecord;
import io.lograft.client.LograftClient;
import io.lograft.client.OffsetAndMetadata;
import io.lograft.client.Producer;
import io.lograft.client.ProducerConfig;
import io.lograft.client.ProducerRecord;
import io.lograft.client.QueueDescription;
import io.lograft.proto.batch.BatchSizes;
import io.lograft.proto.batch.DeadLetterHeaders;
import io.lograft.proto.batch.DeliveryDelay;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Copies a queue's dead letters back to their partitions. A letter counts as done only when its copy is acknowledged. Copies are sent one at
 * a time, because a committed offset cannot say that letters after a refused one are done.
 */
@NullMarked
public final class Redrive implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(200);
    private static final int EMPTY_POLLS_MAX = 150;
    private static final int EMPTY_POLLS_OF_A_STALL = 25;
    private static final Set<ErrorCode> CONTENT_REFUSALS = Set.of(ErrorCode.BATCH_TOO_LARGE, ErrorCode.INVALID_BATCH);

    private final String queue;
    private final Set<TopicPartition> sources;
    private final boolean dryRun;
    private final boolean allowsUnverified;
    private final java.util.function.Consumer<String> warnings;
    private final Consumer deadLetters;
    private final Consumer originals;
    private final Consumer committed;
    private final Producer producer;
    private final Producer compressing;
    private long returned;
    private long skipped;

    /**
     * @param reading has the memory limits of its three consumers
     * @param gaps learns of dead letters that were deleted before they were read
     */
    public Redrive(
            LograftClient client,
            ConsumerConfig reading,
            QueueDescription queue,
            boolean dryRun,
            boolean allowsUnverified,
            java.util.function.Consumer<String> warnings,
            ConsumerInterceptor gaps) {
        ConsumerConfig config = reading.with(ConsumerConfig.AUTO_OFFSET_RESET, "earliest");
        this.queue = queue.group().group();
        this.sources = queue.group().offsets().keySet();
        this.dryRun = dryRun;
        this.allowsUnverified = allowsUnverified;
        this.warnings = warnings;
        this.deadLetters = client.consumer(
                config.with(ConsumerConfig.GROUP_ID, DeadLetterHeaders.REDRIVE_GROUP_PREFIX + this.queue)
                        .with(ConsumerConfig.ENABLE_AUTO_COMMIT, false)
                        .withInterceptor(gaps));
        this.originals = client.consumer(config.with(ConsumerConfig.ISOLATION_LEVEL, "read_uncommitted"));
        this.committed = client.consumer(config);
        ProducerConfig sending = ProducerConfig.defaults()
                .with(ProducerConfig.LINGER_MS, 0)
                .with(ProducerConfig.MAX_REQUEST_SIZE, BatchSizes.BYTES_MAX)
                .with(ProducerConfig.BUFFER_MEMORY, 2L * BatchSizes.BYTES_MAX);
        this.producer = client.producer(sending);
        this.compressing = client.producer(sending.with(ProducerConfig.COMPRESSION_TYPE, "gzip"));
    }

    public static Optional<String> deadLetterTopic(Admin admin, String queue) {
        return setting(admin, ConfigTarget.group(queue), "errors.deadletterqueue.topic.name")
                .filter(topic -> !topic.isEmpty());
    }

    /** Why the queue's dead letters should not be returned, if one of its topics is compacted. */
    public static Optional<String> compactionRisk(Admin admin, QueueDescription queue) {
        return queue.group().offsets().keySet().stream()
                .map(TopicPartition::topic)
                .distinct()
                .filter(topic -> setting(admin, ConfigTarget.topic(topic), "cleanup.policy")
                        .filter(policy -> policy.contains("compact"))
                        .isPresent())
                .findFirst()
                .map(
                        topic -> "topic " + topic
                                + " is compacted, so a returned letter would replace any newer value of its key; add --allow-compacted to accept that");
    }

    private static Optional<String> setting(Admin admin, ConfigTarget target, String name) {
        return admin.describeConfig(target).join().stream()
                .filter(setting -> setting.name().equals(name))
                .map(ConfigSetting::value)
                .findFirst();
    }

    /**
     * Stops at the present end of the topic, so records that die again stay there.
     *
     * @param hasTime ends the run early when it is false; if the topic has stalled by then, the run says so
     */
    public void run(String topic, long recordsMax, boolean passesSkipped, BooleanSupplier hasTime) {
        List<TopicPartition> partitions = deadLetters.partitionsOf(topic);
        if (dryRun) {
            deadLetters.assign(partitions);
        } else {
            join(topic, partitions);
        }
        Map<TopicPartition, Long> beyondEnd = new HashMap<>();
        partitions.forEach(partition -> beyondEnd.put(partition, deadLetters.position(partition)));
        Map<TopicPartition, Long> ends = new HashMap<>(deadLetters.endOffsets(partitions));
        // After a truncation, only a poll corrects the position.
        beyondEnd.entrySet().removeIf(start -> start.getValue() <= ends.getOrDefault(start.getKey(), 0L));
        int emptyPolls = 0;
        BooleanSupplier continues =
                () -> returned < recordsMax && (passesSkipped || skipped == 0) && hasTime.getAsBoolean();
        while (continues.getAsBoolean()
                && partitions.stream()
                        .anyMatch(partition -> !owns(partition)
                                || beyondEnd.containsKey(partition)
                                || deadLetters.position(partition) < ends.getOrDefault(partition, 0L))) {
            List<ConsumerRecord> polled = deadLetters.poll(POLL);
            emptyPolls = waited(polled.isEmpty() ? emptyPolls + 1 : 0, topic);
            beyondEnd
                    .entrySet()
                    .removeIf(
                            start -> owns(start.getKey()) && deadLetters.position(start.getKey()) != start.getValue());
            Map<TopicPartition, OffsetAndMetadata> done = new HashMap<>();
            try {
                for (ConsumerRecord deadLetter : polled) {
                    if (continues.getAsBoolean()
                            && deadLetter.offset() < ends.getOrDefault(deadLetter.partition(), 0L)) {
                        copy(deadLetter).ifPresent(record -> giveBack(deadLetter, record));
                        if (passesSkipped || skipped == 0) {
                            done.put(deadLetter.partition(), OffsetAndMetadata.after(deadLetter));
                        }
                    }
                }
            } finally {
                if (!dryRun && !done.isEmpty()) {
                    deadLetters.commitSync(done);
                }
            }
        }
        if (emptyPolls >= EMPTY_POLLS_OF_A_STALL && !hasTime.getAsBoolean()) {
            String cause = unreadable(topic, emptyPolls);
            if (returned == 0 && skipped == 0) {
                throw new LograftException(ErrorCode.TIMED_OUT, cause);
            }
            warnings.accept(cause);
        }
    }

    /**
     * Two runs would return the same letters, so a run reads only the partitions that its group has given it. One that does not
     * get all of them gives up, and the earlier one gets them back.
     */
    private void join(String topic, List<TopicPartition> partitions) {
        deadLetters.subscribe(List.of(topic));
        for (int polls = 0; deadLetters.groupEpoch() < 0; polls = waited(polls + 1, topic)) {
            Map<TopicPartition, Long> firsts = new HashMap<>();
            deadLetters
                    .poll(POLL)
                    .forEach(deadLetter -> firsts.putIfAbsent(deadLetter.partition(), deadLetter.offset()));
            firsts.forEach(deadLetters::seek);
        }
        if (!deadLetters.assignment().containsAll(partitions)) {
            throw new LograftException(
                    ErrorCode.NOT_READY,
                    "another redrive of queue " + queue
                            + " is running or was just killed, so this one has returned nothing; try again"
                            + " when that has ended");
        }
    }

    private boolean owns(TopicPartition partition) {
        return deadLetters.assignment().contains(partition);
    }

    private void giveBack(ConsumerRecord deadLetter, ProducerRecord record) {
        try {
            if (!dryRun) {
                send(record);
            }
            returned++;
        } catch (CompletionException failure) {
            if (!(failure.getCause() instanceof LograftException refusal)
                    || !CONTENT_REFUSALS.contains(refusal.code())) {
                throw failure;
            }
            skip(deadLetter, "topic " + record.topic() + " refuses it: " + refusal.getMessage());
        }
    }

    private void send(ProducerRecord record) {
        try {
            producer.send(record).join();
        } catch (CompletionException failure) {
            if (!(failure.getCause() instanceof LograftException refusal)
                    || refusal.code() != ErrorCode.BATCH_TOO_LARGE) {
                throw failure;
            }
            // The original may have fitted only because it was compressed.
            compressing.send(record).join();
        }
    }

    private static int waited(int emptyPolls, String topic) {
        if (emptyPolls > EMPTY_POLLS_MAX) {
            throw new LograftException(ErrorCode.TIMED_OUT, unreadable(topic, emptyPolls));
        }
        return emptyPolls;
    }

    private static String unreadable(String topic, int emptyPolls) {
        return "topic " + topic + " could not be read for "
                + POLL.multipliedBy(emptyPolls).toSeconds() + " s; check its leaders, then redrive again";
    }

    private Optional<ProducerRecord> copy(ConsumerRecord deadLetter) {
        if (!header(deadLetter, DeadLetterHeaders.GROUP).equals(queue)) {
            return Optional.empty();
        }
        String partition = header(deadLetter, DeadLetterHeaders.PARTITION);
        String offset = header(deadLetter, DeadLetterHeaders.OFFSET);
        TopicPartition source = sources.stream()
                .filter(known -> known.topic().equals(header(deadLetter, DeadLetterHeaders.TOPIC))
                        && Integer.toString(known.partition()).equals(partition))
                .findFirst()
                .orElse(null);
        if (source == null || !offset.matches("[0-9]{1,18}")) {
            return skip(deadLetter, "it names no partition that the queue reads");
        }
        return content(deadLetter, source, Long.parseLong(offset))
                .map(content -> new ProducerRecord(
                        source.topic(),
                        source.partition(),
                        ProducerRecord.NOW,
                        content.key(),
                        content.value(),
                        content.headers().stream()
                                .filter(header -> !header.key().startsWith(DeadLetterHeaders.PREFIX)
                                        && !header.key().equals(DeliveryDelay.HEADER))
                                .toList()));
    }

    /** The letter's copy, or else its original. */
    private Optional<ConsumerRecord> content(ConsumerRecord deadLetter, TopicPartition source, long offset) {
        boolean copied = deadLetter.key() != null || deadLetter.value() != null;
        // Without a timestamp header, the broker may not have seen whether the record is transactional.
        boolean mayBeAborted = !header(deadLetter, DeadLetterHeaders.TRANSACTIONAL)
                        .isEmpty()
                || (!copied && header(deadLetter, DeadLetterHeaders.TIMESTAMP).isEmpty());
        if (copied && !mayBeAborted) {
            return Optional.of(deadLetter);
        }
        ConsumerRecord record = original(originals, source, offset);
        if (record != null && (copied ? isCopiedBy(record, deadLetter) : isNamedBy(record, deadLetter))) {
            return mayBeAborted && !isCommitted(source, offset)
                    ? skip(deadLetter, "its transaction was aborted")
                    : Optional.of(record);
        }
        if (!copied) {
            return skip(deadLetter, "it holds no copy, and the record is no longer in " + source);
        }
        return allowsUnverified
                ? Optional.of(deadLetter)
                : skip(
                        deadLetter,
                        "the record is no longer in " + source
                                + ", so its transaction may have been aborted; add --allow-unverified to return the copy");
    }

    private static boolean isCopiedBy(ConsumerRecord record, ConsumerRecord deadLetter) {
        return Arrays.equals(record.key(), deadLetter.key()) && Arrays.equals(record.value(), deadLetter.value());
    }

    /** Offsets can be reused. A letter has no timestamp header if it came from Kafka, or if the broker could not read the record. */
    private static boolean isNamedBy(ConsumerRecord record, ConsumerRecord deadLetter) {
        String timestamp = header(deadLetter, DeadLetterHeaders.TIMESTAMP);
        return timestamp.isEmpty()
                ? record.timestampMs() <= deadLetter.timestampMs()
                : timestamp.equals(Long.toString(record.timestampMs()));
    }

    private <T> Optional<T> skip(ConsumerRecord deadLetter, String why) {
        skipped++;
        warnings.accept("cannot return offset " + deadLetter.offset() + " of " + deadLetter.partition() + ": " + why);
        return Optional.empty();
    }

    /** A returned record is outside any transaction, so an aborted one would become visible to read_committed consumers. */
    private boolean isCommitted(TopicPartition source, long offset) {
        if (offset >= endOffset(committed, source)) {
            throw new LograftException(
                    ErrorCode.NOT_READY,
                    "an open transaction holds back offset " + offset + " of " + source
                            + "; redrive again once it has ended");
        }
        return original(committed, source, offset) != null;
    }

    private static long endOffset(Consumer reader, TopicPartition source) {
        return reader.endOffsets(List.of(source)).getOrDefault(source, 0L);
    }

    private static @Nullable ConsumerRecord original(Consumer reader, TopicPartition source, long offset) {
        if (offset >= endOffset(reader, source)) {
            return null;
        }
        reader.assign(List.of(source));
        reader.seek(source, offset);
        for (int polls = 0; reader.position(source) <= offset; polls = waited(polls + 1, source.topic())) {
            List<ConsumerRecord> found = reader.poll(POLL);
            if (!found.isEmpty()) {
                return found.get(0).offset() == offset ? found.get(0) : null;
            }
        }
        return null;
    }

    private static String header(ConsumerRecord record, String key) {
        return record.headers().stream()
                .filter(header -> header.key().equals(key) && header.value() != null)
                .reduce((first, last) -> last)
                .map(header -> new String(header.value(), UTF_8))
                .orElse("");
    }

    public long returned() {
        return returned;
    }

    public long skipped() {
        return skipped;
    }

    @Override
    public void close() {
        producer.close();
        compressing.close();
        originals.close();
        committed.close();
        deadLetters.close();
    }
}
