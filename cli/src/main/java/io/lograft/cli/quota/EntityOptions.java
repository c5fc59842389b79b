package io.lograft.cli.quota;

import io.lograft.base.text.Values;
import io.lograft.cli.user.Users;
import io.lograft.proto.v1.QuotaEntity;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Whom a quota applies to: a user, a client ID, or both. */
public final class EntityOptions {
    @Option(names = "--user", paramLabel = "NAME", converter = Users.NameConverter.class, description = "A user.")
    private @Nullable String user;

    @Option(names = "--default-user", description = "The default that applies to each user separately.")
    private boolean defaultUser;

    @Option(
            names = "--client-id",
            paramLabel = "ID",
            description = "A client ID; with a user, only that user's clients with this ID.")
    private @Nullable String clientId;

    @Option(names = "--default-client-id", description = "The default that applies to each client ID separately.")
    private boolean defaultClientId;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    /** Without fields if no option is given. */
    QuotaEntity filter() {
        QuotaEntity.Builder entity = QuotaEntity.newBuilder();
        if (user != null || defaultUser) {
            entity.setUser(name("user", user, defaultUser));
        }
        if (clientId != null || defaultClientId) {
            entity.setClientId(name("client-id", clientId, defaultClientId));
        }
        return entity.build();
    }

    QuotaEntity entity() {
        QuotaEntity entity = filter();
        if (!entity.hasUser() && !entity.hasClientId()) {
            throw usage(
                    "the quota needs a user or client ID; add --user, --client-id, --default-user or --default-client-id");
        }
        return entity;
    }

    private String name(String option, @Nullable String name, boolean isDefault) {
        if (name == null) {
            return "";
        }
        if (isDefault) {
            throw usage("give either --" + option + " or --default-" + option);
        }
        if (name.isEmpty() || name.equals("*")) {
            throw usage("--" + option + " " + Values.shown(name) + " is not a name; for a default, use --default-"
                    + option);
        }
        return name;
    }

    public static String text(QuotaEntity entity) {
        List<String> parts = new ArrayList<>();
        if (entity.hasUser()) {
            parts.add(entity.getUser().isEmpty() ? "the default user" : "user " + entity.getUser());
        }
        if (entity.hasClientId()) {
            parts.add(entity.getClientId().isEmpty() ? "the default client ID" : "client ID " + entity.getClientId());
        }
        return String.join(" with ", parts);
    }

    ParameterException usage(String message) {
        return new ParameterException(command.commandLine(), message);
    }
}
