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
import io.lograft.proto.v1.ReceivedRecord;
import io.lograft.proto.v1.SubscribeRequest;
import io.lograft.proto.v1.SubscribeResponse;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** One search or tail, read through this node's gateway. A tail that outruns its client skips records. Owned by the API's loop. */
final class RecordSearch implements LinkHandler<SubscribeResponse> {
    private static final long TICK_MS = 500;
    private static final long TIME_MAX_MS = 30_000;
    private static final long SCANNED_BYTES_MAX = 256L << 20;

    /** {@code skipped} counts matching records that were not sent; {@code more} says whether records were left unread. */
    record Progress(long scanned, long skipped, boolean more) {}

    private final SearchPlan plan;
    private final SearchPlan.Ranges ranges;
    private final Lines out;
    private final EventLoop loop;
    private final Matches matches;
    private final long deadlineMs;
    private @Nullable Link<SubscribeRequest> link;
    private long scanned;
    private long scannedBytes;
    private boolean ended;

    RecordSearch(SearchPlan plan, SearchPlan.Ranges ranges, Lines out, EventLoop loop) {
        this.plan = plan;
        this.ranges = ranges;
        this.out = out;
        this.loop = loop;
        this.matches = new Matches(
                plan.filter(), plan.limit(), plan.keepsNewest(), ranges.start().getPartitionsCount() == 1);
        this.deadlineMs = loop.clock().monotonicMs() + TIME_MAX_MS;
    }

    void start(Net net) {
        out.onClosed(this::stop);
        if (ranges.offline() > 0) {
            out.send(ApiJson.of(Map.of("warning", "partitions without a leader are not read: " + ranges.offline())));
        }
        if (ranges.heldBack() > 0) {
            out.send(ApiJson.of(Map.of(
                    "warning",
                    "offsets that an open transaction holds back: " + ranges.heldBack()
                            + "; include uncommitted records to see them")));
        }
        if (ranges.start().getPartitionsCount() == 0) {
            finish(null);
            return;
        }
        link = net.open(Access.LOCAL, Rpc.SUBSCRIBE, this, loop);
        link.send(SubscribeRequest.newBuilder().setStart(ranges.start()).build());
        loop.schedule(TICK_MS, this::tick);
    }

    @Override
    public void onMessage(SubscribeResponse message) {
        if (ended) {
            return;
        }
        if (message.getEnded().hasError()) {
            fail(Failures.of(message.getEnded().getError()));
            return;
        }
        for (ReceivedRecord record : message.getRecords().getRecordsList()) {
            scanned++;
            scannedBytes += record.getSerializedSize();
            matches.offer(message.getRecords().getPartition(), record);
        }
        if (!plan.isTail() && scannedBytes > SCANNED_BYTES_MAX) {
            finish((SCANNED_BYTES_MAX >> 20) + " MiB");
        }
    }

    @Override
    public void onClosed(Closed cause) {
        if (cause.code() == ErrorCode.NONE) {
            finish(null);
        } else {
            fail(Failures.of(cause));
        }
    }

    private void tick() {
        if (ended) {
            return;
        }
        if (!plan.isTail() && loop.clock().monotonicMs() >= deadlineMs) {
            finish(TIME_MAX_MS / 1_000 + " s");
            return;
        }
        if (out.isReady()) {
            if (plan.isTail()) {
                List<String> newestFirst = matches.drain();
                Collections.reverse(newestFirst);
                newestFirst.forEach(out::send);
            }
            out.send(ApiJson.of(Map.of("progress", new Progress(scanned, matches.dropped(), ranges.partial()))));
        }
        loop.schedule(TICK_MS, this::tick);
    }

    private void finish(@Nullable String limit) {
        if (!ended && limit != null) {
            out.send(ApiJson.of(Map.of(
                    "warning", "the search stopped after " + limit + "; choose one partition, an offset or a time")));
        }
        end(ApiJson.of(Map.of("done", new Progress(scanned, matches.dropped(), ranges.partial() || limit != null))));
    }

    private void fail(LograftException why) {
        end(ApiJson.error(why.code(), String.valueOf(why.getMessage())));
    }

    private void end(String lastLine) {
        if (!ended) {
            stop();
            matches.drain().forEach(out::send);
            out.send(lastLine);
            out.end();
        }
    }

    private void stop() {
        ended = true;
        if (link != null) {
            link.close();
        }
    }
}
