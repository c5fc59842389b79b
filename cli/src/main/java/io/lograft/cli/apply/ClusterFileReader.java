package io.lograft.cli.apply;

import io.lograft.base.text.Quantity;
import io.lograft.base.text.TextFile;
import io.lograft.base.text.Values;
import io.lograft.cli.quota.EntityOptions;
import io.lograft.cli.quota.Limit;
import io.lograft.cli.user.PasswordOption;
import io.lograft.client.NewTopic;
import io.lograft.proto.v1.Acl;
import io.lograft.proto.v1.QuotaEntity;
import io.lograft.security.UserNames;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads cluster files and the passwords that they refer to. Collects the first mistake of every entry. */
final class ClusterFileReader {
    private static final String KEEP_TOPICS = "keepTopics";
    private static final List<String> TOP_KEYS = Stream.concat(
                    Stream.of(Section.values()).map(Section::name), Stream.of(KEEP_TOPICS))
            .toList();
    private static final List<String> TOPIC_KEYS = List.of("name", "partitions", "replicationFactor", "config");
    private static final List<String> USER_KEYS = List.of("name", "passwordFile", "passwordEnv", "randomPassword");
    private static final List<String> QUOTA_KEYS = Stream.concat(
                    Stream.of("user", "clientId", "defaultUser", "defaultClientId", "literal"),
                    Stream.of(Limit.values()).map(Limit::field))
            .toList();

    /** Entries may overlap, so this is more than a cluster takes. */
    private static final int ACLS_READ_MAX = 10 * AclEntries.ACLS_MAX;

    /** The largest registry. Entries can name one file again and again. */
    private static final int SCHEMA_BYTES_MAX = 128 << 20;

    private final Map<String, String> environment;
    private final ClusterFile wanted = ClusterFile.empty();
    private final List<String> problems = new ArrayList<>();
    private int aclsRead;
    private long schemaBytes;

    ClusterFileReader(Map<String, String> environment) {
        this.environment = environment;
    }

    /** Complete only if there are no problems. */
    ClusterFile wanted() {
        return wanted;
    }

    List<String> problems() {
        return problems;
    }

    /** Adds a file, whose password files are relative to the directory. */
    void read(TextFile file, Path directory) {
        attempt(() -> {
            List<YamlValue> documents = YamlValue.documents(file);
            if (documents.isEmpty()) {
                throw new InvalidEntry(
                        file.name(),
                        "the file is empty; list topics, users, acls, quotas or schemas, as `lograft export` does");
            }
            documents.forEach(document -> document.fields(TOP_KEYS)
                    .forEach((key, value) -> attempt(() -> readSection(key, value, directory))));
        });
    }

    private void attempt(Runnable reading) {
        try {
            reading.run();
        } catch (InvalidEntry invalid) {
            problems.add(String.valueOf(invalid.getMessage()));
        }
    }

    private void readSection(String key, YamlValue entries, Path directory) {
        if (!TOP_KEYS.contains(key)) {
            return;
        }
        if (key.equals(KEEP_TOPICS)) {
            entries.list().forEach(pattern -> wanted.keepTopics().add(glob(pattern)));
            return;
        }
        Section section = Section.valueOf(key);
        wanted.sections().add(section);
        switch (section) {
            case settings -> entries.fields().forEach((name, value) -> attempt(() -> readSetting(name, value)));
            case topics -> each(entries, this::readTopic);
            case users -> each(entries, entry -> readUser(entry, directory));
            case acls -> each(entries, this::readAcl);
            case quotas -> each(entries, this::readQuota);
            case registry -> wanted.schemas().add(SchemaEntry.ofRegistry(entries));
            case schemas -> each(entries, entry -> readSchema(entry, directory));
        }
    }

    private void each(YamlValue entries, Consumer<YamlValue> reader) {
        entries.list().forEach(entry -> attempt(() -> reader.accept(entry)));
    }

    private void readSetting(String name, YamlValue value) {
        ClusterFile.Setting first =
                wanted.settings().putIfAbsent(name, new ClusterFile.Setting(value.where(), value.joined()));
        if (first != null) {
            throw repeated(value, "the setting " + Values.shown(name), first.where());
        }
    }

