package io.lograft.server.health;

import io.lograft.base.text.Values;
import io.lograft.diagnostics.health.Finding;
import io.lograft.diagnostics.health.Severity;
import io.lograft.features.api.monitoring.HealthCheck;
import io.lograft.server.lag.GroupFigures;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The groups of this coordinator that lose records. */
public final class GroupProblems implements HealthCheck {

    private final int broker;
    private final Supplier<GroupFigures> measurements;

    public GroupProblems(int broker, Supplier<GroupFigures> measurements) {
        this.broker = broker;
        this.measurements = measurements;
    }

    @Override
    public Stream<Finding> look() {
        GroupFigures now = measurements.get();
        List<Finding> found = new ArrayList<>();
        for (GroupFigures.Lag lag : now.lags()) {
            if (lag.deleted() > 0) {
                found.add(Finding.ofFeature(
                        // Abandoned offsets stay, and would otherwise degrade the cluster permanently.
                        lag.hasMember() ? Severity.DEGRADED : Severity.HINT,
                        "unread-records-deleted",
                        lag.deleted() + " offsets of topic '" + lag.topic() + "' were deleted before group "
                                + Values.shown(lag.group())
                                + " committed them; start its consumers, or if it no longer reads the topic, run `lograft group delete-offsets`",
                        "lograft group describe " + Finding.quoted(lag.group())));
            }
        }

        if (now.leftOut() > 0) {
            found.add(new Finding(
                    Severity.HINT,
                    "groups-unchecked",
                    "broker " + broker + " has not checked " + now.leftOut() + " of its groups and queues",
                    "raise group.lag.series.max, or delete unused groups"));
        }
        return found.stream();
    }
}
