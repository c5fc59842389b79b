package io.lograft.server.health;

import io.lograft.base.EventLoop;
import io.lograft.diagnostics.health.Finding;
import io.lograft.features.api.monitoring.HealthCheck;
import io.lograft.proto.v1.DescribeProblemsResponse;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

/** Asks the parts of a broker for their problems. Sources run on its loop. */
public final class NodeProblems {
    private static final long LOOK_INTERVAL_MS = 10_000;
    private static final int PER_KIND_MAX = 5;

    private final int broker;
    private final EventLoop loop;
    private final List<HealthCheck> sources = new CopyOnWriteArrayList<>();

    public NodeProblems(int broker, EventLoop loop) {
        this.broker = broker;
        this.loop = loop;
    }

    public void add(HealthCheck source) {
        sources.add(source);
    }

    /** For a source that remembers what it has seen, and so must also look while nobody asks. */
    public void watch(HealthCheck source) {
        add(source);
        loop.execute(() -> keepLooking(source));
    }

    private void keepLooking(HealthCheck source) {
        source.look().forEach(ignored -> {});
        loop.schedule(LOOK_INTERVAL_MS, () -> keepLooking(source));
    }

    /** On the loop. Beyond a few findings of a kind, one more says how many are left out. */
    public DescribeProblemsResponse describe() {
        Map<String, List<Finding>> byKind = sources.stream()
                .flatMap(HealthCheck::look)
                .collect(Collectors.groupingBy(Finding::kind, LinkedHashMap::new, Collectors.toList()));
        List<Finding> shown = new ArrayList<>();
        for (List<Finding> all : byKind.values()) {
            shown.addAll(all.subList(0, Math.min(PER_KIND_MAX, all.size())));
            if (all.size() > PER_KIND_MAX) {
                Finding next = all.get(PER_KIND_MAX);
                shown.add(new Finding(
                        next.severity(),
                        next.kind(),
                        "broker " + broker + " has " + (all.size() - PER_KIND_MAX) + " more of this kind, such as: "
                                + next.what(),
                        next.next(),
                        next.blocksRestart()));
            }
        }
        return DescribeProblemsResponse.newBuilder()
                .addAllProblems(shown.stream().map(Finding::toProblem).toList())
                .build();
    }
}
