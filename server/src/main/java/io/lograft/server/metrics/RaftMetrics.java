package io.lograft.server.metrics;

import io.lograft.features.api.monitoring.Readings;
import io.lograft.metadata.ratis.RaftIndexes;
import io.lograft.metadata.ratis.RaftMeter;
import io.lograft.metadata.ratis.RatisMetadataLog;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** This voter's part in the quorum: what our log says of itself, and the best of what Ratis measures. Thread-safe. */
public final class RaftMetrics {
    /** Followers are Raft members, named after their node and generation. */
    private static final Pattern MATCH_INDEX = Pattern.compile("follower_(\\d+)-\\d+_match_index");

    private static final Pattern APPEND_LATENCY = Pattern.compile("(\\d+)-\\d+_latency");

    private final Supplier<RatisMetadataLog> log;
    private volatile List<RaftMeter> meters = List.of();

    /** @param log null before its start */
    public RaftMetrics(Supplier<RatisMetadataLog> log) {
        this.log = log;
    }

    /** Binds all of them. */
    public void bindTo(NodeMetrics metrics) {
        metrics.gatherFirst(done -> {
            RatisMetadataLog started = log.get();
            meters = started == null ? List.of() : started.meters();
            done.run();
        });
        ofLog(metrics, Metric.RAFT_TERM, started -> started.leadership().term());
        ofLog(metrics, Metric.RAFT_LEADER, started -> started.leadership().leaderId());
        ofLog(metrics, Metric.RAFT_LAST_INDEX, started -> started.indexes().last());
        ofLog(metrics, Metric.RAFT_COMMITTED_INDEX, started -> started.indexes().committed());
        ofLog(metrics, Metric.RAFT_APPLIED_INDEX, started -> started.indexes().applied());
        ofLog(metrics, Metric.RAFT_SNAPSHOT_INDEX, started -> started.indexes().snapshot());
        metrics.bindAll(Metric.RAFT_FOLLOWER_LAG, this::readFollowerLags);
        metrics.bindAll(Metric.RAFT_FOLLOWER_SILENCE, this::readSilences);
        metrics.bindAll(Metric.RAFT_APPEND, this::readAppendLatencies);
        metrics.bindAll(Metric.RAFT_SYNC, into -> readTimer(into, "log_worker", "syncTime"));
        metrics.bindAll(Metric.RAFT_SNAPSHOTS, into -> readTimer(into, "state_machine", "takeSnapshot"));
        metrics.bind(Metric.RAFT_ELECTIONS, () -> sum("leader_election", "electionCount"));
        metrics.bind(Metric.RAFT_INSTALLS, () -> sum("server", "numInstallSnapshot"));
        metrics.bind(
                Metric.RAFT_LOG_SIZE,
                () -> sum("log_worker", "closedSegmentsSizeInBytes") + sum("log_worker", "openSegmentSizeInBytes"));
    }

    private void ofLog(NodeMetrics metrics, Metric metric, ToLongFunction<RatisMetadataLog> figure) {
        metrics.bind(metric, () -> log.get() == null ? -1 : figure.applyAsLong(log.get()));
    }

    private void readFollowerLags(Readings into) {
        RatisMetadataLog started = log.get();
        RaftIndexes indexes = started == null ? RaftIndexes.NONE : started.indexes();
        for (RaftMeter meter : meters) {
            Matcher follower = MATCH_INDEX.matcher(meter.name());
            if (follower.matches()) {
                into.value(Math.max(0, indexes.last() - meter.value()), follower.group(1));
            }
        }
    }

    private void readSilences(Readings into) {
        RatisMetadataLog started = log.get();
        if (started != null) {
            // The leader itself has 0, and so has every voter where another one leads.
            started.status().voters().stream()
                    .filter(voter -> voter.silentMs() > 0)
                    .forEach(voter -> into.value((double) voter.silentMs() / 1_000, Integer.toString(voter.nodeId())));
        }
    }

    private void readAppendLatencies(Readings into) {
        for (RaftMeter meter : meters) {
            Matcher follower = APPEND_LATENCY.matcher(meter.name());
            if (follower.matches()) {
                into.total(meter.count(), meter.value(), follower.group(1));
            }
        }
    }

    private void readTimer(Readings into, String component, String name) {
        for (RaftMeter meter : meters) {
            if (meter.component().equals(component) && meter.name().equals(name)) {
                into.total(meter.count(), meter.value());
            }
        }
    }

    private long sum(String component, String name) {
        return (long) meters.stream()
                .filter(meter ->
                        meter.component().equals(component) && meter.name().equals(name))
                .mapToDouble(RaftMeter::value)
                .sum();
    }
}
