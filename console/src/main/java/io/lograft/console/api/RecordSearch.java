package io.lograft.console.api;

import io.lograft.base.Closed;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.Link;
import io.lograft.base.LinkHandler;
import io.lograft.base.LograftException;
import io.lograft.base.Net;
import io.lograft.client.core.Failures;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.PartitionEnded;
import io.lograft.proto.v1.ReceivedRecord;
import io.lograft.proto.v1.Records;
import io.lograft.proto.v1.SubscribeRequest;
import io.lograft.proto.v1.SubscribeResponse;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** One page of a search. Each round reads a window of every unfinished partition through this node's gateway. Owned by the API's loop. */
final class RecordSearch {
    private static final long TICK_MS = 500;
    private static final long SILENCE_MAX_MS = 10_000;
    private static final long TIME_MAX_MS = 30_000;
    private static final int SCANNED_MAX = 100_000;
    private static final long SCANNED_BYTES_MAX = 256L << 20;

    /** {@code skipped} counts matching records that were not sent; {@code more} says whether records were left unread. */
    record Progress(long scanned, long skipped, boolean more) {}

    /**
     * The last line.
     *
     * @param remaining how many offsets of the readable partitions this page does not cover
     * @param stoppedAfter the limit that ended the search before the page was full
     * @param unread how many partitions could not be read
     * @param offsets how many the readable partitions have from this page on, with or without a record
     * @param heldBack how many further offsets open transactions hold back
     * @param encoded how many records did not match and seem to name a schema, so that their JSON might match
     * @param topicId changes if the topic is deleted and created again
     * @param next the cursor of the following page
     */
    record Done(
            long scanned,
            long skipped,
            boolean more,
            long remaining,
            @Nullable String stoppedAfter,
            int unread,
            long offsets,
            long heldBack,
            long encoded,
            String topicId,
            String next) {}

    private final SearchPlan plan;
    private final SearchPlan.Ranges ranges;
    private final Lines out;
    private final EventLoop loop;
    private final Net net;
    private final IntFunction<CompletableFuture<String>> explainSilence;
    private final Map<Integer, PartitionScan> scans = new TreeMap<>();
    private final Set<Integer> unread = new HashSet<>();
    private final Matches matches;
    private final long deadlineMs;
    private @Nullable Round round;
    private long scanned;
    private long scannedBytes;
    private long matched;
    private long encoded;
    private boolean ended;

    RecordSearch(
            SearchPlan plan,
            SearchPlan.Ranges ranges,
            Lines out,
            EventLoop loop,
            Net net,
            IntFunction<CompletableFuture<String>> explainSilence) {
        this.plan = plan;
        this.ranges = ranges;
        this.out = out;
        this.loop = loop;
        this.net = net;
        this.explainSilence = explainSilence;
        ranges.readable()
                .forEach(range -> scans.put(
                        range.partition(),
                        new PartitionScan(range.partition(), range.first(), range.end(), plan.keepsNewest())));
        this.matches = new Matches(plan.limit(), plan.keepsNewest(), this::onDropped);
        this.deadlineMs = loop.clock().monotonicMs() + TIME_MAX_MS;
    }

    void start() {
        out.onClosed(this::stop);
        nextRound();
        loop.schedule(TICK_MS, this::tick);
    }

    private void nextRound() {
        if (ended) {
            return;
        }
        List<PartitionScan> open = scans.values().stream()
                .filter(scan -> scan.wantsMore() && !unread.contains(scan.partition()))
                .toList();
        if (open.isEmpty()) {
            finish(null);
        } else {
            round = new Round(open);
        }
    }

    private PartitionScan scan(int partition) {
        return Objects.requireNonNull(scans.get(partition));
    }

    private void onDropped(Matches.Match match) {
        scan(match.partition()).onDropped(match.record().getOffset());
    }

    private void take(Records records) {
        PartitionScan scan = scan(records.getPartition());
        for (ReceivedRecord record : records.getRecordsList()) {
            scanned++;
            scannedBytes += record.getSerializedSize();
            scan.onRead(record.getOffset(), record.getSerializedSize());
            if (!plan.selects(record)) {
                continue;
            }
            if (plan.filter().matches(record)) {
                matched++;
                // A search for an offset begins with that offset in every partition.
                long rank =
                        plan.from().equals("offset") ? record.getOffset() : scan.mergeTimeMs(record.getTimestampMs());
                if (scan.hasSpaceFor(record.getOffset())) {
                    matches.offer(scan.partition(), record, rank);
                }
            } else if (Decoding.namesSchema(record)) {
                encoded++;
            }
        }
        finishAtLimit();
    }

    /** Not before some partition has advanced, or the next page would be this one again. The first round achieves that. */
    private void finishAtLimit() {
        if ((scanned > SCANNED_MAX || scannedBytes > SCANNED_BYTES_MAX)
                && scans.values().stream().anyMatch(PartitionScan::hasAdvanced)) {
            finish(scanned > SCANNED_MAX ? "100,000 records" : (SCANNED_BYTES_MAX >> 20) + " MiB");
        }
    }

