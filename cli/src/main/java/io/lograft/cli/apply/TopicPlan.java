package io.lograft.cli.apply;

import io.lograft.base.text.Quantity;
import io.lograft.base.text.Values;
import io.lograft.client.ConfigTarget;
import io.lograft.client.NewTopic;
import io.lograft.client.TopicDescription;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The part of a {@link Plan} about topics. */
record TopicPlan(Plan plan, ClusterFile wanted, ClusterContents cluster, boolean prune) {
    private static final String KIND = "topic";

    void createAndUpdate() {
        wanted.topics().forEach((name, entry) -> {
            TopicDescription topic = cluster.topics().get(name);
            if (topic == null) {
                create(name, entry);
            } else {
                configure(topic, entry);
                resize(topic, entry);
            }
        });
    }

    private void create(String name, ClusterFile.TopicEntry entry) {
        Map<String, String> config = new TreeMap<>();
        List<String> details = new ArrayList<>();
        if (entry.partitions() != NewTopic.DEFAULT) {
            details.add("partitions " + entry.partitions());
        }
        if (entry.replicationFactor() != NewTopic.DEFAULT) {
            details.add("replicationFactor " + entry.replicationFactor());
        }
        entry.config().forEach((key, setting) -> {
            config.put(key, setting.value());
            details.add(key + " " + setting.value());
        });
        NewTopic topic = new NewTopic(name, entry.partitions(), entry.replicationFactor(), config);
        plan.checks().add(new Plan.Check(entry.where(), entry.config(), admin -> admin.validateTopic(topic)));
        plan.step(
                List.of(new Change(Change.Action.create, KIND, name, String.join(", ", details))),
                admin -> admin.createTopic(topic));
    }

    /** One call, because a new cleanup policy with the old retention could delete records. */
    private void configure(TopicDescription topic, ClusterFile.TopicEntry entry) {
        ConfigTarget target = ConfigTarget.topic(topic.name());
        Map<String, String> set = new TreeMap<>();
        List<String> remove = new ArrayList<>();
        List<Change> changes = new ArrayList<>();
        entry.config().forEach((key, setting) -> {
            String current = topic.configs().get(key);
            if (current == null || !isSame(key, setting.value(), current)) {
                set.put(key, setting.value());
                changes.add(update(
                        topic,
                        key + " " + Objects.requireNonNullElse(current, "(default)") + " -> " + setting.value()));
                plan.check(
                        setting.where(),
                        admin -> admin.validateConfig(target, Map.of(key, setting.value()), List.of()));
            }
        });
        new TreeMap<>(topic.configs()).forEach((key, current) -> {
            if (entry.config().containsKey(key) || isThrottle(key)) {
                return;
            }
            (prune ? changes : plan.unlisted()).add(update(topic, key + " " + current + " -> (default)"));
            if (prune) {
                remove.add(key);
            }
        });
        if (!remove.isEmpty()) {
            plan.check(entry.where(), admin -> admin.validateConfig(target, Map.of(), remove));
        }
        plan.step(changes, admin -> admin.alterConfig(target, set, remove));
    }

    /** The cluster stores 7d as 604800000, and GZIP as gzip. */
    private static boolean isSame(String key, String wanted, String stored) {
        OptionalLong number = Quantity.ofSetting(key).tryParse(wanted);
        return Values.strip(wanted).replace(", ", ",").equalsIgnoreCase(stored.replace(", ", ","))
                || (number.isPresent() && Long.toString(number.getAsLong()).equals(stored));
    }

    /** A reassignment sets and removes these. */
    static boolean isThrottle(String key) {
        return key.endsWith(".replication.throttled.replicas");
    }

    private void resize(TopicDescription topic, ClusterFile.TopicEntry entry) {
        int partitions = topic.partitions().size();
        Set<Integer> factors = replicationFactors(topic);
        if (entry.replicationFactor() != NewTopic.DEFAULT && !factors.equals(Set.of(entry.replicationFactor()))) {
            plan.refuse(
                    entry.where(),
                    "topic " + topic.name() + " has replication factor "
                            + factors.stream().map(String::valueOf).collect(Collectors.joining(" and ")) + ", not "
                            + entry.replicationFactor()
                            + "; change it with `lograft topic reassign`, or correct the file");
        }
        if (entry.partitions() == NewTopic.DEFAULT || entry.partitions() == partitions) {
            return;
        }
        if (entry.partitions() < partitions) {
            plan.refuse(
                    entry.where(),
                    "topic " + topic.name() + " has " + partitions + " partitions, which cannot be reduced to "
                            + entry.partitions() + "; correct the file");
            return;
        }
        plan.check(entry.where(), admin -> admin.validatePartitions(topic.name(), entry.partitions()));
        plan.step(
                List.of(update(
                        topic,
                        "partitions " + partitions + " -> " + entry.partitions()
                                + " (keys may move to other partitions)")),
                admin -> admin.addPartitions(topic.name(), entry.partitions()));
    }

    /** Those of the partitions, once their reassignments have completed. */
    static Set<Integer> replicationFactors(TopicDescription topic) {
        return topic.partitions().stream()
                .map(partition -> partition.replicas().size()
                        - partition.removingReplicas().size())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Change update(TopicDescription topic, String detail) {
        return new Change(Change.Action.update, KIND, topic.name(), detail);
    }

    void delete() {
        for (String name : cluster.topics().keySet()) {
            boolean kept = wanted.topics().containsKey(name)
                    || cluster.isOwnTopic(name)
                    || wanted.keepTopics().stream().anyMatch(pattern -> pattern.test(name));
            if (!kept && prune) {
                plan.check(Plan.PRUNE, admin -> admin.validateTopicDeletion(name));
            }
            if (!kept) {
                plan.deletion(
                        prune,
                        List.of(new Change(Change.Action.delete, KIND, name, "with all its records")),
                        admin -> admin.deleteTopic(name));
            }
        }
    }
}
