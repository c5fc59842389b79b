package io.lograft.cli.apply;

import io.lograft.cli.acl.AclText;
import io.lograft.security.Secrets;
import java.util.List;
import java.util.Set;

/** The part of a {@link Plan} about users. */
record UserPlan(
        Plan plan,
        ClusterFile wanted,
        ClusterContents cluster,
        Caller caller,
        Set<String> otherPasswords,
        boolean prune) {
    private static final String KIND = "user";

    void addOthers() {
        wanted.users().forEach((name, entry) -> {
            if (!isCaller(name)) {
                createOrUpdate(name, entry);
            }
        });
        cluster.users().stream()
                .filter(name -> !wanted.users().containsKey(name))
                .forEach(this::delete);
    }

    /** A new password ends the caller's session. */
    void addCaller() {
        wanted.users().forEach((name, entry) -> {
            if (isCaller(name)) {
                createOrUpdate(name, entry);
            }
        });
    }

    private boolean isCaller(String name) {
        return caller.principal().equals(AclText.USER_PREFIX + name);
    }

    private void createOrUpdate(String name, ClusterFile.UserEntry entry) {
        String password = entry.password();
        boolean exists = cluster.users().contains(name);
        if (password == null) {
            if (!exists && entry.randomPassword()) {
                plan.step(
                        List.of(new Change(
                                Change.Action.create,
                                KIND,
                                name,
                                "with a random password, until `lograft user password` sets one")),
                        admin -> admin.security().createUser(name, Secrets.text()));
            } else if (!exists) {
                plan.refuse(
                        entry.where(),
                        "user " + name + " does not exist and has no password here; add passwordFile or passwordEnv");
            }
        } else if (!exists) {
            plan.step(
                    List.of(new Change(Change.Action.create, KIND, name, "")),
                    admin -> admin.security().createUser(name, password));
        } else if (otherPasswords.contains(name)) {
            plan.step(
                    List.of(new Change(Change.Action.update, KIND, name, "new password, which ends its sessions")),
                    admin -> admin.security().setPassword(name, password));
        }
    }

    private void delete(String name) {
        if (prune && isCaller(name)) {
            plan.refuse(
                    Plan.PRUNE, "it would delete user " + name + ", who runs this command; list the user in the file");
            return;
        }
        plan.deletion(
                prune,
                List.of(new Change(Change.Action.delete, KIND, name, "")),
                admin -> admin.security().deleteUser(name));
    }
}
