package io.lograft.broker.login;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.sim.SimNode;
import io.lograft.base.sim.SimScheduler;
import io.lograft.metadata.image.ClusterImage;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class LoginWatchTest {
    private final SimScheduler scheduler = new SimScheduler(1);
    private final EventLoop loop = new SimNode(scheduler, "node").newLoop("data");
    private final Logins logins =
            new Logins(() -> ClusterImage.EMPTY, false, null, Runnable::run, (peer, mechanism, failure) -> {});
    private final List<Runnable> subscribers = new ArrayList<>();
    private final List<ErrorCode> ends = new ArrayList<>();

    private LoginWatch watchToken(long lifetimeMs) {
        Login login = new Login("alice", loop.clock().wallMs() + lifetimeMs, null);
        return new LoginWatch(
                logins,
                login,
                loop,
                (on, task) -> {
                    subscribers.add(task);
                    return () -> subscribers.remove(task);
                },
                refusal -> ends.add(refusal.code()));
    }

    @Test
    void aTokenOutlastsAChangeOfAccessAndEndsOnceWithARetriableError() {
        watchToken(1_000);
        loop.schedule(500, subscribers.get(0));
        scheduler.runFor(990);
        assertEquals(List.of(), ends);

        scheduler.run();
        assertEquals(1, ends.size());
        assertTrue(ends.get(0).retriable());
        assertEquals(List.of(), subscribers);
    }

    @Test
    void aClosedConnectionIsNotToldAndLeavesNoSubscription() {
        loop.schedule(500, watchToken(1_000)::cancel);
        scheduler.run();
        assertEquals(List.of(), ends);
        assertEquals(List.of(), subscribers);
    }
}
