package io.lograft.cli.common;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Whether a command waits for what it has begun, and for how long. */
public final class WaitOptions {
    private static final long MS_PER_SECOND = 1_000;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(names = "--no-wait", description = "Start the operation and return without waiting for it.")
    private boolean noWait;

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            converter = QuantityConverters.Seconds.class,
            defaultValue = "600",
            description = "How long to wait. The operation continues after a timeout. Default: ${DEFAULT-VALUE}.")
    private long timeoutSeconds;

    public boolean waits() {
        return !noWait;
    }

    /** Refuses a limit that is none; before anything is done. */
    public long limitMs() {
        if (timeoutSeconds < 1) {
            throw new ParameterException(
                    spec.commandLine(), "--timeout is " + timeoutSeconds + ": give 1 second or more");
        }
        return timeoutSeconds * MS_PER_SECOND;
    }
}
