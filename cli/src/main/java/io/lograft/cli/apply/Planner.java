package io.lograft.cli.apply;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.client.Admin;
import io.lograft.client.SecurityAdmin;
import io.lograft.service.command.CommandFailure;
import io.lograft.service.command.ExitCode;
import io.lograft.service.command.Terminal;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;

/** Reads a cluster, works out a {@link Plan}, and has the cluster validate it. Changes nothing. */
final class Planner {
    record Planned(Plan plan, boolean enforcesAcls) {}

    private Planner() {}

    /** The cluster's refusals are among the plan's problems. */
    static Planned plan(ClusterFile wanted, Admin admin, Pruning pruning) throws CommandFailure {
        Caller caller = Caller.of(admin.security());
        requireRights(caller, wanted, admin.security());
        ClusterContents cluster = ClusterContents.read(admin, wanted);
        Set<String> otherPasswords = otherPasswords(admin.security(), wanted, cluster);
        Plan importing = Plan.of(wanted, cluster, caller, otherPasswords, pruning, true);
        Optional<LograftException> refusal = importing.importChecks().stream()
                .flatMap(check -> refusalOf(check, admin).stream())
                .findFirst();
        Plan plan = refusal.isEmpty() ? importing : Plan.of(wanted, cluster, caller, otherPasswords, pruning, false);
        refusal.ifPresent(why -> plan.notes().add("the exported schemas get new IDs: " + why.getMessage()));
        check(plan, admin);
        return new Planned(plan, cluster.enforcesAcls());
    }

    private static void requireRights(Caller caller, ClusterFile wanted, SecurityAdmin security) {
        if (!caller.mayAlter()
                && (wanted.sections().contains(Section.users)
                        || wanted.sections().contains(Section.acls))) {
            throw new LograftException(
                    ErrorCode.NOT_ALLOWED,
                    caller.principal()
                            + " may not manage users and ACLs; grant it alter on the cluster, or apply only topics and quotas");
        }
        caller.requireSettingsOf(wanted.topics().keySet(), security);
    }

    private static Set<String> otherPasswords(SecurityAdmin security, ClusterFile wanted, ClusterContents cluster) {
        Set<String> differing = new HashSet<>();
        wanted.users().forEach((name, entry) -> {
            String password = entry.password();
            if (password != null
                    && cluster.users().contains(name)
                    && !security.checkPassword(name, password).join()) {
                differing.add(name);
            }
        });
        return differing;
    }

    private static void check(Plan plan, Admin admin) throws CommandFailure {
        for (Plan.Check check : plan.checks()) {
            LograftException refused = refusalOf(check.call(), admin).orElse(null);
            if (refused == null) {
                continue;
            }
            String problem = check.where(String.valueOf(refused.getMessage())) + ": " + refused.getMessage() + " ("
                    + refused.code() + ")";
            if (ExitCode.of(refused.code()) == ExitCode.NOT_ALLOWED) {
                throw new CommandFailure(ExitCode.NOT_ALLOWED, Terminal.printable(problem) + "; nothing was changed");
            }
            plan.problems().add(problem);
        }
    }

    private static Optional<LograftException> refusalOf(Plan.Call check, Admin admin) {
        try {
            var unused = check.apply(admin).join();
            return Optional.empty();
        } catch (CompletionException failure) {
            if (failure.getCause() instanceof LograftException refused
                    && !refused.code().retriable()) {
                return Optional.of(refused);
            }
            throw failure;
        }
    }
}
