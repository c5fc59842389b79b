package io.lograft.console.api;

import com.google.protobuf.ByteString;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.TopicPartition;
import io.lograft.base.text.Values;
import io.lograft.client.Admin;
import io.lograft.client.OffsetAndTimestamp;
import io.lograft.client.TopicDescription;
import io.lograft.client.core.RecordMatcher;
import io.lograft.diagnostics.lag.LogRanges;
import io.lograft.proto.batch.RecordHeader;
import io.lograft.proto.v1.PartitionStart;
import io.lograft.proto.v1.ReceivedRecord;
import io.lograft.proto.v1.RecordFilter;
import io.lograft.proto.v1.SubscribeRequest;
import io.lograft.proto.v1.SubscribeStart;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * Which offsets a search reads.
 *
 * @param partition -1 for all
 * @param at the offset or time to start from
 * @param selection the conditions on the key's prefix and on headers
 * @param cursor where an earlier page ended
 */
record SearchPlan(
        String topic,
        int partition,
        String from,
        long at,
        TextFilter filter,
        RecordMatcher selection,
        int limit,
        boolean readCommitted,
        Cursor cursor) {
    private static final int FILTER_LENGTH_MAX = 200;
    private static final int LIMIT_MAX = 500;
    private static final int NAMED_MAX = 10;

    /** The offsets from {@code first} to before {@code end}. */
    record Range(int partition, long first, long end) {}

    /**
     * What there is to read.
     *
     * @param partitions how many the topic has
     * @param offline the requested partitions without a leader
     * @param heldBack how many offsets it leaves out because of open transactions
     * @param cursor the plan's, in the topic as it is now
     */
    record Ranges(int partitions, List<Range> readable, List<Integer> offline, long heldBack, Cursor cursor) {
        long offsets() {
            return readable.stream()
                    .mapToLong(range -> range.end() - range.first())
                    .sum();
        }

        /** A follower would be warned of every short transaction. */
        List<String> warnings(boolean follows) {
            List<String> warnings = new ArrayList<>();
            if (!offline.isEmpty()) {
                warnings.add(unread(offline, "there is no leader; see the cluster's health"));
            }
            if (heldBack > 0 && !follows) {
                warnings.add("offsets that an open transaction holds back: " + heldBack
                        + "; include uncommitted records to see them");
            }
            return warnings;
        }
    }

    static String unread(List<Integer> partitions, String why) {
        return (partitions.size() == 1 ? "partition " : "partitions ")
                + partitions.stream().limit(NAMED_MAX).map(String::valueOf).collect(Collectors.joining(", "))
                + (partitions.size() > NAMED_MAX ? " and " + (partitions.size() - NAMED_MAX) + " more" : "")
                + " could not be read: " + why;
    }

    static SearchPlan of(Query query, String body) {
        String from = query.only(
                        "topic", "partition", "from", "at", "filter", "keyPrefix", "header", "limit", "isolation")
                .choice("from", "newest", "earliest", "offset", "time", "new", "tail");
        String filter = query.optional("filter");
        if (filter.length() > FILTER_LENGTH_MAX) {
            throw Query.invalid("filter has " + filter.length() + " characters; give at most " + FILTER_LENGTH_MAX);
        }
        return new SearchPlan(
                query.required("topic"),
                (int) query.number("partition", 0, Integer.MAX_VALUE, -1),
                from,
                from.equals("offset") || from.equals("time") ? query.number("at", 0, Long.MAX_VALUE) : 0,
                new TextFilter(filter),
                selection(query),
                (int) query.number("limit", 1, LIMIT_MAX, 50),
                query.choice("isolation", "read_committed", "read_uncommitted").equals("read_committed"),
                Cursor.parse(body));
    }

    /** A header is NAME or NAME=VALUE. */
    private static RecordMatcher selection(Query query) {
        RecordFilter.Builder filter =
                RecordFilter.newBuilder().setKeyPrefix(ByteString.copyFromUtf8(query.optional("keyPrefix")));
        for (String header : query.values().getOrDefault("header", List.of())) {
            String[] parts = header.split("=", 2);
            if (parts.length == 2) {
                filter.addHeadersBuilder().setName(parts[0]).addValues(ByteString.copyFromUtf8(parts[1]));
            } else if (!header.isEmpty()) {
                filter.addHeadersBuilder().setName(header);
            }
        }
        return new RecordMatcher(filter.build());
    }

    /** Applied here and not by the gateway, because a search counts and bounds the records that it reads. */
    boolean selects(ReceivedRecord record) {
        return selection.matches(
                () -> record.hasKey() ? record.getKey().toByteArray() : null,
                () -> record.getHeadersList().stream()
                        .map(header -> new RecordHeader(
                                header.getName(),
                                header.hasValue() ? header.getValue().toByteArray() : null))
                        .toList());
    }

    boolean isTail() {
        return from.equals("tail");
    }

    /** Whether it wants the records that were written since its cursor. */
    boolean follows() {
        return isTail() || from.equals("new");
    }

    boolean keepsNewest() {
        return follows() || from.equals("newest");
    }

    SubscribeRequest subscription(List<PartitionStart> partitions) {
        return SubscribeRequest.newBuilder()
                .setStart(SubscribeStart.newBuilder()
                        .setTopic(topic)
                        .setReadUncommitted(!readCommitted)
                        .addAllPartitions(partitions))
                .build();
    }

    CompletableFuture<Ranges> resolve(Admin admin) {
        return admin.describeTopic(topic).thenCompose(described -> {
            int count = described.partitions().size();
            if (partition >= count) {
                throw new LograftException(
                        ErrorCode.UNKNOWN_PARTITION,
                        "topic " + Values.shown(topic) + " has no partition " + partition + "; give 0 to "
                                + (count - 1));
            }
            if (cursor.isOfAnother(described) && !follows()) {
                throw Query.invalid("topic " + Values.shown(topic)
                        + " was deleted and created again since the previous page; start the search again");
            }
            return LogRanges.of(admin, List.of(described), id -> partition < 0 || id.partition() == partition)
                    .thenCompose(all -> (readCommitted ? all.committed(admin) : CompletableFuture.completedFuture(all))
                            .thenCombine(
                                    times(admin, all),
                                    (logs, times) -> ranges(logs, times, described, all.total() - logs.total())));
        });
    }

    private CompletableFuture<Map<TopicPartition, OffsetAndTimestamp>> times(Admin admin, LogRanges logs) {
        return from.equals("time") && !logs.ends().isEmpty()
                ? admin.offsetsForTimes(logs.ends().keySet().stream().collect(Collectors.toMap(id -> id, id -> at)))
                : CompletableFuture.completedFuture(Map.of());
    }

    private Ranges ranges(
            LogRanges logs, Map<TopicPartition, OffsetAndTimestamp> times, TopicDescription described, long heldBack) {
        int partitions = described.partitions().size();
        Cursor current = cursor.in(described);
        List<Range> readable = new ArrayList<>();
        List<Integer> offline = new ArrayList<>();
        for (int index = Math.max(0, partition); index < (partition < 0 ? partitions : partition + 1); index++) {
            TopicPartition id = new TopicPartition(topic, index);
            Long end = logs.ends().get(id);
            if (end == null) {
                offline.add(index);
            } else {
                OffsetAndTimestamp timed = times.get(id);
                long wanted = from.equals("time") ? (timed == null ? end : timed.offset()) : at;
                readable.add(range(current, index, Math.min(end, logs.starts().getOrDefault(id, 0L)), end, wanted));
            }
        }
        return new Ranges(partitions, readable, offline, heldBack, current);
    }

    private Range range(Cursor current, int index, long start, long end, long wanted) {
        if (from.equals("newest")) {
            return new Range(index, start, within(current.offset(index).orElse(end), start, end));
        }
        long unnamed = follows() && !current.predates(index) ? end : wanted;
        return new Range(index, within(current.offset(index).orElse(unnamed), start, end), end);
    }

    private static long within(long offset, long start, long end) {
        return Math.min(end, Math.max(start, offset));
    }
}
