package io.lograft.features.queues.delivery;

import io.lograft.base.ErrorCode;
import io.lograft.dataplane.api.LeaderHint;
import io.lograft.dataplane.api.OffsetQuery;
import io.lograft.dataplane.api.OffsetReply;
import io.lograft.features.queues.window.ParkedRecords;
import io.lograft.features.queues.window.ReadEpochs;
import io.lograft.features.queues.window.StoredWindows;
import io.lograft.features.queues.window.Window;
import io.lograft.metadata.image.QueueSettings;
import io.lograft.proto.group.v1.ShareClaim;
import io.lograft.proto.group.v1.ShareEpoch;
import io.lograft.proto.group.v1.SharePage;
import io.lograft.proto.group.v1.ShareWindow;
import io.lograft.proto.internal.v1.ShareStart;
import io.lograft.proto.internal.v1.ShareState;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;

/** Claims a queue's stored state, loads its pages, and fits it to the leader's log. Repeats whatever fails until the window closes. Owned by the partition's loop. */
final class WindowLoad {
    private static final long RETRY_MS = 20;
    private static final long REFUSED_RETRY_MS = 100;

    private interface Found {
        void onOffset(long offset, int leaderEpoch);
    }

    private final QueueLeadership led;
    private final BiConsumer<Window, ShareClaim> onLoaded;
    private final Runnable onFenced;
    private final LongPredicate mayHold;
    private final ParkedRecords parked = new ParkedRecords();
    private String lastFailure = "no response";
    private boolean unknownQueue;
    private boolean mayBegin;

    /** {@code mayHold} charges the bytes of the pages so far. The load ends if it returns false. */
    WindowLoad(QueueLeadership led, LongPredicate mayHold, BiConsumer<Window, ShareClaim> onLoaded, Runnable onFenced) {
        this.led = led;
        this.mayHold = mayHold;
        this.onLoaded = onLoaded;
        this.onFenced = onFenced;
    }

    String lastFailure() {
        return lastFailure;
    }

    /** Whether the last claim found no state, and no worker for which to begin one. */
    boolean isUnknownQueue() {
        return unknownQueue;
    }

    /** A worker asks for records. Until then the load proposes no start, because a decision may name the wrong topic. */
    void allowBeginning() {
        mayBegin = true;
    }

    void start() {
        String reset = QueueSettings.of(led.node().image(), led.group).offsetReset();
        claim(reset, ShareState.newBuilder().setOffset(mayBegin && reset.equals("earliest") ? 0 : -1));
    }

    private void claim(String reset, ShareState.Builder initial) {
        boolean begins = mayBegin;
        led.send(initial.setClaim(ShareClaim.newBuilder().setLeaderEpoch(led.leaderEpoch)), response -> {
            unknownQueue = response.code() == ErrorCode.UNKNOWN_GROUP;
            if (response.code() == ErrorCode.FENCED_LEADER_EPOCH) {
                onFenced.run();
            } else if (response.failed()) {
                lastFailure = response.error().getMessage();
                led.schedule(REFUSED_RETRY_MS, begins ? () -> claim(reset, initial) : this::start);
            } else if (response.stored() != null) {
                led.node().starts().endTurn(led);
                ShareState.Builder claimed = response.stored().toBuilder();
                claimed.getClaimBuilder().clearPages();
                onPages(claimed.build(), response.stored().getClaim().getPagesList());
            } else if (begins) {
                search(reset);
            } else {
                unknownQueue = !mayBegin;
                led.schedule(mayBegin ? 0 : REFUSED_RETRY_MS, this::start);
            }
        });
    }

    private void onPages(ShareState claimed, List<SharePage> pages) {
        pages.forEach(parked::load);
        if (pages.isEmpty()) {
            fit(claimed);
        } else if (mayHold.test(parked.bytes())) {
            askForPages(claimed, pages.get(pages.size() - 1).getId() + 1);
        }
    }

    private void askForPages(ShareState claimed, long fromId) {
        ShareClaim.Builder token =
                ShareClaim.newBuilder().setToken(claimed.getClaim().getToken());
        led.send(ShareState.newBuilder().setClaim(token).setPagesFrom(fromId), response -> {
            if (response.code() == ErrorCode.FENCED_LEADER_EPOCH) {
                onFenced.run();
            } else if (response.failed()) {
                lastFailure = response.error().getMessage();
                led.schedule(REFUSED_RETRY_MS, () -> askForPages(claimed, fromId));
            } else {
                onPages(
                        claimed,
                        Objects.requireNonNull(response.stored()).getClaim().getPagesList());
            }
        });
    }

    /** An older coordinator stores only the start of the partition that claims. */
    private void search(String reset) {
        boolean wholeTopic = led.node().hasRetryFormats();
        if (wholeTopic && !led.node().starts().takeTurn(led)) {
            begin(reset, List.of(), true);
        } else {
            QueueStarts.find(led, reset, wholeTopic, starts -> led.schedule(0, () -> begin(reset, starts, wholeTopic)));
        }
    }

    /** Proposes where the queue begins. The coordinator keeps the first proposal for a topic. */
    private void begin(String reset, List<ShareStart> starts, boolean wholeTopic) {
        if (starts.isEmpty()) {
            lastFailure = "a queue that begins at " + reset + " needs an answer from the leader of "
                    + (wholeTopic ? "every" : "the") + " partition";
            led.schedule(REFUSED_RETRY_MS, this::start);
            return;
        }
        claim(
                reset,
                ShareState.newBuilder()
                        .setOffset(
                                starts.get(wholeTopic ? led.id.partition() : 0).getOffset())
                        .addAllStarts(wholeTopic ? starts : List.of()));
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
                        parked,
                        validEnd,
                        QueueSettings.of(led.node().image(), led.group)),
                claimed.getClaim());
        lookUp(OffsetQuery.LATEST, (end, endEpoch) -> {
            if (stored.hasEndEpoch()) {
                // Records below the log start are not counted as lost again.
                LongConsumer rewind = validEnd -> lookUp(
                        OffsetQuery.EARLIEST,
                        (logStart, epoch) -> open.accept(Math.max(validEnd, Math.min(logStart, claimed.getOffset()))));
                findDivergence(ReadEpochs.covering(stored.getEpochsList()), stored.getEndEpoch(), end, rewind);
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
