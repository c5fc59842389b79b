package io.lograft.cli.apply;

import io.lograft.client.ConfigTarget;
import io.lograft.client.NewTopic;
import io.lograft.client.TopicDescription;
import io.lograft.proto.LocalSettings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The part of a {@link Plan} about topics. */
record TopicPlan(Plan plan, ClusterFile wanted, ClusterContents cluster, Pruning pruning) {
    private static final String KIND = "topic";

    /** For the topics whose own retention changes after the cluster's defaults. Returns the keys that each holds until then. */
    Map<String, Set<String>> holdDeletion() {
        Map<String, Set<String>> held = new HashMap<>();
        wanted.topics().forEach((name, entry) -> {
            TopicDescription topic = cluster.topics().get(name);
            if (topic != null
                    && topic.link().isEmpty()
                    && settings(topic).changesDeletion(entry.config(), topic.configs())) {
                held.put(name, settings(topic).holdDeletion(topic.configs()));
            }
        });
        return held;
    }

    private ConfigPlan settings(TopicDescription topic) {
        return new ConfigPlan(plan, ConfigTarget.topic(topic.name()), KIND, topic.name(), pruning.enabled());
    }

    void createAndUpdate(Map<String, Set<String>> held) {
        wanted.topics().forEach((name, entry) -> {
            TopicDescription topic = cluster.topics().get(name);
            if (topic == null) {
                create(name, entry);
            } else {
                configure(topic, entry, held.getOrDefault(name, Set.of()));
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

    private void configure(TopicDescription topic, ClusterFile.TopicEntry entry, Set<String> held) {
        Map<String, String> stored = new TreeMap<>(topic.configs());
        if (!topic.link().isEmpty()) {
            stored.keySet()
                    .removeIf(key -> !LocalSettings.has(key) && !entry.config().containsKey(key));
            entry.config().forEach((key, setting) -> {
                if (!LocalSettings.has(key) && !ConfigPlan.isSame(key, setting.value(), stored.getOrDefault(key, ""))) {
                    refuseMirror(setting.where(), topic, key + " " + stored.getOrDefault(key, "(default)"));
                }
            });
        }
        settings(topic).add(entry.where(), entry.config(), stored, held);
    }

    private void refuseMirror(String where, TopicDescription topic, String what) {
        plan.refuse(
                where,
                "topic " + topic.name() + " has " + what + " from the source of link " + topic.link()
                        + "; change it there, or correct the file");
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
        if (!topic.link().isEmpty()) {
            refuseMirror(entry.where(), topic, partitions + " partitions");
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
        List<String> spared = new ArrayList<>();
        cluster.topics().forEach((name, topic) -> {
            boolean kept = wanted.topics().containsKey(name)
                    || cluster.isOwnTopic(name)
                    || wanted.keepTopics().stream().anyMatch(pattern -> pattern.test(name));
            boolean named = pruning.mirrors().contains(name);
            if (kept && named) {
                plan.refuse(
                        Pruning.MIRRORS, "the files keep topic " + name + "; remove it from them, or from the option");
            } else if (!kept && !named && !topic.link().isEmpty()) {
                spared.add(name);
            } else if (!kept) {
                delete(name);
            }
        });
        if (pruning.enabled() && !spared.isEmpty()) {
            plan.notes()
                    .add("kept the mirror topics, which may be the only copy: " + String.join(", ", spared)
                            + "; to delete one, name it with " + Pruning.MIRRORS);
        }
    }

    private void delete(String name) {
        if (pruning.enabled()) {
            plan.check(Plan.PRUNE, admin -> admin.validateTopicDeletion(name));
        }
        plan.deletion(
                pruning.enabled(),
                List.of(new Change(Change.Action.delete, KIND, name, "with all its records")),
                admin -> admin.deleteTopic(name));
    }
}
