package io.lograft.cli.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.service.command.CommandFailure;
import io.lograft.client.Admin;
import io.lograft.client.ConfigSetting;
import io.lograft.client.ConfigTarget;
import io.lograft.junit.LograftCluster;
import io.lograft.proto.v1.Acl;
import io.lograft.proto.v1.DescribeSchemaSettingsRequest;
import io.lograft.proto.v1.ListSchemaVersionsRequest;
import io.lograft.proto.v1.SchemaVersion;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Random histories survive {@code export} and {@code apply}. {@code -Dapply.seed} and {@code -Dapply.runs} choose others. */
final class ExportApplyTest {
    private static final int FIRST_SEED = Integer.getInteger("apply.seed", 1);
    private static final int RUNS = Integer.getInteger("apply.runs", 3);

    /** Only a new cluster has an empty registry, so each rebuilt one is the start of the next history. */
    @Test
    void anEmptyClusterAcceptsEveryExportAndHasTheSameState() throws CommandFailure {
        LograftCluster cluster = LograftCluster.start();
        try {
            for (int seed = FIRST_SEED; seed < FIRST_SEED + RUNS; seed++) {
                String run = "-Dapply.seed=" + FIRST_SEED + " -Dapply.runs=" + (seed - FIRST_SEED + 1);
                Random random = new Random(seed);
                new RandomHistory(random, cluster.admin()).add(120);
                Set<String> state = state(cluster.admin());
                String export = ClusterFileWriter.text(
                        ClusterContents.read(cluster.admin(), EnumSet.allOf(Section.class)),
                        EnumSet.allOf(Section.class));
                ClusterFile file = PlanTest.file(export);
                assertEquals(List.of(), plan(file, cluster.admin(), Pruning.ON, run), run);

                LograftCluster former = cluster;
                cluster = LograftCluster.start();
                former.close();
                List<Plan.Step> steps = plan(file, cluster.admin(), Pruning.OFF, run);
                take(steps.subList(0, random.nextInt(steps.size())), cluster.admin());
                take(plan(file, cluster.admin(), Pruning.OFF, run), cluster.admin());
                assertEquals(state, state(cluster.admin()), run);
                assertEquals(List.of(), plan(file, cluster.admin(), Pruning.ON, run), run);
            }
        } finally {
            cluster.close();
        }
    }

    private static List<Plan.Step> plan(ClusterFile file, Admin admin, Pruning pruning, String run)
            throws CommandFailure {
        Plan plan = Planner.plan(file, admin, pruning).plan();
        assertEquals(List.of(), plan.problems(), run);
        assertEquals(List.of(), plan.notes(), run);
        return plan.steps();
    }

    private static void take(List<Plan.Step> steps, Admin admin) {
        steps.forEach(step -> step.call().apply(admin).join());
    }

    /** Read without the code under test. A subject that has only settings cannot be found unless it belongs to a topic. */
    private static Set<String> state(Admin admin) {
        Set<String> state = new TreeSet<>();
        Set<String> subjects = new TreeSet<>(Set.of(""));
        admin.describeConfig(ConfigTarget.cluster()).join().stream()
                .filter(ConfigSetting::isSet)
                .forEach(setting -> state.add(setting.name() + "=" + setting.value()));
        admin.describeTopics().join().forEach(topic -> {
            state.add(topic.name() + " " + topic.partitions().size() + " " + new TreeMap<>(topic.configs())
                    + new TreeMap<>(topic.inheritedConfigs()));
            subjects.add(topic.name() + "-value");
        });
        admin.security().listUsers().join().forEach(user -> state.add("user " + user.getName()));
        admin.security()
                .listQuotas()
                .join()
                .forEach(quota -> state.add(quota.getEntity() + " " + new TreeMap<>(quota.getLimitsMap())));
        List<SchemaVersion> versions = admin.schemas()
                .list(ListSchemaVersionsRequest.newBuilder()
                        .setIncludeDeleted(true)
                        .setWithSchemas(true)
                        .build())
                .join();
        versions.forEach(version -> subjects.add(version.getSubject()));
        Stream.concat(
                        versions.stream(),
                        admin.security().listAcls(Acl.getDefaultInstance()).join().getAclsList().stream())
                .forEach(message -> state.add(message.toString()));
        subjects.forEach(subject -> state.add(subject + " "
                + admin.schemas()
                        .describeSettings(DescribeSchemaSettingsRequest.newBuilder()
                                .setSubject(subject)
                                .build())
                        .join()));
        return state;
    }
}