    private void readSchema(YamlValue entry, Path directory) {
        if (schemaBytes > SCHEMA_BYTES_MAX) {
            return;
        }
        SchemaEntry read = SchemaEntry.read(entry, directory);
        wanted.schemas().add(read);
        schemaBytes += read.schema() == null ? 0 : read.schema().getSerializedSize();
        if (schemaBytes > SCHEMA_BYTES_MAX) {
            throw entry.invalid("the schemas have more than " + SCHEMA_BYTES_MAX + " bytes; list fewer");
        }
    }

    private static Predicate<String> glob(YamlValue pattern) {
        // A regular expression would protect nothing. One that begins with .* looks like a pattern.
        if (!pattern.name().matches("[a-zA-Z0-9._*-]+") || pattern.name().matches("\\.\\*.*|.*[._-]\\.\\*.*")) {
            throw pattern.refused("is not a topic name with * for any characters; write it as in '*-changelog'");
        }
        return com.google.re2j.Pattern.compile(
                pattern.name().replace(".", "\\.").replace("*", ".*"))::matches;
    }

    private void readTopic(YamlValue entry) {
        Map<String, YamlValue> fields = entry.fields(TOPIC_KEYS);
        String name = required(entry, fields, "topic").name();
        Map<String, ClusterFile.Setting> config = new TreeMap<>();
        YamlValue settings = fields.get("config");
        if (settings != null) {
            settings.fields()
                    .forEach((key, value) -> config.put(key, new ClusterFile.Setting(value.where(), value.joined())));
        }
        ClusterFile.TopicEntry topic = new ClusterFile.TopicEntry(
                entry.where(), count(fields.get("partitions")), count(fields.get("replicationFactor")), config);
        ClusterFile.TopicEntry first = wanted.topics().putIfAbsent(name, topic);
        if (first != null) {
            throw repeated(entry, "topic " + Values.shown(name), first.where());
        }
    }

    private static int count(@Nullable YamlValue value) {
        return value == null ? NewTopic.DEFAULT : value.positive();
    }

    private static YamlValue required(YamlValue entry, Map<String, YamlValue> fields, String kind) {
        YamlValue name = fields.get("name");
        if (name == null) {
            throw entry.invalid("the " + kind + " has no name; add name: NAME");
        }
        return name;
    }

    private static InvalidEntry repeated(YamlValue entry, String what, String first) {
        return entry.invalid(what + " is already listed in " + first + "; merge the two entries");
    }

    /** Accepts Kafka's {@code User:NAME} too. */
    static String userName(YamlValue value) {
        String name = value.name().replaceFirst("^(?i)user:", "");
        if (name.isEmpty()) {
            throw value.refused("has no name; write the user's name");
        }
        return name;
    }

    private void readUser(YamlValue entry, Path directory) {
        if (entry.fields().containsKey("password")) {
            throw entry.invalid("a password does not belong in this file; use passwordFile or passwordEnv");
        }
        Map<String, YamlValue> fields = entry.fields(USER_KEYS);
        YamlValue given = required(entry, fields, "user");
        String name = userName(given);
        UserNames.problem(name).ifPresent(problem -> {
            throw given.invalid(problem);
        });
        YamlValue file = fields.get("passwordFile");
        YamlValue variable = fields.get("passwordEnv");
        if (file != null && variable != null) {
            throw entry.invalid("the user has both passwordFile and passwordEnv; remove one");
        }
        String password = file != null ? passwordIn(file, directory) : variable != null ? passwordOf(variable) : null;
        boolean random = YamlValue.isTrue(fields.get("randomPassword"));
        ClusterFile.UserEntry first =
                wanted.users().putIfAbsent(name, new ClusterFile.UserEntry(entry.where(), password, random));
        if (first != null) {
            throw repeated(entry, "user " + Values.shown(name), first.where());
        }
    }

    private static String passwordIn(YamlValue file, Path directory) {
        try {
            Path path = directory.resolve(file.name());
            if (!Files.isReadable(path) || Files.isDirectory(path)) {
                throw file.invalid("the password file " + path
                        + " is missing or unreadable; a relative path starts at this file's directory");
            }
            try (var in = Files.newInputStream(path)) {
                return PasswordOption.line(path.toString(), in);
            }
        } catch (IOException | IllegalArgumentException unusable) {
            throw file.invalid(String.valueOf(unusable.getMessage()));
        }
    }

