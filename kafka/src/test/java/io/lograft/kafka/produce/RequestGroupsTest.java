package io.lograft.kafka.produce;

import static io.lograft.kafka.produce.RequestGroups.BACKLOG_BYTES_MIN;
import static io.lograft.kafka.produce.RequestGroups.GROUP_BYTES_MAX;
import static io.lograft.kafka.produce.RequestGroups.WAIT_MS_MAX;
import static io.lograft.kafka.produce.RequestGroups.WINDOW;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.base.EventLoop;
import io.lograft.base.sim.SimNode;
import io.lograft.base.sim.SimScheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class RequestGroupsTest {
    private static final int FULL = 64 << 10;
    private static final long SLOW_MS = 1_000;

    private final SimScheduler scheduler = new SimScheduler(1);
    private final EventLoop loop = new SimNode(scheduler, "broker").newDataLoop("data");
    private final RequestGroups groups = new RequestGroups(loop);
    private final List<CompletableFuture<Boolean>> inProgress = new ArrayList<>();
    private long ageMs = SLOW_MS;
    private int sent;
    private int started;

    @Test
    void aProducerThatFilledItsWindowHasTheNextOneStartedTogether() {
        roundTrip(WINDOW, SLOW_MS);
        send(WINDOW - 1, FULL);
        assertEquals(WINDOW - 1, waiting());
        send(1, FULL);
        assertEquals(0, waiting());
    }

    @Test
    void aProducerThatNeverFillsItsWindowNeverWaits() {
        for (int round = 0; round < 10; round++) {
            roundTrip(WINDOW - 1, SLOW_MS);
            send(1, FULL);
            assertEquals(0, waiting());
            answerAfter(SLOW_MS);
        }
    }

    @Test
    void anIncompleteGroupWaitsForHalfOfTheLatency() {
        roundTrip(WINDOW, 6);
        send(2, FULL);
        scheduler.runFor(1);
        assertEquals(2, waiting());
        scheduler.runFor(2);
        assertEquals(0, waiting());
    }

    @Test
    void aStalledDiskDoesNotLengthenTheWait() {
        roundTrip(WINDOW, SLOW_MS);
        send(2, FULL);
        scheduler.runFor(WAIT_MS_MAX);
        assertEquals(0, waiting());
    }

    @Test
    void nothingWaitsWhileRequestsAreAnsweredQuickly() {
        roundTrip(WINDOW, 0);
        send(1, FULL);
        assertEquals(0, waiting());
    }

    @Test
    void aProducerThatKeepsUpNeverWaitsEvenWithAFullWindow() {
        ageMs = RequestGroups.AGE_PER_WAIT - 1;
        roundTrip(WINDOW, SLOW_MS);
        send(1, FULL);
        assertEquals(0, waiting());
    }

    @Test
    void aSmallRequestEndsTheWait() {
        roundTrip(WINDOW, SLOW_MS);
        send(1, FULL);
        send(1, BACKLOG_BYTES_MIN - 1);
        assertEquals(0, waiting());
    }

    @Test
    void aLargeGroupStartsAtOnce() {
        roundTrip(WINDOW, SLOW_MS);
        send(2, GROUP_BYTES_MAX / 2);
        assertEquals(0, waiting());
    }

    @Test
    void aProducerThatPausedHasNoBacklog() {
        roundTrip(WINDOW, SLOW_MS);
        scheduler.runFor(2 * SLOW_MS);
        send(1, FULL);
        assertEquals(0, waiting());
    }

    @Test
    void aProducerThatStopsFillingItsWindowStopsWaiting() {
        roundTrip(WINDOW, SLOW_MS);
        for (int request = 0; request < 2 * WINDOW; request++) {
            roundTrip(1, SLOW_MS);
        }
        send(1, FULL);
        assertEquals(0, waiting());
    }

    private void roundTrip(int requests, long latencyMs) {
        send(requests, FULL);
        answerAfter(latencyMs);
    }

    private void send(int requests, int bytes) {
        for (int i = 0; i < requests; i++) {
            int number = sent++;
            CompletableFuture<Boolean> answer = new CompletableFuture<>();
            Runnable start = () -> {
                assertEquals(number, started++);
                inProgress.add(answer);
            };
            loop.execute(() -> groups.add(bytes, ageMs, start, answer));
        }
        scheduler.runFor(1);
    }

    private void answerAfter(long ms) {
        scheduler.runFor(ms);
        assertEquals(0, waiting());
        loop.execute(() -> {
            inProgress.forEach(answer -> answer.complete(true));
            inProgress.clear();
        });
        scheduler.runFor(1);
    }

    private int waiting() {
        return sent - started;
    }
}
