package io.lograft.cli.apply;

import io.lograft.base.ErrorCode;
import io.lograft.cli.common.Connection;
import io.lograft.client.Admin;
import io.lograft.client.ConfigTarget;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * The calls that make a cluster match its files. Working it out calls nothing.
 *
 * @param problems why the files cannot be applied
 * @param importChecks calls that change nothing; if one is refused, schemas cannot keep their IDs and need another plan
 * @param checks calls that change nothing, and must all pass before the first step
 * @param steps in order
 * @param unlisted what pruning would delete
 * @param notes where the cluster will differ from the files
 */
record Plan(
        List<String> problems,
        List<Call> importChecks,
        List<Check> checks,
        List<Step> steps,
        List<Change> unlisted,
        List<String> notes) {
    static final String PRUNE = "--prune";

    interface Call extends Function<Admin, CompletableFuture<?>> {}

    /** {@code settings} gives the lines of the settings that a refusal may name. */
    record Check(String where, Map<String, ClusterFile.Setting> settings, Call call) {
        String where(String refusal) {
            return settings.entrySet().stream()
                    .filter(setting -> refusal.contains(setting.getKey()))
                    .max(Comparator.comparingInt(setting -> setting.getKey().length()))
                    .map(setting -> setting.getValue().where())
                    .orElse(where);
        }
    }

    record Step(List<Change> changes, Call call) {}

    /**
     * New ACLs come first, so that no topic or user exists without the rules that deny. What could hinder the caller comes last.
     *
     * @param otherPasswords the users whose password differs from the files'
     * @param mayImport whether exported schemas may keep their IDs
     */
    static Plan of(
            ClusterFile wanted,
            ClusterContents cluster,
            Caller caller,
            Set<String> otherPasswords,
            Pruning pruning,
            boolean mayImport) {
        Plan plan = new Plan(
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>());
        boolean prune = pruning.enabled();
        RegistryContents registry = cluster.registry();
        Versions versions = new Versions(registry.versions());
        AclPlan acls = new AclPlan(plan, wanted, cluster, caller, prune);
        TopicPlan topics = new TopicPlan(plan, wanted, cluster, pruning);
        UserPlan users = new UserPlan(plan, wanted, cluster, caller, otherPasswords, prune);
        SchemaSettingsPlan schemaSettings = new SchemaSettingsPlan(plan, wanted, registry, prune);
        SchemaDeletions schemaDeletions = new SchemaDeletions(plan, wanted, registry, versions, schemaSettings, prune);
        acls.checkCaller();
        acls.create();
        acls.deleteOthers();
        ConfigPlan defaults = new ConfigPlan(plan, ConfigTarget.cluster(), "cluster", "", prune);
        Map<String, Set<String>> held =
                defaults.changesDeletion(wanted.settings(), cluster.settings()) ? topics.holdDeletion() : Map.of();
        defaults.add(PRUNE, wanted.settings(), cluster.settings(), Set.of());
        schemaSettings.open();
        if (mayImport) {
            new SchemaRebuild(plan, wanted, versions, schemaSettings).add(registry);
        }
        // After the imports, whose texts must not be normalized.
        schemaSettings.configure();
        new SchemaPlan(plan, registry, versions, schemaSettings, schemaDeletions).add(wanted.schemas());
        topics.createAndUpdate(held);
        topics.delete();
        schemaDeletions.add();
        schemaSettings.close();
        new QuotaPlan(plan, wanted, cluster, prune).add();
        users.addOthers();
        acls.deleteRest();
        users.addCaller();
        return plan;
    }

    /** A check that passes despite these refusals, whose causes an earlier step removes. */
    static Call ignoring(Set<ErrorCode> refusals, Call check) {
        return admin -> check.apply(admin)
                .thenRun(() -> {})
                .exceptionallyCompose(failure -> refusals.stream().anyMatch(code -> Connection.isRefusal(failure, code))
                        ? CompletableFuture.completedFuture(null)
                        : CompletableFuture.failedFuture(failure));
    }

    void refuse(String where, String problem) {
        problems.add(where + ": " + problem);
    }

    void check(String where, Call call) {
        checks.add(new Check(where, Map.of(), call));
    }

    void step(List<Change> changes, Call call) {
        if (!changes.isEmpty()) {
            steps.add(new Step(changes, call));
        }
    }

    /** A step if pruning; otherwise only reported. */
    void deletion(boolean prune, List<Change> changes, Call call) {
        if (prune) {
            step(changes, call);
        } else {
            unlisted.addAll(changes);
        }
    }

    List<Change> changes() {
        return steps.stream().flatMap(step -> step.changes().stream()).toList();
    }
}
