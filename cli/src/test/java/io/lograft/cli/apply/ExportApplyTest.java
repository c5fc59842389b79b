package io.lograft.cli.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.op.TopicSettings;
import io.lograft.proto.v1.DescribeLinksResponse;
import io.lograft.proto.v1.MirrorTopic;
import io.lograft.proto.v1.SchemaVersion;
import io.lograft.schema.Resolved;
import io.lograft.service.command.CommandFailure;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Random histories survive {@code export} and {@code apply}. {@code -Dapply.seed} and {@code -Dapply.runs} choose others. */
final class ExportApplyTest {
    private static final int FIRST_SEED = Integer.getInteger("apply.seed", 1);
    private static final int RUNS = Integer.getInteger("apply.runs", 10);

    @Test
    void anEmptyClusterAcceptsEveryExportAndHasTheSameState() throws CommandFailure {
        for (int seed = FIRST_SEED; seed < FIRST_SEED + RUNS; seed++) {
            String run = "-Dapply.seed=" + seed;
            Random random = new Random(seed);
            MemoryCluster original = new MemoryCluster();
            new RandomHistory(random, original.admin()).add(150);
            ClusterFile file = export(original);
            assertEquals(List.of(), steps(file, original, Pruning.ON, run), run);

            MemoryCluster rebuilt = new MemoryCluster();
            List<Plan.Step> steps = steps(file, rebuilt, Pruning.OFF, run);
            // The first attempt is interrupted.
            take(steps.subList(0, random.nextInt(steps.size())), rebuilt);
            take(steps(file, rebuilt, Pruning.OFF, run), rebuilt);
            assertEquals(state(original), state(rebuilt), run);
            assertEquals(original.versions(), rebuilt.versions(), run);
            assertEquals(List.of(), steps(file, rebuilt, Pruning.ON, run), run);
        }
    }

    @Test
    void anOlderExportRevertsTheClusterOrIsRefusedBeforeTheFirstChange() throws CommandFailure {
        int reverted = 0;
        for (int seed = FIRST_SEED; seed < FIRST_SEED + RUNS; seed++) {
            String run = "-Dapply.seed=" + seed;
            MemoryCluster cluster = new MemoryCluster();
            RandomHistory history = new RandomHistory(new Random(seed), cluster.admin());
            history.add(60);
            ClusterFile file = export(cluster);
            Set<String> state = state(cluster);
            Map<String, String> latest = latest(cluster);
            history.add(20);

            Plan plan = Planner.plan(file, cluster.admin(), Pruning.ON).plan();
            if (plan.problems().isEmpty()) {
                reverted++;
                take(plan.steps(), cluster);
                assertEquals(List.of(), steps(file, cluster, Pruning.ON, run), run);
                Map<String, String> latestAfter = latest(cluster);
                file.schemas().stream()
                        .filter(entry -> entry.schema() == null)
                        .forEach(onlySettings -> latestAfter.remove(onlySettings.subject()));
                // A version before its subject's last entry stays, and so does what it references.
                cluster.versions().stream()
                        .filter(version -> !version.getDeleted())
                        .flatMap(Versions::references)
                        .filter(reference -> !latest.containsKey(reference.subject()))
                        .forEach(reference -> latestAfter.remove(reference.subject()));
                assertEquals(latest, latestAfter, run);
                assertEquals(state, state(cluster), run);
            }
        }
        assertTrue(reverted >= RUNS / 2, reverted + " of " + RUNS + " exports were accepted");
    }

    @Test
    void noStepMixesATopicsOldRetentionWithNewDefaults() throws CommandFailure {
        MemoryCluster cluster = new MemoryCluster();
        String before = "settings: {log.cleanup.policy: compact}\ntopics: [{name: ledger}]";
        take(steps(PlanTest.file(before), cluster, Pruning.ON, ""), cluster);
        ClusterFile after =
                PlanTest.file("settings: {log.retention.ms: 1d}\ntopics: [{name: ledger, config: {retention.ms: -1}}]");

        for (Plan.Step step : steps(after, cluster, Pruning.ON, "")) {
            take(List.of(step), cluster);
            TopicSettings ledger =
                    TopicSettings.of(cluster.image().topic("ledger").configs());
            assertTrue(
                    !ledger.delete() || ledger.retentionMs() < 0, step.changes().toString());
        }
        assertEquals(
                Map.of("retention.ms", "-1"), cluster.image().topic("ledger").overrides());
    }

    @Test
    void aMirrorTopicThatOnlyItsLinkNamesIsNotPruned() throws CommandFailure {
        MemoryCluster cluster = new MemoryCluster();
        take(steps(PlanTest.file("topics: [{name: copy}]"), cluster, Pruning.ON, ""), cluster);
        DescribeLinksResponse.Builder links = DescribeLinksResponse.newBuilder();
        links.addLinksBuilder()
                .addTopics(MirrorTopic.newBuilder().setName("copy"))
                .getLinkBuilder()
                .setName("old");
        cluster.links = links.build();

        assertEquals(List.of(), steps(PlanTest.file("topics: []"), cluster, Pruning.ON, ""));
    }

    private static ClusterFile export(MemoryCluster cluster) {
        Set<Section> all = EnumSet.allOf(Section.class);
        return PlanTest.file(ClusterFileWriter.text(ClusterContents.read(cluster.admin(), all), all));
    }

    private static List<Plan.Step> steps(ClusterFile file, MemoryCluster cluster, Pruning pruning, String run)
            throws CommandFailure {
        Plan plan = Planner.plan(file, cluster.admin(), pruning).plan();
        assertEquals(List.of(), plan.problems(), run);
        return plan.steps();
    }

    private static void take(List<Plan.Step> steps, MemoryCluster cluster) {
        steps.forEach(step -> step.call().apply(cluster.admin()).join());
    }

    /** A schema that is registered again may be stored in its normalized form. */
    private static Map<String, String> latest(MemoryCluster cluster) {
        Versions versions = new Versions(cluster.versions());
        Map<String, String> latest = new TreeMap<>();
        for (SchemaVersion version : cluster.versions()) {
            if (!version.getDeleted()) {
                latest.put(
                        version.getSubject(),
                        Resolved.of(version.getRegistered().getSchema(), versions)
                                .toStore(true)
                                .getText());
            }
        }
        return latest;
    }

    /** All but the schemas' versions. */
    private static Set<String> state(MemoryCluster cluster) {
        ClusterImage image = cluster.image();
        Set<String> state = new TreeSet<>();
        state.add("cluster " + new TreeMap<>(image.clusterConfigs()));
        image.topics()
                .forEach(topic -> state.add("topic " + topic.name() + " "
                        + topic.partitions().size() + " " + new TreeMap<>(topic.configs())));
        image.security().users().keySet().forEach(user -> state.add("user " + user));
        image.security().acls().stream().forEach(acl -> state.add("acl " + acl));
        image.security().quotas().values().forEach(quota -> state.add("quota " + quota));
        image.schemas().settings().forEach((subject, settings) -> state.add("subject " + subject + " " + settings));
        return state;
    }
}
