package io.lograft.cli.kafka;

import com.google.protobuf.ByteString;
import io.lograft.base.text.Values;
import io.lograft.cli.user.UserList;
import io.lograft.client.SecurityAdmin;
import io.lograft.proto.v1.AlterQuotaRequest;
import io.lograft.proto.v1.AlterUserRequest;
import io.lograft.proto.v1.Quota;
import io.lograft.proto.v1.QuotaEntity;
import io.lograft.proto.v1.SaltedPassword;
import io.lograft.proto.v1.ScramMechanism;
import io.lograft.proto.v1.User;
import io.lograft.security.Secrets;
import io.lograft.security.scram.ScramHash;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** {@code kafka-configs} for users and clients: quotas and SCRAM credentials. */
@NullMarked
final class KafkaUserConfigs {
    private static final String USERS = "users";
    private static final String CLIENTS = "clients";
    private static final String DEFAULT = "";
    private static final Pattern CREDENTIAL = Pattern.compile("(?:iterations=(\\d{1,5}),)?password=(.+)");

    /** The selected types; an absent name means every entity of the type. */
    private final Map<String, Optional<String>> selected = new TreeMap<>();

    KafkaUserConfigs(Flags flags) {
        List<String> names = new ArrayList<>(flags.all("entity-name"));
        if (names.contains(DEFAULT)
                || flags.all("user").contains(DEFAULT)
                || flags.all("client").contains(DEFAULT)) {
            throw new IllegalArgumentException("an entity name cannot be empty; use --entity-default for the default");
        }
        List<String> types = flags.all("entity-type");
        while (flags.has("entity-default") && names.size() < types.size()) {
            names.add(flags.isBefore("entity-default", "entity-name") ? 0 : names.size(), DEFAULT);
        }
        Iterator<String> name = names.iterator();
        for (String type : types) {
            if (!type.equals(USERS) && !type.equals(CLIENTS)) {
                throw new IllegalArgumentException("Only 'users' and 'clients' entity types may be specified together");
            }
            selected.put(type, name.hasNext() ? Optional.of(name.next()) : Optional.empty());
        }
        for (String flag : List.of("user", "client")) {
            if (flags.has(flag) || flags.has(flag + "-defaults")) {
                selected.put(flag + "s", Optional.of(flags.has(flag) ? flags.get(flag) : DEFAULT));
            }
        }
    }

    static boolean isMeant(Flags flags) {
        return Stream.of("user", "client", "user-defaults", "client-defaults").anyMatch(flags::has)
                || Stream.of(USERS, CLIENTS).anyMatch(flags.all("entity-type")::contains);
    }

    void describe(SecurityAdmin security) {
        for (Quota quota : security.listQuotas().join()) {
            QuotaEntity entity = quota.getEntity();
            if (matches(USERS, entity.hasUser(), entity.getUser())
                    && matches(CLIENTS, entity.hasClientId(), entity.getClientId())) {
                System.out.println("Quota configs for " + text(entity) + " are "
                        + new TreeMap<>(quota.getLimitsMap())
                                .entrySet().stream().map(Object::toString).collect(Collectors.joining(", ")));
            }
        }
        if (selected.containsKey(CLIENTS)) {
            return;
        }
        for (User user : security.listUsers().join()) {
            if (matches(USERS, true, user.getName())) {
                System.out.println("SCRAM credential configs for user-principal '" + user.getName() + "' are "
                        + user.getCredentialsList().stream()
                                .map(credential ->
                                        UserList.mechanism(credential) + "=iterations=" + credential.getIterations())
                                .collect(Collectors.joining(", ")));
            }
        }
    }

    private boolean matches(String type, boolean isPresent, String name) {
        Optional<String> wanted = selected.get(type);
        return wanted == null ? !isPresent : isPresent && wanted.orElse(name).equals(name);
    }

    private static String text(QuotaEntity entity) {
        List<String> parts = new ArrayList<>();
        if (entity.hasUser()) {
            parts.add(text("user-principal", entity.getUser()));
        }
        if (entity.hasClientId()) {
            parts.add(text("client-id", entity.getClientId()));
        }
        return String.join(", ", parts);
    }

