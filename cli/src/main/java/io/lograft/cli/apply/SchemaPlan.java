package io.lograft.cli.apply;

import com.google.protobuf.ByteString;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.text.Values;
import io.lograft.cli.apply.Versions.VersionKey;
import io.lograft.proto.v1.RegisterSchemaRequest;
import io.lograft.proto.v1.RegisteredSchema;
import io.lograft.proto.v1.Schema;
import io.lograft.proto.v1.SchemaCompatibility;
import io.lograft.proto.v1.SchemaReference;
import io.lograft.proto.v1.SchemaVersion;
import io.lograft.schema.Compatibility;
import io.lograft.schema.Resolved;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The part of a {@link Plan} that registers schemas, so that a subject's last entry is its latest version. It checks each entry against the registry as
 * the earlier entries will leave it.
 */
final class SchemaPlan {
    static final String KIND = "schema";

    private static final int LAST = -1;

    private final Plan plan;
    private final Versions versions;
    private final SchemaSettingsPlan settings;
    private final SchemaDeletions deletions;
    private final Set<VersionKey> existing;
    private final Map<String, Subject> subjects = new HashMap<>();
    private final Set<String> changed = new HashSet<>();

    /** The number in the registry for a subject and version as the files reference them; {@link #LAST} is the subject's last entry so far. */
    private final Map<VersionKey, Integer> numbers = new HashMap<>();

    /** Planned versions get negative IDs. */
    private int lastId;

    SchemaPlan(
            Plan plan,
            RegistryContents registry,
            Versions versions,
            SchemaSettingsPlan settings,
            SchemaDeletions deletions) {
        this.plan = plan;
        this.versions = versions;
        this.settings = settings;
        this.deletions = deletions;
        this.existing = registry.versions().stream().map(VersionKey::of).collect(Collectors.toSet());
    }

    void add(List<SchemaEntry> entries) {
        Map<String, Long> left = entries.stream()
                .filter(entry -> entry.schema() != null && !entry.deleted())
                .collect(Collectors.groupingBy(SchemaEntry::subject, Collectors.counting()));
        for (SchemaEntry entry : entries) {
            Schema schema = entry.schema();
            if (schema == null || entry.deleted()) {
                continue;
            }
            boolean last = left.merge(entry.subject(), -1L, Long::sum) == 0;
            try {
                int number =
                        subjects.computeIfAbsent(entry.subject(), Subject::new).add(entry, bound(schema), last);
                deletions.keep(new VersionKey(entry.subject(), number));
                numbers.put(new VersionKey(entry.subject(), LAST), number);
                if (entry.referencedAs() > 0) {
                    numbers.put(new VersionKey(entry.subject(), entry.referencedAs()), number);
                } else {
                    // An entry that was copied from an exported one has its number too.
                    numbers.putIfAbsent(new VersionKey(entry.subject(), entry.exportedAs()), number);
                }
            } catch (LograftException invalid) {
                plan.refuse(entry.where(), String.valueOf(invalid.getMessage()));
            }
            if (last) {
                subjects.remove(entry.subject());
            }
        }
    }

    private Schema bound(Schema schema) {
        Schema.Builder bound = schema.toBuilder();
        bound.getReferencesBuilderList()
                .forEach(reference -> reference.setVersion(numbers.getOrDefault(
                        new VersionKey(reference.getSubject(), reference.getVersion()), reference.getVersion())));
        return bound.build();
    }

    /** The cluster judges the schema by its present state, which the earlier steps may change. */
    private void check(SchemaEntry entry, RegisterSchemaRequest request) {
        boolean depends = settings.changes(entry.subject())
                || changed.contains(entry.subject())
                || request.getSchema().getReferencesList().stream()
                        .map(SchemaReference::getSubject)
                        .anyMatch(changed::contains);
        Set<ErrorCode> ignored = new HashSet<>(settings.lifted(entry.subject()));
        if (depends) {
            ignored.addAll(Set.of(ErrorCode.INVALID_SCHEMA, ErrorCode.INCOMPATIBLE_SCHEMA));
        }
        plan.check(
                entry.where(),
                Plan.ignoring(
                        ignored,
                        admin -> admin.schemas()
                                .register(request.toBuilder()
                                        .setValidateOnly(true)
                                        .build())));
    }

