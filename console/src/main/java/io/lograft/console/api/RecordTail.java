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
import io.lograft.proto.v1.PartitionStart;
import io.lograft.proto.v1.Position;
import io.lograft.proto.v1.ReceivedRecord;
import io.lograft.proto.v1.SubscribeRequest;
import io.lograft.proto.v1.SubscribeResponse;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Streams a topic's new records from this node's gateway, and skips those that outrun its client. Owned by the API's loop. */
@NullMarked
final class RecordTail implements LinkHandler<SubscribeResponse> {
    private static final long TICK_MS = 500;

    private final SearchPlan plan;
    private final Lines out;
    private final EventLoop loop;
    private final Matches matches;
    private @Nullable Link<SubscribeRequest> link;
    private long scanned;
    private long skipped;
    private boolean ended;

    RecordTail(SearchPlan plan, Lines out, EventLoop loop) {
        this.plan = plan;
        this.out = out;
        this.loop = loop;
        this.matches = new Matches(plan.limit(), true, dropped -> skipped++);
    }

    void start(Net net, SearchPlan.Ranges ranges) {
        out.onClosed(this::stop);
        if (ranges.readable().isEmpty()) {
            end(progress("done"));
            return;
        }
        link = net.open(Access.LOCAL, Rpc.SUBSCRIBE, this, loop);
        link.send(plan.subscription(ranges.readable().stream()
                .map(range -> PartitionStart.newBuilder()
                        .setPartition(range.partition())
                        .setStart(Position.newBuilder().setOffset(range.first()))
                        .build())
                .toList()));
        loop.schedule(TICK_MS, this::tick);
    }

    @Override
    public void onMessage(SubscribeResponse message) {
        if (message.getEnded().hasError()) {
            fail(Failures.of(message.getEnded().getError()));
        }
        for (ReceivedRecord record : message.getRecords().getRecordsList()) {
            scanned++;
            if (plan.selects(record) && plan.filter().matches(record)) {
                matches.offer(message.getRecords().getPartition(), record, scanned);
            }
        }
    }

    @Override
    public void onClosed(Closed cause) {
        if (cause.code() == ErrorCode.NONE) {
            end(progress("done"));
        } else {
            fail(Failures.of(cause));
        }
    }

    private void tick() {
        if (ended) {
            return;
        }
        if (out.isReady()) {
            sendMatches();
            out.send(progress("progress"));
        }
        loop.schedule(TICK_MS, this::tick);
    }

    private void sendMatches() {
        List<String> lines = matches.drain(all -> true);
        Collections.reverse(lines);
        lines.forEach(out::send);
    }

    private String progress(String name) {
        return ApiJson.of(Map.of(name, new RecordSearch.Progress(scanned, skipped, false)));
    }

    private void fail(LograftException why) {
        end(ApiJson.error(why.code(), String.valueOf(why.getMessage())));
    }

    private void end(String lastLine) {
        if (!ended) {
            stop();
            sendMatches();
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