    private String passwordOf(YamlValue variable) {
        String password = environment.get(variable.name());
        if (password == null) {
            throw variable.invalid(
                    "the environment variable of passwordEnv is not set; give its name without $, and set it to the password");
        }
        try {
            return PasswordOption.line(
                    "the variable", new ByteArrayInputStream(password.getBytes(StandardCharsets.UTF_8)));
        } catch (IOException | IllegalArgumentException unusable) {
            throw variable.invalid(String.valueOf(unusable.getMessage()));
        }
    }

    private void readAcl(YamlValue entry) {
        if (hasTooManyAcls()) {
            return;
        }
        List<Acl> acls = AclEntries.read(entry);
        ClusterFile.AclEntry listed = new ClusterFile.AclEntry(
                entry.where(), YamlValue.isTrue(entry.fields().get("literal")));
        acls.forEach(acl -> wanted.acls().putIfAbsent(acl, listed));
        aclsRead += acls.size();
        if (hasTooManyAcls()) {
            throw entry.invalid("the files have more than " + AclEntries.ACLS_MAX + " ACLs; use prefixes");
        }
    }

    private boolean hasTooManyAcls() {
        return wanted.acls().size() > AclEntries.ACLS_MAX || aclsRead > ACLS_READ_MAX;
    }

    private void readQuota(YamlValue entry) {
        Map<String, YamlValue> fields = entry.fields(QUOTA_KEYS);
        QuotaEntity.Builder entity = QuotaEntity.newBuilder();
        owner(fields.get("user"), fields.get("defaultUser"), ClusterFileReader::userName)
                .ifPresent(entity::setUser);
        owner(fields.get("clientId"), fields.get("defaultClientId"), YamlValue::name)
                .ifPresent(entity::setClientId);
        Map<String, Double> limits = new TreeMap<>();
        for (Limit limit : Limit.values()) {
            YamlValue rate = fields.get(limit.field());
            if (rate != null) {
                limits.put(limit.key(), rate(limit, rate));
            }
        }
        if (limits.isEmpty() || (!entity.hasUser() && !entity.hasClientId())) {
            throw entry.invalid("the quota has " + String.join(", ", fields.keySet())
                    + "; it needs user, clientId, defaultUser or defaultClientId, and a limit such as produceRate");
        }
        ClusterFile.QuotaEntry first = wanted.quotas()
                .putIfAbsent(
                        entity.build(),
                        new ClusterFile.QuotaEntry(entry.where(), limits, YamlValue.isTrue(fields.get("literal"))));
        if (first != null) {
            throw repeated(entry, "the quota of " + EntityOptions.text(entity.build()), first.where());
        }
    }

    /** The empty name stands for the default. */
    private static Optional<String> owner(
            @Nullable YamlValue name, @Nullable YamlValue isDefault, Function<YamlValue, String> parse) {
        boolean wantsDefault = isDefault != null && isDefault.bool();
        if (name == null) {
            return wantsDefault ? Optional.of("") : Optional.empty();
        }
        if (wantsDefault) {
            throw name.refused("cannot be combined with the default; remove one");
        }
        return Optional.of(parse.apply(name));
    }

    private static double rate(Limit limit, YamlValue value) {
        String number = value.text().replaceFirst(limit == Limit.PERCENTAGE ? "\\h*%$" : "/s$", "");
        boolean bytes = limit == Limit.PRODUCE || limit == Limit.FETCH;
        // In 1.500 the point may separate thousands.
        double rate = number.matches("(?![1-9]\\d{0,2}\\.\\d{2}0$)\\d+\\.\\d+|\\d+")
                ? Double.parseDouble(number)
                : (double) (bytes ? Quantity.BYTES : Quantity.COUNT)
                        .tryParse(number)
                        .orElse(0);
        if (rate <= 0) {
            throw value.refused(
                    "is not a positive rate; write it as in " + (bytes ? "10MiB/s" : "500") + ", or remove the limit");
        }
        return rate;
    }
}
