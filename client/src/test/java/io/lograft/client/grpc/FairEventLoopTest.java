package io.lograft.client.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.netty.channel.IoHandle;
import io.netty.channel.IoHandler;
import io.netty.channel.IoHandlerContext;
import io.netty.channel.IoRegistration;
import io.netty.util.concurrent.MockTicker;
import io.netty.util.concurrent.Ticker;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FairEventLoopTest {
    /** Netty reads the time after this many tasks. */
    private static final int TASKS_PER_MS = 64;

    private final MockTicker time = Ticker.newMockTicker();
    private final CompletableFuture<Integer> tasksBetweenPolls = new CompletableFuture<>();
    private int tasks;

    @ParameterizedTest
    @CsvSource({"1000, 500, 500", "1000, 5000, 1000", "1000, 2, 10", "1, 60000, 10", "0, 60000, 10"})
    void tasksGetTheTimeOfTheSocketsButNotThatOfAnIdleWait(int sockets, long pollMs, int tasksMs) {
        FairEventLoop loop = new FairEventLoop(null, run -> new Thread(run).start(), any -> new Poll(sockets, pollMs)) {
            @Override
            public Ticker ticker() {
                return time;
            }
        };
        try {
            loop.execute(() -> work(loop));

            assertEquals(tasksMs, tasksBetweenPolls.join() / TASKS_PER_MS);
        } finally {
            loop.shutdownGracefully(0, 0, TimeUnit.SECONDS).syncUninterruptibly();
        }
    }

    private void work(FairEventLoop loop) {
        if (++tasks % TASKS_PER_MS == 0) {
            time.advanceMillis(1);
        }
        if (!tasksBetweenPolls.isDone()) {
            loop.execute(() -> work(loop));
        }
    }

    private final class Poll implements IoHandler {
        private final int sockets;
        private final long ms;

        Poll(int sockets, long ms) {
            this.sockets = sockets;
            this.ms = ms;
        }

        @Override
        public int run(IoHandlerContext context) {
            if (tasks > 0) {
                tasksBetweenPolls.complete(tasks);
            }
            time.advanceMillis(ms);
            return sockets;
        }

        @Override
        public IoRegistration register(IoHandle handle) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void wakeup() {}

        @Override
        public boolean isCompatible(Class<? extends IoHandle> type) {
            return false;
        }
    }
}
