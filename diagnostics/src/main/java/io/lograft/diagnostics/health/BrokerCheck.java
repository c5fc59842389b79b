package io.lograft.diagnostics.health;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.client.Admin;
import io.lograft.client.BrokerDescription;
import io.lograft.client.ClusterDescription;
import io.lograft.client.core.Failures;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;

/** Collects what only the brokers know: their disks, certificates, limits, object store, links, queues and groups. */
@NullMarked
public final class BrokerCheck {
    private BrokerCheck() {}

    /** Asks the brokers that are in service. What several of them report is listed once. */
    public static CompletableFuture<List<Finding>> run(Admin admin, ClusterDescription cluster, Duration timeout) {
        List<CompletableFuture<List<Finding>>> answers = cluster.brokers().stream()
                .filter(broker -> !broker.fenced())
                .map(BrokerDescription::id)
                .map(broker -> admin.within(timeout)
                        .describeProblems(broker)
                        .thenApply(
                                problems -> problems.stream().map(Finding::of).toList())
                        .exceptionally(failure -> List.of(unchecked(broker, Failures.of(failure)))))
                .toList();
        return CompletableFuture.allOf(answers.toArray(CompletableFuture<?>[]::new))
                .thenApply(all -> answers.stream()
                        .flatMap(answer -> answer.join().stream())
                        .distinct()
                        .toList());
    }

    /** A rolling upgrade waits for {@code healthy} between its restarts, so an older release gets only a hint. */
    static Finding unchecked(int broker, LograftException why) {
        String what = "the disks, certificates and features of broker " + broker + " were not checked: ";
        return why.code() == ErrorCode.UNSUPPORTED_VERSION
                ? new Finding(
                        Severity.HINT,
                        "broker-unchecked",
                        what + "a node runs an older release",
                        "lograft feature describe")
                : new Finding(
                        Severity.UNKNOWN, "broker-unchecked", what + why.getMessage(), "lograft cluster describe");
    }
}
