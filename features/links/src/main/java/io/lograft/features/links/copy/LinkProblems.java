package io.lograft.features.links.copy;

import io.lograft.base.Clock;
import io.lograft.diagnostics.health.Finding;
import io.lograft.diagnostics.health.Severity;
import io.lograft.features.api.monitoring.HealthCheck;
import io.lograft.features.api.monitoring.RecentGrowth;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Cluster links that copy nothing, fall behind, or have missed records. */
public final class LinkProblems implements HealthCheck {
    /** As in the alert LograftLinkBehind. */
    private static final long BEHIND_MS_MAX = 60_000;

    private final Supplier<List<LinkSample>> measurements;
    private final RecentGrowth<String> misses;

    public LinkProblems(Supplier<List<LinkSample>> measurements, Clock clock) {
        this.measurements = measurements;
        this.misses = new RecentGrowth<>(clock, true);
    }

    @Override
    public Stream<Finding> look() {
        List<Finding> found = new ArrayList<>();
        for (LinkSample link : measurements.get()) {
            long missed = misses.note(link.link(), link.missedOffsets());
            if (missed > 0) {
                found.add(finding(
                        link,
                        "link-records-missed",
                        "has recently missed " + missed
                                + " offsets, which the source deleted before they were copied"));
            }
            if (link.paused()) {
                found.add(finding(link, "link-paused", "is paused, and copies nothing"));
            } else if (link.stoppedPartitions() > 0) {
                found.add(finding(link, "link-stopped", "has stopped copying some partitions"));
            } else if (!link.problems().isEmpty()) {
                found.add(finding(
                        link,
                        "link-problem",
                        "has a problem: " + link.problems().get(0)));
            } else if (link.topics().values().stream().anyMatch(lag -> lag.ms() > BEHIND_MS_MAX)) {
                found.add(finding(link, "link-behind", "is more than a minute behind its source"));
            }
        }
        misses.forgetUnused();
        return found.stream();
    }

    private static Finding finding(LinkSample link, String kind, String what) {
        return Finding.ofFeature(
                Severity.DEGRADED, kind, "link '" + link.link() + "' " + what, "lograft link status " + link.link());
    }
}
