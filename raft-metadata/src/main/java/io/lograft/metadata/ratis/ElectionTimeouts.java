package io.lograft.metadata.ratis;

import io.lograft.base.AdaptiveTimeout;
import io.lograft.base.Clock;
import java.lang.reflect.Field;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;
import org.apache.ratis.server.DivisionProperties;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.TimeDuration;
import org.jspecify.annotations.NullMarked;

/**
 * Election timeouts that back off after false alarms and after pauses of this process. Raft is safe with any timeouts, and Ratis'
 * leader lease is off. The watchdog reports what it sees; Ratis' threads read the timeouts.
 */
@NullMarked
final class ElectionTimeouts implements DivisionProperties {
    private static final Logger LOG = LogManager.getLogger(ElectionTimeouts.class);
    private static final int BACKOFF_FACTOR_MAX = 8;

    /** The least timeout at the start, when the code that votes and replicates has yet to be loaded and compiled. */
    private static final long STARTING_MS = 1_000;

    private final Clock clock;
    private final BooleanSupplier leading;
    private final int baseMs;
    private final int spreadMs;
    private final AdaptiveTimeout timeout;

    /** Ratis reads the minimum, then the maximum, and fails if the second is lower. */
    private final ThreadLocal<Integer> minRead = ThreadLocal.withInitial(() -> 0);

    private volatile long ranAtMs;
    private volatile boolean leaderGone;

    /** A leader's silence that begins by this time is part of the last outage. */
    private volatile long reconnectedByMs = Long.MIN_VALUE;

    private boolean inOutage;

    ElectionTimeouts(RaftOptions options, Clock clock, BooleanSupplier leading) {
        this.clock = clock;
        this.leading = leading;
        this.baseMs = options.electionTimeoutMinMs();
        this.spreadMs = options.electionTimeoutMaxMs() - baseMs;
        this.timeout = new AdaptiveTimeout(baseMs, longestMs());
        this.ranAtMs = clock.monotonicMs();
    }

    /** Ratis has no way to change the timeouts of a running member, but it reads them from this field each time. */
    void install(RaftServer.Division division) {
        try {
            Field field = division.getClass().getDeclaredField("divisionProperties");
            field.setAccessible(true);
            field.set(division, this);
        } catch (ReflectiveOperationException refused) {
            LOG.warn("Raft's election timeouts stay fixed, and do not back off: {}", refused.toString());
        }
    }

    /** The most that the timeout can grow to. */
    long longestMs() {
        return (long) BACKOFF_FACTOR_MAX * baseMs;
    }

    /** No leader has been known since the start. */
    void starting() {
        timeout.survived(STARTING_MS / 2, clock.monotonicMs());
    }

    /** The watchdog runs. A longer time since the last call than its period was a pause of this process. */
    void running() {
        long now = clock.monotonicMs();
        survived("This process was paused", pausedMs(now));
        ranAtMs = now;
    }

    /** A member that is alive was silent for this long. */
    void survived(String what, long silentMs) {
        long now = clock.monotonicMs();
        if (timeout.survived(silentMs, now)) {
            LOG.info("{} for {} ms; the election timeout is {} ms for a while.", what, silentMs, timeout.ms(now));
        }
    }

    /**
     * The last contact with a leader, reported on every run of the watchdog. An outage that directly follows another gets no time
     * to reconnect, so that a quorum that keeps losing slow leaders still backs off.
     */
    void leaderHeardAt(long heardMs) {
        long now = clock.monotonicMs();
        inOutage = now - heardMs >= longestMs() && (inOutage || heardMs > reconnectedByMs);
        if (inOutage) {
            reconnectedByMs = now + longestMs();
        }
    }

    /** A silent leader answered a probe. Just after an outage that is no false alarm: its connections are still recovering. */
    void leaderAlive(String leader, long silentSinceMs) {
        if (silentSinceMs > reconnectedByMs) {
            survived("Raft member " + leader + " was silent", clock.monotonicMs() - silentSinceMs);
        }
    }

    /** While the leader's process is known to be gone, the configured timeouts apply. */
    void leaderGone(boolean gone) {
        leaderGone = gone;
    }

    private long pausedMs(long nowMs) {
        return nowMs - ranAtMs - RaftWatchdog.PERIOD_MS;
    }

    private int currentMs() {
        long now = clock.monotonicMs();
        // After a pause, Ratis' threads may run before the watchdog does.
        long forPauseMs = Math.min(2 * pausedMs(now), longestMs());
        return leaderGone ? baseMs : (int) Math.max(forPauseMs, timeout.ms(now));
    }

    /** A leader sends heartbeats at half of this value, so its own does not grow: its followers may not have backed off. */
    @Override
    public TimeDuration minRpcTimeout() {
        int ms = leading.getAsBoolean() ? baseMs : currentMs();
        minRead.set(ms);
        return TimeDuration.valueOf(ms, TimeUnit.MILLISECONDS);
    }

    /** Also how long a leader continues without responses from a majority. */
    @Override
    public TimeDuration maxRpcTimeout() {
        int ms = currentMs();
        int minMs = minRead.get();
        minRead.set(0);
        return TimeDuration.valueOf(Math.max(minMs, ms + Math.max(spreadMs, ms / 2)), TimeUnit.MILLISECONDS);
    }

    @Override
    public TimeDuration rpcSleepTime() {
        return RaftServerConfigKeys.Rpc.SLEEP_TIME_DEFAULT;
    }

    @Override
    public TimeDuration rpcSlownessTimeout() {
        return RaftServerConfigKeys.Rpc.SLOWNESS_TIMEOUT_DEFAULT;
    }
}