    private static String text(String type, String name) {
        return name.isEmpty() ? "the default " + type : type + " '" + name + "'";
    }

    QuotaEntity entity() {
        QuotaEntity.Builder entity = QuotaEntity.newBuilder();
        selected.forEach((type, given) -> {
            String name = given.orElseThrow(() -> new IllegalArgumentException(
                    "an --entity-name or --entity-default must be specified with --alter"));
            if (type.equals(USERS)) {
                entity.setUser(name);
            } else {
                entity.setClientId(name);
            }
        });
        return entity.build();
    }

    void alter(SecurityAdmin security, Map<String, String> set, List<String> removed) {
        QuotaEntity entity = entity();
        List<String> keys =
                Stream.concat(set.keySet().stream(), removed.stream()).toList();
        if (keys.stream().allMatch(key -> hash(key).isEmpty())) {
            AlterQuotaRequest.Builder request =
                    AlterQuotaRequest.newBuilder().setEntity(entity).addAllRemove(removed);
            set.forEach((key, value) -> request.putSet(key, rate(key, value)));
            security.alterQuota(request.build()).join();
        } else if (keys.stream().anyMatch(key -> hash(key).isEmpty())) {
            throw new IllegalArgumentException("Cannot alter both quota and SCRAM credential configs simultaneously");
        } else if (entity.hasClientId() || entity.getUser().isEmpty()) {
            throw new IllegalArgumentException(
                    "SCRAM credentials belong to one user; give only --entity-type users --entity-name NAME");
        } else {
            AlterUserRequest.Builder request = AlterUserRequest.newBuilder().setName(entity.getUser());
            set.forEach(
                    (key, value) -> request.addSaltedPasswords(salted(hash(key).orElseThrow(), value)));
            removed.forEach(key -> request.addRemove(mechanism(hash(key).orElseThrow())));
            security.alterUser(request.build()).join();
        }
        String type = entity.hasUser() ? "user" : "client";
        String name = entity.hasUser() ? entity.getUser() : entity.getClientId();
        System.out.println(
                name.isEmpty()
                        ? "Completed updating default config for " + type + "s in the cluster."
                        : "Completed updating config for " + type + " " + name + ".");
    }

    private static double rate(String key, String value) {
        try {
            return new BigDecimal(value.strip()).doubleValue();
        } catch (NumberFormatException malformed) {
            // The value is not shown: after a misspelled mechanism it is a password.
            throw new IllegalArgumentException(
                    Values.shown(key) + " is neither a quota with a number nor SCRAM-SHA-256 or SCRAM-SHA-512",
                    malformed);
        }
    }

    private static Optional<ScramHash> hash(String key) {
        return Stream.of(ScramHash.values())
                .filter(hash -> hash.mechanism().equalsIgnoreCase(key))
                .findFirst();
    }

    private static ScramMechanism mechanism(ScramHash hash) {
        return ScramMechanism.valueOf("SCRAM_MECHANISM_" + hash.name());
    }

    private static SaltedPassword salted(ScramHash hash, String value) {
        Matcher credential = CREDENTIAL.matcher(value);
        if (!credential.matches()) {
            throw new IllegalArgumentException("the value of " + hash.mechanism()
                    + " is malformed; write [password=PASSWORD] or [iterations=N,password=PASSWORD]");
        }
        int iterations = credential.group(1) == null ? ScramHash.ITERATIONS : Integer.parseInt(credential.group(1));
        if (iterations < ScramHash.ITERATIONS) {
            throw new IllegalArgumentException(
                    "iterations must be " + ScramHash.ITERATIONS + " or more, got " + iterations);
        }
        byte[] salt = ScramHash.salt(Secrets.bytes(ScramHash.SALT_SEED_BYTES));
        return SaltedPassword.newBuilder()
                .setMechanism(mechanism(hash))
                .setIterations(iterations)
                .setSalt(ByteString.copyFrom(salt))
                .setSaltedPassword(ByteString.copyFrom(hash.saltedPassword(credential.group(2), salt, iterations)))
                .build();
    }
}
