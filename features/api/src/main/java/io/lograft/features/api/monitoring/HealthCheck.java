package io.lograft.features.api.monitoring;

import io.lograft.diagnostics.health.Finding;
import java.util.stream.Stream;

/** Finds the problems of one part of a broker. It runs on the monitoring loop, and must not block. */
public interface HealthCheck {
    Stream<Finding> look();
}
