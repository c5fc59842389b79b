package io.lograft.client;

import io.lograft.base.Backoff;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.text.Quantity;
import io.lograft.base.text.Values;
import io.lograft.client.core.ConsumerSettings;
import io.lograft.client.core.GroupSettings;
import io.lograft.client.core.RecordMatcher;
import io.lograft.proto.batch.RecordDecompressor;
import io.lograft.proto.v1.RecordFilter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A consumer's options, named as Kafka names them. Immutable.
 *
 * <table>
 * <caption>Options</caption>
 * <tr><th>name</th><th>default</th><th>range</th><th>meaning</th></tr>
 * <tr><td>{@code auto.offset.reset}</td><td>latest</td><td>earliest, latest, none,
 * by_duration:PERIOD</td><td>where to read without a position; with by_duration:PT1H (ISO 8601) that is the first record of the last
 * hour. A position below the log start resumes there, and one in a truncated log where it was truncated. Any other position beyond the
 * end follows this option if it is set, and otherwise resumes at the log start. With none, all of these are errors</td></tr>
 * <tr><td>{@code auto.offset.start}</td><td>as {@code auto.offset.reset}</td><td>the same</td><td>where to read without a
 *       position; if set, {@code auto.offset.reset} applies only to positions that are no longer in the log</td></tr>
 *   <tr><td>{@code group.id}</td><td>none</td><td>1 to 249 characters, no control characters</td><td>the group that shares
 * the topics which {@link Consumer#subscribe} names, and whose offsets are committed</td></tr>
 * <tr><td>{@code group.instance.id}</td><td>none</td><td>up to 249 characters</td><td>names a place in the group that
 * outlives the process: who comes with the same one within the session timeout reads on where the last one was, and nobody
 * else notices. Each process needs its own</td></tr>
 * <tr><td>{@code group.remote.assignor}</td><td>none</td><td>uniform-sticky, range</td><td>how partitions are shared; the
 * group takes what most members prefer, uniform-sticky if none does</td></tr>
 * <tr><td>{@code client.rack}</td><td>none</td><td>up to 249 characters</td><td>where the application runs; it reads from an in-sync replica in that rack
 * if there is one</td></tr>
 * <tr><td>{@code session.timeout.ms}</td><td>10,000 ms</td><td>1,000 to 3,600,000</td><td>a member that was not heard of
 * for so long is out of the group. The client sees to that by itself, however slow the application is</td></tr>
 * <tr><td>{@code max.poll.interval.ms}</td><td>300,000 ms</td><td>1,000 to 2^31-1</td><td>a consumer that does not poll for so
 * long leaves its group, so that others read on; also how long it may take to give up partitions, up to an hour</td></tr>
 * <tr><td>{@code enable.auto.commit}</td><td>true</td><td>true, false</td><td>whether what polls returned is committed by
 * later polls and when partitions go to others; close commits all but the last poll; only with a group</td></tr>
 * <tr><td>{@code auto.commit.interval.ms}</td><td>5,000 ms</td><td>1 to 2^31-1</td><td>how often polls do that</td></tr>
 * <tr><td>{@code fetch.max.bytes}</td><td>16,777,216 bytes</td><td>1,048,576 to 2^40</td><td>what records that were
 * received and not yet polled may take, over all brokers; at least 1 MiB for each broker, and one message more</td></tr>
 * <tr><td>{@code max.poll.records}</td><td>500</td><td>1 to 1,000,000</td><td>most records that one poll returns</td></tr>
 * <tr><td>{@code check.crcs}</td><td>true</td><td>true, false</td><td>whether each batch's checksum is verified</td></tr>
 * <tr><td>{@code max.decompressed.batch.bytes}</td><td>67,108,864 bytes</td><td>65,536 to 2^30</td><td>what the records of
 * one compressed batch may take; a batch with more is refused by name, so that a few bytes cannot fill the memory</td></tr>
 * <tr><td>{@code default.api.timeout.ms}</td><td>60,000 ms</td><td>1 to 2^31-1</td><td>how long questions about offsets
 * may take</td></tr>
 * <tr><td>{@code retry.backoff.ms}</td><td>20 ms</td><td>1 to 60,000</td><td>first pause before a retry; doubles up to
 * {@code retry.backoff.max.ms}</td></tr>
 * <tr><td>{@code retry.backoff.max.ms}</td><td>1,000 ms</td><td>1 to 60,000</td><td>longest pause before a retry</td></tr>
 * <tr><td>{@code isolation.level}</td><td>read_committed</td><td>read_committed, read_uncommitted</td><td>read_committed skips
 * aborted records and stops before the oldest open transaction; end offsets, high watermark and lag then refer to that last
 * stable offset</td></tr>
 * </table>
 */
public final class ConsumerConfig {
    public static final String AUTO_OFFSET_RESET = "auto.offset.reset";
    public static final String AUTO_OFFSET_START = "auto.offset.start";
    public static final String GROUP_ID = "group.id";
    public static final String GROUP_INSTANCE_ID = "group.instance.id";
    public static final String GROUP_REMOTE_ASSIGNOR = "group.remote.assignor";
    public static final String CLIENT_RACK = "client.rack";
    public static final String SESSION_TIMEOUT_MS = "session.timeout.ms";
    public static final String MAX_POLL_INTERVAL_MS = "max.poll.interval.ms";
    public static final String ENABLE_AUTO_COMMIT = "enable.auto.commit";
    public static final String AUTO_COMMIT_INTERVAL_MS = "auto.commit.interval.ms";
    public static final String FETCH_MAX_BYTES = "fetch.max.bytes";
    public static final String MAX_POLL_RECORDS = "max.poll.records";
    public static final String CHECK_CRCS = "check.crcs";
    public static final String MAX_DECOMPRESSED_BATCH_BYTES = "max.decompressed.batch.bytes";
    public static final String DEFAULT_API_TIMEOUT_MS = "default.api.timeout.ms";
    public static final String RETRY_BACKOFF_MS = "retry.backoff.ms";
    public static final String RETRY_BACKOFF_MAX_MS = "retry.backoff.max.ms";
    public static final String ISOLATION_LEVEL = "isolation.level";

    private static final String BY_DURATION = "by_duration:";
    private static final int NAME_CHARS_MAX = 249;
    private static final long REBALANCE_TIMEOUT_MS_MAX = 3_600_000;

    private final Map<String, String> given;
    private final Map<String, String> values;
    private final List<ConsumerInterceptor> interceptors;

    private ConsumerConfig(Map<String, String> given, List<ConsumerInterceptor> interceptors) {
        this.given = given;
        this.values = table().check(given);
        this.interceptors = interceptors;
    }

    /** All options at their defaults. */
    public static ConsumerConfig defaults() {
        return of(Map.of());
    }

    /**
     * These options, the others at their defaults.
     *
     * @throws LograftException {@link ErrorCode#INVALID_CONFIG}, naming every unknown option and bad value
     */
    public static ConsumerConfig of(Map<String, String> options) {
        return new ConsumerConfig(Map.copyOf(options), List.of());
    }

    /** This configuration with one option set; refusals as by {@link #of}. */
    public ConsumerConfig with(String name, Object value) {
        Map<String, String> more = new LinkedHashMap<>(given);
        more.put(name, value.toString());
        return new ConsumerConfig(more, interceptors);
    }

    /** This configuration with one interceptor more, after those that it has. */
    public ConsumerConfig withInterceptor(ConsumerInterceptor interceptor) {
        List<ConsumerInterceptor> more = new ArrayList<>(interceptors);
        more.add(interceptor);
        return new ConsumerConfig(given, List.copyOf(more));
    }

    /**
     * This configuration with an interceptor that leaves only the records that match. Positions and commits move past the others,
     * so all members of a group need the same filter. The consumer still fetches whole batches, and a poll that skipped all of its
     * records returns none before its timeout.
     *
     * @throws LograftException {@link ErrorCode#INVALID_REQUEST} if the filter is malformed or too large
     */
    public ConsumerConfig withFilter(RecordFilter filter) {
        RecordMatcher matcher = new RecordMatcher(filter);
        return withInterceptor(records -> records.stream()
                .filter(record -> matcher.matches(record::key, record::headers))
                .toList());
    }

    /** The value in force. */
    public String get(String name) {
        return values.get(name);
    }

    List<ConsumerInterceptor> interceptors() {
        return interceptors;
    }

    boolean hasGroup() {
        return !get(GROUP_ID).isEmpty();
    }

    boolean autoCommit() {
        return Boolean.parseBoolean(get(ENABLE_AUTO_COMMIT));
    }

    long autoCommitIntervalMs() {
        return number(AUTO_COMMIT_INTERVAL_MS);
    }

    long maxPollIntervalMs() {
        return number(MAX_POLL_INTERVAL_MS);
    }

    GroupSettings group(String clientId) {
        return new GroupSettings(
                get(GROUP_ID),
                get(GROUP_INSTANCE_ID),
                clientId,
                get(CLIENT_RACK),
                get(GROUP_REMOTE_ASSIGNOR),
                (int) number(SESSION_TIMEOUT_MS),
                (int) Math.min(REBALANCE_TIMEOUT_MS_MAX, number(MAX_POLL_INTERVAL_MS)),
                backoff());
    }

    int maxPollRecords() {
        return (int) number(MAX_POLL_RECORDS);
    }

    boolean checkCrcs() {
        return Boolean.parseBoolean(get(CHECK_CRCS));
    }

    int decompressedBatchBytesMax() {
        return (int) number(MAX_DECOMPRESSED_BATCH_BYTES);
    }

    long apiTimeoutMs() {
        return number(DEFAULT_API_TIMEOUT_MS);
    }

    Backoff backoff() {
        return new Backoff(number(RETRY_BACKOFF_MS), Math.max(number(RETRY_BACKOFF_MS), number(RETRY_BACKOFF_MAX_MS)));
    }

    ConsumerSettings settings() {
        return new ConsumerSettings(
                number(FETCH_MAX_BYTES),
                given.containsKey(AUTO_OFFSET_RESET) ? reset(get(AUTO_OFFSET_RESET)) : ConsumerSettings.Reset.EARLIEST,
                backoff(),
                get(ISOLATION_LEVEL).equals("read_committed"),
                get(CLIENT_RACK));
    }

    /** The option that says where to read without a position. */
    String startOption() {
        return get(AUTO_OFFSET_START).isEmpty() ? AUTO_OFFSET_RESET : AUTO_OFFSET_START;
    }

    ConsumerSettings.Reset start() {
        return reset(get(startOption()));
    }

    private static ConsumerSettings.Reset reset(String value) {
        return switch (Values.keyword(value)) {
            case "earliest" -> ConsumerSettings.Reset.EARLIEST;
            case "latest" -> ConsumerSettings.Reset.LATEST;
            case "none" -> ConsumerSettings.Reset.NONE;
            default -> ConsumerSettings.Reset.byDuration(periodMs(value));
        };
    }

    /** Negative if it is no period. A number needs a unit here. */
    private static long periodMs(String reset) {
        String period = reset.substring(BY_DURATION.length());
        return Quantity.COUNT.tryParse(period).isPresent()
                ? -1
                : Quantity.MILLIS.tryParse(period).orElse(-1);
    }

    private static String resetProblem(String value) {
        if (List.of("earliest", "latest", "none").contains(Values.keyword(value))) {
            return null;
        }
        if (Values.keyword(value).startsWith(BY_DURATION)) {
            return periodMs(value) >= 0 ? null : "expected " + BY_DURATION + " and a period like PT1H or P7D";
        }
        return "expected earliest, latest, none, or " + BY_DURATION + " and a period like PT1H or P7D";
    }

    private static String nameProblem(String value) {
        if (value.length() > NAME_CHARS_MAX) {
            return "it has " + value.length() + " characters, at most " + NAME_CHARS_MAX + " are allowed";
        }
        return value.chars().anyMatch(Character::isISOControl) ? "it has a control character; leave it out" : null;
    }

    private long number(String name) {
        return Long.parseLong(values.get(name));
    }

    private static ConfigTable table() {
        return new ConfigTable("consumer")
                .checked(AUTO_OFFSET_RESET, "latest", ConsumerConfig::resetProblem)
                .checked(AUTO_OFFSET_START, "", value -> value.isEmpty() ? null : resetProblem(value))
                .checked(GROUP_ID, "", ConsumerConfig::nameProblem)
                .checked(GROUP_INSTANCE_ID, "", ConsumerConfig::nameProblem)
                .word(GROUP_REMOTE_ASSIGNOR, "", "", "uniform-sticky", "range")
                .checked(CLIENT_RACK, "", ConsumerConfig::nameProblem)
                .number(SESSION_TIMEOUT_MS, 10_000, 1_000, 3_600_000)
                .number(MAX_POLL_INTERVAL_MS, 300_000, 1_000, Integer.MAX_VALUE)
                .word(ENABLE_AUTO_COMMIT, "true", "true", "false")
                .number(AUTO_COMMIT_INTERVAL_MS, 5_000, 1, Integer.MAX_VALUE)
                .number(FETCH_MAX_BYTES, 16 << 20, 1 << 20, 1L << 40)
                .number(MAX_POLL_RECORDS, 500, 1, 1_000_000)
                .word(ISOLATION_LEVEL, "read_committed", "read_uncommitted", "read_committed")
                .word(CHECK_CRCS, "true", "true", "false")
                .number(
                        MAX_DECOMPRESSED_BATCH_BYTES,
                        RecordDecompressor.DEFAULT_LIMIT_BYTES,
                        64 << 10,
                        RecordDecompressor.MAX_LIMIT_BYTES)
                .number(DEFAULT_API_TIMEOUT_MS, 60_000, 1, Integer.MAX_VALUE)
                .number(RETRY_BACKOFF_MS, 20, 1, 60_000)
                .number(RETRY_BACKOFF_MAX_MS, 1_000, 1, 60_000);
    }
}
