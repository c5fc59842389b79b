package io.lograft.connect.migrate;

import io.lograft.security.SecretMask;
import io.lograft.service.command.CommandFailure;
import io.lograft.service.command.Terminal;
import io.lograft.service.connect.ConnectClient;
import io.lograft.service.connect.ConnectorStatus;
import io.lograft.service.connect.Migration;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.commons.lang3.exception.ExceptionUtils;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RetriableException;
import org.jspecify.annotations.Nullable;

/** Decides when the switch is safe: Kafka is idle, every committed record is on Lograft, and settings and offsets are transferred. */
public final class KafkaMigration implements Migration {
    private final Options options;
    private final ConnectClient worker;
    private final Cluster source;
    private final Cluster target;
    private final TargetTopics copies;
    private @Nullable Mirror mirror;
    private @Nullable SourceState previous;
    private Map<String, Long> lastLag = Map.of();
    private long unchangedSinceNs;
    private boolean hasEarlierRun;
    private final Set<String> checked = new HashSet<>();

    /** Topics whose final settings this run has applied. Those of an earlier run may be in production, and are never relaxed. */
    private final Set<String> finished = new HashSet<>();

    private KafkaMigration(Options options, ConnectClient worker) {
        this.options = options;
        this.worker = worker;
        source = Cluster.open("Kafka", options.source());
        Map<String, String> client = new TreeMap<>(options.targetSecurity());
        client.put("bootstrap.servers", options.target());
        target = Cluster.open("Lograft", client);
        copies = new TargetTopics(source, target, options.settings(), options.scan());
    }

    public static Migration open(Options options, ConnectClient worker) throws IOException {
        try {
            return new KafkaMigration(options, worker);
        } catch (KafkaException invalid) {
            throw failure(options, invalid);
        }
    }

    @Override
    public Progress step() throws IOException, CommandFailure, InterruptedException {
        if (mirror == null) {
            mirror = findMirror();
        }
        try {
            return advance(mirror);
        } catch (KafkaException | IOException failed) {
            if (ExceptionUtils.indexOfType(failed, RetriableException.class) >= 0) {
                return new Progress(mirror.name(), lastLag, Set.of(), List.of("retrying: " + failed.getMessage()));
            }
            if (failed instanceof KafkaException refused) {
                throw failure(options, refused);
            }
            throw failed;
        }
    }

    private static IOException failure(Options options, KafkaException cause) {
        return new IOException(
                new SecretMask(options.source(), Set.of()).apply(ExceptionUtils.getRootCauseMessage(cause))
                        + "; check --from, --from-config and both clusters, then run the command again",
                cause);
    }

    private Mirror findMirror() throws IOException, CommandFailure, InterruptedException {
        String workerCluster = worker.call("GET", "/").get("kafka_cluster_id").asText();
        if (!workerCluster.equals(target.id())) {
            throw new IOException("the worker at " + worker + " does not belong to " + target.name()
                    + "; check --url and --bootstrap-server");
        }
        hasEarlierRun = Mirror.isAnyOn(worker);
        String sourceId = source.id();
        SourceRights rights = new SourceRights(source);
        rights.requireCompleteLists(options.topics(), options.groups());
        rights.requireRead(topics().keySet());
        if (sourceId.equals(workerCluster)) {
            throw new IOException("--from names the target cluster itself; give Kafka's bootstrap servers");
        }
        return Mirror.of(worker, sourceId);
    }

