package io.lograft.broker.queue;

import io.lograft.base.ErrorCode;
import io.lograft.broker.queue.window.StoredWindows;
import io.lograft.broker.queue.window.Window;
import io.lograft.dataplane.api.LeaderHint;
import io.lograft.dataplane.api.OffsetQuery;
import io.lograft.dataplane.api.OffsetReply;
import io.lograft.dataplane.api.transaction.TransactionResponses;
import io.lograft.metadata.image.QueueSettings;
import io.lograft.proto.group.v1.ShareClaim;
import io.lograft.proto.group.v1.ShareEpoch;
import io.lograft.proto.group.v1.ShareWindow;
import io.lograft.proto.internal.v1.ShareState;
import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;

/** Claims a queue's stored state, and fits it to the leader's log. Repeats whatever fails until the window closes. Owned by the partition's loop. */
final class WindowLoad {
    private static final long RETRY_MS = 20;
    private static final long REFUSED_RETRY_MS = 100;

    private interface Found {
        void onOffset(long offset, int leaderEpoch);
    }

    private final Leadership led;
    private final String reset;
    private final BiConsumer<Window, ShareClaim> onLoaded;
    private final Runnable onFenced;
    private String lastFailure = "no response";

    WindowLoad(Leadership led, boolean earliestByDefault, BiConsumer<Window, ShareClaim> onLoaded, Runnable onFenced) {
        String set = QueueSettings.of(led.node().image(), led.group).offsetReset();
        this.led = led;
        this.reset = set.isEmpty() && earliestByDefault ? "earliest" : set;
        this.onLoaded = onLoaded;
        this.onFenced = onFenced;
    }

    String lastFailure() {
        return lastFailure;
    }

    void start() {
        lookUp(
                OffsetQuery.LATEST,
                (end, epoch) -> claim(
                        reset.equals("earliest") ? 0 : reset.startsWith(QueueSettings.BY_DURATION) ? -1 : end, end));
    }

    private void claim(long initialOffset, long logEndOffset) {
        led.send(
                initialOffset,
                ShareClaim.newBuilder().setLeaderEpoch(led.leaderEpoch).build(),
                response -> {
                    if (TransactionResponses.code(response) == ErrorCode.FENCED_LEADER_EPOCH) {
                        onFenced.run();
                    } else if (response.hasError()) {
                        lastFailure = response.getError().getMessage();
                        led.schedule(REFUSED_RETRY_MS, () -> claim(initialOffset, logEndOffset));
                    } else if (response.hasShare()) {
                        fit(response.getShare());
                    } else {
                        long ageMs = Duration.parse(reset.substring(QueueSettings.BY_DURATION.length()))
                                .toMillis();
                        lookUp(
                                OffsetQuery.atTimestamp(Math.max(0, led.nowMs() - ageMs)),
                                (found, epoch) -> claim(found < 0 ? logEndOffset : found, logEndOffset));
                    }
                });
    }

    /**
     * After the loss of records, their offsets hold other ones, which must not count as finished. The end is read again, since an earlier window of
     * this leader, or a reset, may have gone beyond the first reading.
     */
    private void fit(ShareState claimed) {
        ShareWindow stored = StoredWindows.parse(claimed.getClaim());
        LongConsumer open = validEnd -> onLoaded.accept(
                new Window(
                        claimed.getOffset(),
                        stored,
                        validEnd,
                        QueueSettings.of(led.node().image(), led.group)),
                claimed.getClaim());
        lookUp(OffsetQuery.LATEST, (end, endEpoch) -> {
            if (stored.hasEndEpoch()) {
                findDivergence(stored.getEpochsList(), stored.getEndEpoch(), end, open);
            } else {
                open.accept(end);
            }
        });
    }

    /** As a follower does (KIP-279): goes back to the newest epoch that both the window and the log have, and gives its earlier end. */
    private void findDivergence(List<ShareEpoch> read, int epoch, long boundOffset, LongConsumer then) {
        lookUp(OffsetQuery.endOfEpoch(epoch), (epochEnd, logEpoch) -> {
            if (epochEnd < 0) {
                then.accept(boundOffset);
                return;
            }
            long validEnd = Math.min(boundOffset, epochEnd);
            int olderEpoch = -1;
            for (ShareEpoch each : read) {
                if (each.getLeaderEpoch() > logEpoch) {
                    validEnd = Math.min(validEnd, each.getStartOffset());
                } else {
                    olderEpoch = each.getLeaderEpoch();
                }
            }
            if (logEpoch >= epoch || olderEpoch < 0 || olderEpoch == logEpoch) {
                then.accept(validEnd);
            } else {
                findDivergence(read, olderEpoch, validEnd, then);
            }
        });
    }

    private void lookUp(OffsetQuery query, Found then) {
        led.node().dataPlane().listOffset(led.id, led.leaderEpoch, query, new OffsetReply() {
            @Override
            public void onOffset(long offset, long timestampMs, int leaderEpoch) {
                if (!led.isOver()) {
                    then.onOffset(offset, leaderEpoch);
                }
            }

            @Override
            public void onError(ErrorCode error, String message, LeaderHint leader) {
                lastFailure = message;
                led.schedule(RETRY_MS, () -> lookUp(query, then));
            }
        });
    }
}
