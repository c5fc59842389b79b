package io.lograft.broker.login;

import io.lograft.base.EventLoop;
import io.lograft.base.Timer;
import io.lograft.broker.request.Refusal;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/** Tells a connection or stream when its login ends: the user is deleted, the password changes or the token expires. Owned by its loop. */
public final class LoginWatch {
    private final Logins logins;
    private final Login login;
    private final EventLoop loop;
    private final Consumer<Refusal> onEnded;
    private final Timer changes;
    private Timer timer;

    /** {@code accessChanges} is {@code BrokerApi::onAccessChange}. {@code onEnded} runs at most once, in a task of its own. */
    public LoginWatch(
            Logins logins,
            Login login,
            EventLoop loop,
            BiFunction<EventLoop, Runnable, Timer> accessChanges,
            Consumer<Refusal> onEnded) {
        this.logins = logins;
        this.login = login;
        this.loop = loop;
        this.onEnded = onEnded;
        this.changes = accessChanges.apply(loop, this::check);
        // A change may have been announced between the login and now.
        this.timer = loop.schedule(0, this::check);
    }

    private void check() {
        timer.cancel();
        long nowMs = loop.clock().wallMs();
        Refusal ended = logins.ended(login, nowMs);
        if (ended != null) {
            cancel();
            onEnded.accept(ended);
        } else if (login.expiresAtMs() != Long.MAX_VALUE) {
            timer = loop.schedule(login.expiresAtMs() - nowMs, this::check);
        }
    }

    public void cancel() {
        changes.cancel();
        timer.cancel();
    }
}