    private Progress advance(Mirror connector) throws IOException, CommandFailure, InterruptedException {
        Map<String, TopicDescription> topics = topics();
        Set<String> unchecked = new TreeSet<>(topics.keySet());
        unchecked.removeAll(checked);
        new SourceRights(source).requireRead(unchecked);
        connector.include(topics, copies, options);
        // Also those that an earlier run has added.
        copies.check(unchecked);
        checked.addAll(unchecked);
        SourceState state = SourceState.read(source, topics.values(), options.groups());
        List<String> waitingFor = new ArrayList<>(state.blockers());
        ConnectorStatus status = worker.status(connector.name());
        if (status.firstError().isPresent()) {
            // The final settings may have refused a late record.
            relaxAgain(topics.keySet());
            throw new IOException(
                    "copying failed: " + Terminal.printable(status.firstError().get())
                            + "; fix the cause, then run: lograft connect restart " + connector.name());
        }
        if (!status.isAll("RUNNING") || status.tasks().isEmpty()) {
            waitingFor.add("connector " + connector.name() + " is not running yet");
        }
        if (previous != null && !previous.ends().equals(state.ends())) {
            // Writes may have resumed after the final settings were applied.
            relaxAgain(topics.keySet());
        }
        boolean unchanged = state.equals(previous);
        if (!unchanged) {
            previous = state;
            unchangedSinceNs = System.nanoTime();
        }
        if (Duration.ofNanos(System.nanoTime() - unchangedSinceNs).compareTo(options.quietPeriod()) < 0) {
            waitingFor.add("waiting for " + options.quietPeriod().toSeconds()
                    + " s without writes on Kafka (stop its clients)");
        }
        lastLag = lag(state, connector.copied(), unchanged && state.blockers().isEmpty());
        if (lastLag.values().stream().anyMatch(behind -> behind > 0)) {
            waitingFor.add("records are being copied");
        }
        if (waitingFor.isEmpty()) {
            waitingFor.addAll(finish(connector, state, topics.keySet()));
        }
        return new Progress(connector.name(), lastLag, state.offsets().keySet(), waitingFor);
    }

    private void relaxAgain(Set<String> topics) throws IOException, InterruptedException {
        finished.retainAll(topics);
        copies.relax(finished);
        finished.clear();
    }

    @Override
    public Optional<String> unfinished() {
        Set<String> relaxed = copies.relaxed();
        if (relaxed.isEmpty() && !(hasEarlierRun && checked.isEmpty())) {
            return Optional.empty();
        }
        return Optional.of((relaxed.isEmpty() ? "the topics of an unfinished migration" : "the topics " + relaxed)
                + " keep the settings for copying on Lograft: compaction, the retention and tiering of compacted topics, and the"
                + " limits on timestamps and batch size are lifted; run this command until it is safe to switch, or set them"
                + " with `lograft topic config set`");
    }

    private List<String> finish(Mirror connector, SourceState state, Set<String> topics)
            throws IOException, InterruptedException {
        new SourceRights(source).requireCompleteLists(options.topics(), options.groups());
        List<String> blockers = new OffsetTranslation(source, target, state).commit(connector.offsetSyncs());
        if (!blockers.isEmpty()) {
            return blockers;
        }
        finished.addAll(copies.relaxed());
        copies.finish(topics);
        boolean unchanged = state.equals(SourceState.read(source, topics().values(), options.groups()));
        return unchanged ? List.of() : List.of("Kafka changed while the offsets were translated");
    }

    private Map<String, TopicDescription> topics() throws IOException, InterruptedException {
        Map<String, TopicDescription> topics = source.topics(options.topics().asMatchPredicate());
        if (topics.isEmpty()) {
            throw new IOException(
                    source.name() + " has no topic that matches '" + options.topics() + "'; check --from and --topics");
        }
        return topics;
    }

    /** When Kafka is idle, a rest without committed records counts as no lag: MirrorMaker's offset never passes it. */
    private Map<String, Long> lag(SourceState state, Map<TopicPartition, Long> copied, boolean idle)
            throws IOException, InterruptedException {
        Map<TopicPartition, Long> starts = source.reader().starts(state.ends().keySet());
        Map<String, Long> lag = new TreeMap<>();
        boolean probe = idle;
        // Read after the connector's offsets, so that only a truncated log can be shorter than what was copied.
        Map<TopicPartition, Long> ends = source.ends(state.ends().keySet());
        for (Map.Entry<TopicPartition, Long> end : state.ends().entrySet()) {
            TopicPartition partition = end.getKey();
            long from = Math.max(starts.getOrDefault(partition, 0L), copied.getOrDefault(partition, 0L));
            if (from > ends.getOrDefault(partition, 0L)) {
                throw new IOException(partition + " was truncated on Kafka below the copied offset " + from
                        + "; start over: delete the connector and the copied topics");
            }
            probe = probe && source.reader().count(partition, from, end.getValue(), 1) == 0;
            lag.merge(partition.topic(), probe ? 0 : Math.max(0, end.getValue() - from), Long::sum);
        }
        return lag;
    }

    @Override
    public void close() {
        source.close();
        target.close();
    }
}
