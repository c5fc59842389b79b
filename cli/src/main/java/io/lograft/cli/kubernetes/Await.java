package io.lograft.cli.kubernetes;

import io.lograft.base.Clock;
import io.lograft.base.real.SystemClock;
import io.lograft.cli.common.QuantityConverters;
import io.lograft.service.command.CommandFailure;
import io.lograft.service.command.ExitCode;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code lograft kubernetes await}. */
@Command(
        name = "await",
        description = "Wait until all pods of the nodes' StatefulSet are up to date and ready.",
        footerHeading = "%nExamples:%n",
        footer = {"  lograft kubernetes await lograft"})
public final class Await implements Callable<Integer> {
    @Parameters(paramLabel = "NAME", description = "The StatefulSet.")
    private String name = "";

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            converter = QuantityConverters.Seconds.class,
            defaultValue = "3600",
            description = "How long to wait. The rollout continues after a timeout. Default: ${DEFAULT-VALUE}.")
    private long timeoutSeconds;

    @Override
    public Integer call() throws Exception {
        KubernetesApi api = KubernetesApi.ofPod();
        Clock clock = new SystemClock();
        long beganMs = clock.monotonicMs();
        StatusLog log = new StatusLog();
        while (true) {
            Optional<String> left = unfinished(api);
            if (left.isEmpty()) {
                System.out.println("all pods are up to date and ready");
                return ExitCode.DONE;
            }
            if (TimeUnit.MILLISECONDS.toSeconds(clock.monotonicMs() - beganMs) >= timeoutSeconds) {
                throw new CommandFailure(
                        ExitCode.FAILED,
                        "not done after " + timeoutSeconds + " s: " + left.get() + "; see `kubectl logs deployment/"
                                + name + "-admin`");
            }
            log.reportAndPause("waiting: " + left.get());
        }
    }

    private Optional<String> unfinished(KubernetesApi api) throws InterruptedException {
        try {
            return NodePods.read(api, name).unfinished();
        } catch (IOException failure) {
            return Optional.of(String.valueOf(failure.getMessage()));
        }
    }
}
