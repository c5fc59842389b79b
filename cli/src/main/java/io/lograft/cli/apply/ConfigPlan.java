package io.lograft.cli.apply;

import io.lograft.base.text.Quantity;
import io.lograft.base.text.Values;
import io.lograft.client.ConfigSetting;
import io.lograft.client.ConfigTarget;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The part of a {@link Plan} about the settings of one topic, or of the cluster. */
record ConfigPlan(Plan plan, ConfigTarget target, String kind, String name, boolean prune) {
    /** A topic's settings that decide which records are deleted. */
    private static final Set<String> DELETING =
            Set.of("cleanup.policy", "retention.ms", "retention.bytes", "delete.retention.ms", "min.compaction.lag.ms");

    /** Whether the plan changes one of those settings of a topic, or a default of the cluster for one. */
    boolean changesDeletion(Map<String, ClusterFile.Setting> wanted, Map<String, String> stored) {
        return Stream.concat(wanted.keySet().stream(), prune ? stored.keySet().stream() : Stream.empty())
                .filter(key ->
                        DELETING.contains(key) || key.startsWith("log.retention.") || key.startsWith("log.clean"))
                .anyMatch(key -> !wanted.containsKey(key)
                        || !stored.containsKey(key)
                        || !isSame(key, wanted.get(key).value(), stored.get(key)));
    }

    /**
     * Gives a topic its present values of those settings as its own, so that it never has a mix of the old ones and new defaults.
     * Returns their keys.
     */
    Set<String> holdDeletion(Map<String, String> stored) {
        Set<String> held = new TreeSet<>(DELETING);
        held.removeAll(stored.keySet());
        plan.step(
                held.isEmpty() ? List.of() : List.of(update("keeps its retention while the cluster's defaults change")),
                admin -> admin.describeConfig(target)
                        .thenCompose(settings -> admin.alterConfig(
                                target,
                                settings.stream()
                                        .filter(setting -> held.contains(setting.name()))
                                        .collect(Collectors.toMap(ConfigSetting::name, ConfigSetting::value)),
                                List.of())));
        return held;
    }

    /** One call, because a new cleanup policy with the old retention could delete records. It also ends what {@link #holdDeletion} set. */
    void add(String where, Map<String, ClusterFile.Setting> wanted, Map<String, String> stored, Set<String> held) {
        Map<String, String> set = new TreeMap<>();
        List<String> remove = new ArrayList<>();
        List<Change> changes = new ArrayList<>();
        wanted.forEach((key, setting) -> {
            String current = stored.get(key);
            if (current == null || !isSame(key, setting.value(), current)) {
                set.put(key, setting.value());
                changes.add(update(
                        key + " " + Objects.requireNonNullElse(current, "(default)") + " -> " + setting.value()));
                plan.check(
                        setting.where(),
                        admin -> admin.validateConfig(target, Map.of(key, setting.value()), List.of()));
            }
        });
        new TreeMap<>(stored).forEach((key, current) -> {
            if (wanted.containsKey(key) || isThrottle(key)) {
                return;
            }
            (prune ? changes : plan.unlisted()).add(update(key + " " + current + " -> (default)"));
            if (prune) {
                remove.add(key);
            }
        });
        if (!remove.isEmpty()) {
            plan.check(where, admin -> admin.validateConfig(target, Map.of(), remove));
        }
        List<String> removeAll = Stream.concat(remove.stream(), held.stream().filter(key -> !wanted.containsKey(key)))
                .toList();
        plan.step(changes, admin -> admin.alterConfig(target, set, removeAll));
    }

    private Change update(String detail) {
        return new Change(Change.Action.update, kind, name, detail);
    }

    /** The cluster stores 7d as 604800000, and GZIP as gzip. */
    static boolean isSame(String key, String wanted, String stored) {
        OptionalLong number = Quantity.ofSetting(key).tryParse(wanted);
        return Values.strip(wanted).replace(", ", ",").equalsIgnoreCase(stored.replace(", ", ","))
                || (number.isPresent() && Long.toString(number.getAsLong()).equals(stored));
    }

    /** A reassignment sets and removes these. */
    static boolean isThrottle(String key) {
        return key.contains(".replication.throttled.");
    }
}
