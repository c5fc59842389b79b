package io.lograft.torture.scenario.harness;

import io.lograft.base.Clock;
import java.nio.file.Path;
import java.util.function.Consumer;

/**
 * Where a scenario is performed.
 *
 * @param broker whose nodes are broken
 * @param directory its own, empty at first
 * @param progress told, a line at a time, what happens
 */
public record Stage(
        Settings settings, BrokerUnderTest broker, Path directory, Clock clock, Consumer<String> progress) {}
