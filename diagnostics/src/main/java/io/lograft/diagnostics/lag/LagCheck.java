package io.lograft.diagnostics.lag;

import io.lograft.base.Clock;
import io.lograft.base.TopicPartition;
import io.lograft.client.Admin;
import io.lograft.client.BrokerStorage;
import io.lograft.client.ConfigTarget;
import io.lograft.client.GroupDescription;
import io.lograft.client.GroupType;
import io.lograft.client.ProducerDescription;
import io.lograft.client.TopicDescription;
import io.lograft.client.core.Failures;
import io.lograft.diagnostics.lag.ReadQuotas.LeaderLog;
import io.lograft.proto.v1.Quota;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;

/** Observes a group for a while, and diagnoses its lag. For one use. */
public final class LagCheck {
    /** More than two of the default commit intervals. */
    public static final long WINDOW_DEFAULT_SECONDS = 12;

    private static final Duration EXTRA_LIMIT = Duration.ofSeconds(3);

    private final Admin admin;
    private final Clock clock;
    private final Map<String, String> unchecked = new ConcurrentSkipListMap<>();

    public LagCheck(Admin admin, Clock clock) {
        this.admin = admin;
        this.clock = clock;
    }

    /** {@code afterWindow} runs a task once the observation is over. A group without members is not observed. */
    public CompletableFuture<Diagnosis> run(String group, Executor afterWindow) {
        return sample(group).thenCompose(before -> {
            if (before.group().type() == GroupType.SHARE) {
                return queue(group, afterWindow);
            }
            if (before.group().members().isEmpty()) {
                return CompletableFuture.completedFuture(LagCauses.of(before, before, ReadQuotas.NONE, List.of()));
            }
            return CompletableFuture.completedFuture(group)
                    .thenComposeAsync(this::sample, afterWindow)
                    .thenCompose(after -> optional("quota", quotas(after), ReadQuotas.NONE)
                            .thenApply(quotas -> LagCauses.of(before, after, quotas, List.copyOf(unchecked.values()))));
        });
    }

    private CompletableFuture<Diagnosis> queue(String name, Executor afterWindow) {
        return queueSample(name).thenCompose(before -> {
            long beganMs = clock.monotonicMs();
            return before.queue().group().members().isEmpty()
                    ? CompletableFuture.completedFuture(QueueCauses.between(before, before, 0, List.of()))
                    : CompletableFuture.completedFuture(name)
                            .thenComposeAsync(this::queueSample, afterWindow)
                            .thenApply(after -> QueueCauses.between(
                                    before,
                                    after,
                                    Math.round((double) (clock.monotonicMs() - beganMs) / 1e3),
                                    List.copyOf(unchecked.values())));
        });
    }

    private CompletableFuture<QueueSample> queueSample(String name) {
        return admin.queues()
                .describe(name)
                .thenCompose(queue -> readsCommitted(name)
                        .thenCompose(waits ->
                                waits ? transactionStarts(queue.group()) : CompletableFuture.completedFuture(Map.of()))
                        .thenApply(starts -> new QueueSample(queue, starts)));
    }

    private CompletableFuture<Boolean> readsCommitted(String queue) {
        return optional(
                        "open-transaction",
                        admin.within(EXTRA_LIMIT).describeConfig(ConfigTarget.group(queue)),
                        List.of())
                .thenApply(settings -> settings.stream()
                        .anyMatch(setting -> setting.name().equals("share.isolation.level")
                                && setting.value().equals("read_committed")));
    }

    private CompletableFuture<GroupSample> sample(String name) {
        return admin.describeGroup(name).thenCompose(group -> {
            long atMs = clock.monotonicMs();
            return new GroupPositions(admin)
                    .of(group)
                    .thenCombine(
                            transactionStarts(group),
                            (positions, starts) -> new GroupSample(atMs, group, positions, starts));
        });
    }

    private CompletableFuture<Map<TopicPartition, Long>> transactionStarts(GroupDescription group) {
        if (group.members().isEmpty()) {
            return CompletableFuture.completedFuture(Map.of());
        }
        return optional("open-transaction", admin.within(EXTRA_LIMIT).describeOldestTransactions(), List.of())
                .thenApply(open -> open.stream()
                        .collect(Collectors.toMap(
                                ProducerDescription::partition,
                                ProducerDescription::transactionStartOffset,
                                Math::min)));
    }

    private CompletableFuture<ReadQuotas> quotas(GroupSample sample) {
        return admin.within(EXTRA_LIMIT).security().listQuotas().thenCompose(all -> {
            List<Quota> quotas = all.stream()
                    .filter(quota -> quota.containsLimits(ReadQuotas.KEY))
                    .toList();
            if (quotas.isEmpty()) {
                return CompletableFuture.completedFuture(ReadQuotas.NONE);
            }
            return new GroupPositions(admin)
                    .topicsOf(sample.partitions().stream()
                            .map(GroupPartition::partition)
                            .toList())
                    .thenCompose(this::leaderLogs)
                    .thenApply(logs -> new ReadQuotas(quotas, logs));
        });
    }

    private CompletableFuture<Map<TopicPartition, LeaderLog>> leaderLogs(List<TopicDescription> topics) {
        Map<TopicPartition, Integer> leaders = new HashMap<>();
        topics.forEach(topic -> topic.partitions()
                .forEach(partition ->
                        leaders.put(new TopicPartition(topic.name(), partition.partition()), partition.leader())));
        Map<TopicPartition, LeaderLog> logs = new ConcurrentHashMap<>();
        CompletableFuture<?>[] asked = leaders.values().stream()
                .filter(leader -> leader >= 0)
                .distinct()
                .map(broker -> admin.within(EXTRA_LIMIT).describeStorage(broker).thenAccept(storage -> {
                    for (BrokerStorage.Replica replica : storage.replicas()) {
                        if (broker.equals(leaders.get(replica.partition()))) {
                            logs.put(replica.partition(), new LeaderLog(broker, replica.bytes()));
                        }
                    }
                }))
                .toArray(CompletableFuture<?>[]::new);
        return CompletableFuture.allOf(asked).thenApply(all -> logs);
    }

    /** The caller may lack the right to see these facts, which must not keep it from the other causes. */
    private <T> CompletableFuture<T> optional(String cause, CompletableFuture<T> facts, T without) {
        return facts.exceptionally(failure -> {
            unchecked.put(cause, cause + ": " + Failures.of(failure).getMessage());
            return without;
        });
    }
}
