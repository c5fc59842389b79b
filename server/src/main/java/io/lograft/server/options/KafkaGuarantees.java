package io.lograft.server.options;

import com.google.common.primitives.Longs;
import io.lograft.base.text.Values;
import io.lograft.metadata.op.Limits;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Kafka's broker settings that change retention, durability or what clients may do, and that are not options. A node
 * accepts one only if its value says what the node does anyway.
 */
@NullMarked
final class KafkaGuarantees {
    private static final long SECOND_MS = 1_000;
    private static final long HOUR_MS = 3_600_000;

    /** {@code holds} takes the value in lower case. {@code reason} says what Lograft does, and what the user can do. */
    private record Rule(List<String> keys, BiPredicate<String, NodeOptions> holds, String reason) {}

    private static final List<Rule> RULES = List.of(
            only(
                    "true",
                    "Lograft always compacts topics with cleanup.policy=compact; remove the key, and set"
                            + " min.compaction.lag.ms on the topics that must keep their history",
                    "log.cleaner.enable"),
            between(
                    1,
                    Integer.MAX_VALUE,
                    "Lograft always compacts topics with cleanup.policy=compact; remove the key",
                    "log.cleaner.threads"),
            between(
                    SECOND_MS,
                    Long.MAX_VALUE,
                    "Lograft has no flush scheduler; use log.flush.interval.ms",
                    "log.flush.scheduler.interval.ms"),
            between(
                    1,
                    HOUR_MS,
                    "Lograft does not postpone deletion; remove the key, and raise log.retention.ms or"
                            + " offsets.retention.ms to keep data for longer",
                    "log.retention.check.interval.ms",
                    "offsets.retention.check.interval.ms"),
            only(
                    Long.toString(Long.MAX_VALUE),
                    "use log.message.timestamp.before.max.ms and log.message.timestamp.after.max.ms",
                    "log.message.timestamp.difference.max.ms"),
            only(
                    "-1",
                    "a commit always waits for all in-sync replicas; remove the key",
                    "offsets.commit.required.acks"),
            only(
                    "true",
                    "it is always enabled in Lograft; remove the key",
                    "controlled.shutdown.enable",
                    "eligible.leader.replicas.enable",
                    "transaction.partition.verification.enable"),
            only(
                    "false",
                    "Lograft does not have this feature; remove the key",
                    "transaction.two.phase.commit.enable",
                    "zookeeper.metadata.migration.enable"),
            only(
                    "0",
                    "a connection ends when its token expires or its password changes; remove the key",
                    "connections.max.reauth.ms"),
            only("", "Lograft cordons whole brokers; use the broker setting cordoned", "cordoned.log.dirs"),
            only(
                    "",
                    "Lograft loads no plugins; remove the key",
                    "alter.config.policy.class.name",
                    "create.topic.policy.class.name",
                    "client.quota.callback.class",
                    "config.providers",
                    "group.share.persister.class.name"),
            new Rule(
                    List.of("remote.log.storage.system.enable"),
                    (value, options) -> value.equals(Boolean.toString(NodeOptions.TABLE
                            .find("remote.storage.url")
                            .flatMap(options::find)
                            .isPresent())),
                    "tiered storage is available exactly if remote.storage.url is set; remove the key, and use that option"),
            new Rule(
                    List.of(
                            "offsets.topic.replication.factor",
                            "transaction.state.log.replication.factor",
                            "share.coordinator.state.topic.replication.factor"),
                    (value, options) -> value.equals(Integer.toString(replicas(options))),
                    "internal topics get 3 replicas, or one on each broker of a smaller cluster; remove the key, and for"
                            + " another number run `lograft config set --cluster offsets.topic.replication.factor=N`"
                            + " before clients connect"),
            new Rule(
                    List.of("transaction.state.log.min.isr", "share.coordinator.state.topic.min.isr"),
                    (value, options) -> value.equals(
                            Integer.toString(Math.min(replicas(options), ClusterOptions.minInsyncReplicas(options)))),
                    "internal topics use min.insync.replicas, capped at their replication factor; remove the key, and use that option"));

    static final Set<String> KEYS =
            RULES.stream().flatMap(rule -> rule.keys().stream()).collect(Collectors.toUnmodifiableSet());

    private KafkaGuarantees() {}

    private static Rule only(String accepted, String reason, String... keys) {
        return new Rule(List.of(keys), (value, options) -> value.equals(accepted), reason);
    }

    private static Rule between(long min, long max, String reason, String... keys) {
        return new Rule(
                List.of(keys),
                (value, options) ->
                        Stream.ofNullable(Longs.tryParse(value)).anyMatch(number -> number >= min && number <= max),
                reason);
    }

    /** The replication factor of internal topics. The voters are all that a node's options say about the cluster's size. */
    private static int replicas(NodeOptions options) {
        return Math.min(Limits.AUTOMATIC_FACTOR_MAX, options.voters().ids().size());
    }

    static void check(NodeOptions options, List<String> problems) {
        Map<String, OptionSource> written = options.kafkaNames().written();
        for (Rule rule : RULES) {
            for (String key : rule.keys()) {
                OptionSource source = written.get(key);
                if (source != null && !rule.holds().test(Values.keyword(source.text()), options)) {
                    problems.add(source.where() + ": " + key + "=" + source.text() + " cannot be honoured: "
                            + rule.reason());
                }
            }
        }
    }
}