    private void tick() {
        if (ended) {
            return;
        }
        long nowMs = loop.clock().monotonicMs();
        if (round != null && nowMs - round.heardMs >= SILENCE_MAX_MS) {
            abandon(List.copyOf(round.waiting));
        } else if (nowMs >= deadlineMs) {
            finish(TIME_MAX_MS / 1_000 + " s");
            return;
        }
        if (out.isReady()) {
            out.send(ApiJson.of(Map.of("progress", new Progress(scanned, matched - matches.size(), remaining() > 0))));
        }
        loop.schedule(TICK_MS, this::tick);
    }

    private void abandon(List<Integer> silent) {
        closeRound();
        unread.addAll(silent);
        var unused = explainSilence
                .apply(silent.get(0))
                .thenAcceptAsync(
                        cause -> {
                            out.warn(SearchPlan.unread(
                                    silent, "no records arrived within " + SILENCE_MAX_MS / 1_000 + " s; " + cause));
                            nextRound();
                        },
                        loop);
    }

    private void finish(@Nullable String limit) {
        if (ended) {
            return;
        }
        List<String> lines = matches.drain(this::isOnPage);
        lines.forEach(out::send);
        long remaining = remaining();
        end(ApiJson.of(Map.of(
                "done",
                new Done(
                        scanned,
                        matched - lines.size(),
                        remaining > 0,
                        remaining,
                        remaining > 0 && lines.size() < plan.limit() ? limit : null,
                        unread.size() + ranges.offline().size(),
                        ranges.offsets(),
                        ranges.heldBack(),
                        encoded,
                        ranges.cursor().topicId(),
                        next()))));
    }

    /** A follower reads an unread partition again, and gets its matches then. */
    private boolean isOnPage(Matches.Match match) {
        return !(plan.follows() && unread.contains(match.partition()))
                && scan(match.partition()).covers(match.record().getOffset());
    }

    private long remaining() {
        return scans.values().stream()
                .filter(scan -> !unread.contains(scan.partition()))
                .mapToLong(PartitionScan::remaining)
                .sum();
    }

    /** A follower continues at the end, and so passes over what its page had no space for. */
    private String next() {
        Map<Integer, Long> positions = new HashMap<>();
        for (SearchPlan.Range range : ranges.readable()) {
            long followed = unread.contains(range.partition()) ? range.first() : range.end();
            positions.put(
                    range.partition(),
                    plan.follows() ? followed : scan(range.partition()).position());
        }
        return ranges.cursor().movedTo(positions, ranges.partitions());
    }

    private void fail(LograftException why) {
        end(ApiJson.error(why.code(), String.valueOf(why.getMessage())));
    }

    private void end(String lastLine) {
        stop();
        out.send(lastLine);
        out.end();
    }

    private void stop() {
        ended = true;
        closeRound();
    }

    private void closeRound() {
        Round closing = round;
        round = null;
        if (closing != null) {
            closing.link.close();
        }
    }

    /** One subscription. It is ignored once it is no longer the current round. */
    private final class Round implements LinkHandler<SubscribeResponse> {
        final Set<Integer> waiting = new TreeSet<>();
        final Link<SubscribeRequest> link;
        long heardMs = loop.clock().monotonicMs();

        Round(List<PartitionScan> open) {
            open.forEach(scan -> waiting.add(scan.partition()));
            long share = Math.max(1, SCANNED_MAX / open.size());
            long bytesShare = (SCANNED_BYTES_MAX - scannedBytes) / open.size();
            link = net.open(Access.LOCAL, Rpc.SUBSCRIBE, this, loop);
            link.send(plan.subscription(open.stream()
                    .map(scan -> scan.nextWindow(share, bytesShare))
                    .toList()));
        }

        @Override
        public void onMessage(SubscribeResponse message) {
            if (this != round) {
                return;
            }
            heardMs = loop.clock().monotonicMs();
            if (message.hasRecords()) {
                take(message.getRecords());
            } else if (message.hasEnded()) {
                onEnded(message.getEnded());
            }
        }

        private void onEnded(PartitionEnded partition) {
            waiting.remove(partition.getPartition());
            if (!partition.hasError()) {
                scan(partition.getPartition()).onWindowRead();
            } else if (Failures.of(partition.getError()).code() == ErrorCode.NOT_ALLOWED) {
                fail(Failures.of(partition.getError()));
            } else {
                unread.add(partition.getPartition());
                out.warn(SearchPlan.unread(
                        List.of(partition.getPartition()), partition.getError().getMessage()));
            }
            finishAtLimit();
            if (waiting.isEmpty()) {
                closeRound();
                nextRound();
            }
        }

        @Override
        public void onClosed(Closed cause) {
            if (this == round) {
                fail(Failures.of(cause));
            }
        }
    }
}
