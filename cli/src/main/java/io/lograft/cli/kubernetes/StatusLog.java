package io.lograft.cli.kubernetes;

import io.lograft.base.real.SystemClock;
import io.lograft.service.command.Terminal;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;

/** A polling loop's log: prints a status only when it changes. */
final class StatusLog {
    private static final Duration POLL = Duration.ofSeconds(2);

    private String last = "";

    /** Reports the status, and waits until the next poll is due. */
    void reportAndPause(String status) throws InterruptedException {
        if (!status.equals(last)) {
            last = status;
            System.out.println(Instant.ofEpochMilli(new SystemClock().wallMs()) + " " + Terminal.printable(status));
        }
        TimeUnit.MILLISECONDS.sleep(POLL.toMillis());
    }
}
