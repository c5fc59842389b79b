package io.lograft.cli.apply;

import io.lograft.base.text.Quantity;
import io.lograft.base.text.Values;
import io.lograft.client.ConfigTarget;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeMap;

/** The part of a {@link Plan} about the settings of one topic, or of the cluster. */
record ConfigPlan(Plan plan, ConfigTarget target, String kind, String name, boolean prune) {
    /** One call, because a new cleanup policy with the old retention could delete records. */
    void add(String where, Map<String, ClusterFile.Setting> wanted, Map<String, String> stored) {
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
        plan.step(changes, admin -> admin.alterConfig(target, set, remove));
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
