package io.lograft.cli.apply;

import io.lograft.client.Admin;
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
 * @param checks calls that change nothing, and must all pass before the first step
 * @param steps in order
 * @param unlisted what pruning would delete
 */
record Plan(List<String> problems, List<Check> checks, List<Step> steps, List<Change> unlisted) {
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
     */
    static Plan of(
            ClusterFile wanted, ClusterContents cluster, Caller caller, Set<String> otherPasswords, boolean prune) {
        Plan plan = new Plan(new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        AclPlan acls = new AclPlan(plan, wanted, cluster, caller, prune);
        TopicPlan topics = new TopicPlan(plan, wanted, cluster, prune);
        UserPlan users = new UserPlan(plan, wanted, cluster, caller, otherPasswords, prune);
        acls.checkCaller();
        acls.create();
        acls.deleteOthers();
        SchemaPlan schemas = new SchemaPlan(plan, wanted, cluster.registry());
        schemas.createAndUpdate();
        topics.createAndUpdate();
        topics.delete();
        schemas.delete(prune);
        new QuotaPlan(plan, wanted, cluster, prune).add();
        users.addOthers();
        acls.deleteRest();
        users.addCaller();
        return plan;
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
