package io.lograft.sql.http;

import io.lograft.sql.engine.PersistentQueries;
import io.lograft.sql.engine.PersistentQueries.Report;
import io.lograft.sql.engine.TransientQueries;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.lang.ref.Reference;
import java.time.Duration;
import java.util.List;
import java.util.function.ToDoubleFunction;

/** The Prometheus page. The queries' meters are registered for one scrape, so those of a terminated query disappear. */
final class Metrics {
    private static final String QUERY = "lograft.sql.query.";
    private static final Duration CHECKPOINT_AGE_MAX = Duration.ofMinutes(10);

    private final PersistentQueries persistent;
    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);

    Metrics(PersistentQueries persistent, TransientQueries transients) {
        this.persistent = persistent;
        new JvmMemoryMetrics().bindTo(registry);
        Gauge.builder(
                        "lograft.sql.transient.queries",
                        transients,
                        queries -> queries.all().size())
                .description("Push and bounded queries that are running")
                .register(registry);
        FunctionCounter.builder("lograft.sql.transient.records.skipped", transients, TransientQueries::skipped)
                .description("Records that push and bounded queries could not read")
                .register(registry);
    }

    synchronized String scrape() {
        List<Report> reports = persistent.reports();
        for (Report report : reports) {
            gauge(
                    report,
                    "up",
                    "1 if the query has completed a checkpoint in the last 10 minutes and not failed since, or is paused or has finished",
                    Metrics::isUp);
            gauge(
                    report,
                    "checkpoint.timestamp.seconds",
                    "When the latest checkpoint completed",
                    r -> r.checkpointMs() / 1e3);
            counter(
                    report,
                    "records.read",
                    "Records read since the job started",
                    r -> r.progress().read());
            counter(
                    report,
                    "records.written",
                    "Records written since the job started",
                    r -> r.progress().written());
            counter(
                    report,
                    "records.skipped",
                    "Records that could not be read since the job started",
                    r -> r.progress().skipped());
            counter(
                    report,
                    "records.late",
                    "Records that arrived after the grace period since the job started",
                    r -> r.progress().late());
            counter(
                    report,
                    "input.gaps",
                    "Times that records were deleted before the query read them",
                    r -> r.progress().gaps());
            counter(report, "failures", "Times that the job had to be submitted again", Report::failures);
        }
        try {
            return registry.scrape();
        } finally {
            // Micrometer refers to the reports only weakly.
            Reference.reachabilityFence(reports);
            registry.getMeters().stream()
                    .filter(meter -> meter.getId().getName().startsWith(QUERY))
                    .forEach(registry::remove);
        }
    }

    private static double isUp(Report report) {
        boolean running = report.state() == PersistentQueries.State.RUNNING
                && report.failure() == null
                && System.currentTimeMillis() - report.checkpointMs() < CHECKPOINT_AGE_MAX.toMillis();
        return running
                        || report.state() == PersistentQueries.State.PAUSED
                        || report.state() == PersistentQueries.State.FINISHED
                ? 1
                : 0;
    }

    private void gauge(Report report, String name, String description, ToDoubleFunction<Report> value) {
        Gauge.builder(QUERY + name, report, value)
                .description(description)
                .tag("query", report.query().id())
                .register(registry);
    }

    private void counter(Report report, String name, String description, ToDoubleFunction<Report> value) {
        FunctionCounter.builder(QUERY + name, report, value)
                .description(description)
                .tag("query", report.query().id())
                .register(registry);
    }
}
