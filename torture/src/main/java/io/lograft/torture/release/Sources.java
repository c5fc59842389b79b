package io.lograft.torture.release;

import java.util.Set;

/** Hashes of the product's sources. The module {@code connect} is on the class path of no node, client or other service. */
record Sources(String all, String withoutConnect) {
    private static final Set<String> SCENARIOS_WITH_CONNECT = Set.of("everything", "rolling-upgrade-services");

    /** The hash of what the step runs. */
    String of(Step step) {
        boolean runsConnect = step.section() == Section.LONG_TESTS
                || step.command().stream().anyMatch(SCENARIOS_WITH_CONNECT::contains);
        return runsConnect ? all : withoutConnect;
    }
}