    /** One subject while its entries are planned. Each of its versions is parsed at most twice. */
    private final class Subject {
        private final String name;
        private final Map<ByteString, Integer> byFingerprint = new HashMap<>();
        private final Map<Integer, Resolved> compared = new HashMap<>();
        private boolean indexed;
        private int highestListed;

        Subject(String name) {
            this.name = name;
        }

        /** Returns the number of the entry's version. */
        int add(SchemaEntry entry, Schema schema, boolean last) {
            Optional<Integer> present = Optional.ofNullable(entry.exported())
                    .filter(exported -> exported.getRegistered().getSchema().equals(schema))
                    .flatMap(exported -> versions.get(VersionKey.of(exported)))
                    .filter(version -> entry.is(version) && !version.getDeleted())
                    .map(SchemaVersion::getVersion)
                    .or(() -> find(schema));
            int number = present.isPresent() && !(last && moves(entry, present.get()))
                    ? present.get()
                    : register(entry, Resolved.of(schema, versions));
            if (!existing.contains(new VersionKey(name, number))) {
                changed.add(name);
            }
            highestListed = Math.max(highestListed, number);
            return number;
        }

        private Optional<Integer> find(Schema schema) {
            if (!indexed) {
                versions.live(name)
                        .forEach(version ->
                                byFingerprint.putIfAbsent(parse(version).fingerprint(), version.getVersion()));
                indexed = true;
            }
            return Optional.ofNullable(
                    byFingerprint.get(Resolved.of(schema, versions).fingerprint()));
        }

        /** A registry adds no schema that the subject has, so one that is to be the latest again must go first. */
        private boolean moves(SchemaEntry entry, int number) {
            if (number >= highestListed) {
                return false;
            }
            if (deletions.deleteNow(
                    entry, new VersionKey(name, number), existing.contains(new VersionKey(name, number)))) {
                changed.add(name);
                return true;
            }
            if (!existing.contains(new VersionKey(name, highestListed))) {
                plan.refuse(
                        entry.where(),
                        "the last entry of " + Values.shown(name) + " is its version " + number
                                + ", and an earlier entry would become the latest; list the new schema last, or add "
                                + Plan.PRUNE + " to register this one again");
            }
            return false;
        }

        private int register(SchemaEntry entry, Resolved schema) {
            schema.checkNew();
            SchemaCompatibility level = settings.level(name);
            versions.live(name)
                    .limit(Compatibility.name(level).endsWith("TRANSITIVE") ? Long.MAX_VALUE : 1)
                    .map(old -> Compatibility.problems(
                            level,
                            schema,
                            compared.computeIfAbsent(old.getVersion(), absent -> parse(old)),
                            old.getVersion()))
                    .filter(problems -> !problems.isEmpty())
                    .findFirst()
                    .orElse(List.of())
                    .forEach(problem -> plan.refuse(
                            entry.where(),
                            "the schema breaks the level " + Compatibility.name(level) + ": " + problem));
            RegisterSchemaRequest request = RegisterSchemaRequest.newBuilder()
                    .setSubject(name)
                    .setSchema(schema.toStore(false))
                    .build();
            check(entry, request);
            int number = versions.of(name).isEmpty() ? 1 : versions.of(name).lastKey() + 1;
            versions.put(SchemaVersion.newBuilder()
                    .setSubject(name)
                    .setVersion(number)
                    .setRegistered(RegisteredSchema.newBuilder().setId(--lastId).setSchema(request.getSchema()))
                    .build());
            byFingerprint.put(schema.fingerprint(), number);
            plan.step(
                    List.of(new Change(Change.Action.create, KIND, name, "version " + number)),
                    admin -> admin.schemas().register(request));
            return number;
        }

        private Resolved parse(SchemaVersion version) {
            return Resolved.of(version.getRegistered().getSchema(), versions);
        }
    }
}
