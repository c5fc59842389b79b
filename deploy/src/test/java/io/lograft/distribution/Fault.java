package io.lograft.distribution;

import java.util.List;
import java.util.stream.Stream;

/**
 * A row of {@link FaultAlertsIT}. Its two scripts can use the functions of {@code deploy/src/test/faults/functions.sh}.
 *
 * @param verdict of {@code lograft cluster health}, or {@link #NO_ANSWER}
 * @param safe whether health allows a restart
 * @param kind of a finding of health; empty if only Prometheus can tell
 * @param alerts their names without "Lograft", separated by spaces
 */
record Fault(String name, String verdict, boolean safe, String kind, String alerts, String inject, String repair) {
    static final boolean SAFE = true;
    static final boolean UNSAFE = false;
    static final String NO_ANSWER = "no answer";

    /** A fault of something that health does not judge. */
    static Fault ofAlert(String name, String alerts, String inject, String repair) {
        return new Fault(name, "healthy", SAFE, "", alerts, inject, repair);
    }

    List<String> alertNames() {
        return Stream.of(alerts.split(" ")).map(alert -> "Lograft" + alert).toList();
    }

    @Override
    public String toString() {
        return name;
    }
}
