package io.lograft.cli.apply;

import com.google.protobuf.ByteString;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.cli.common.Connection;
import io.lograft.proto.v1.AlterSchemaSettingsRequest;
import io.lograft.proto.v1.DeleteSchemaVersionsRequest;
import io.lograft.proto.v1.DeleteSchemaVersionsResponse;
import io.lograft.proto.v1.RegisterSchemaRequest;
import io.lograft.proto.v1.RegisterSchemaResponse;
import io.lograft.proto.v1.RegisteredSchema;
import io.lograft.proto.v1.Schema;
import io.lograft.proto.v1.SchemaCompatibility;
import io.lograft.proto.v1.SchemaReference;
import io.lograft.proto.v1.SchemaSettings;
import io.lograft.proto.v1.SchemaVersion;
import io.lograft.schema.Compatibility;
import io.lograft.schema.Resolved;
import io.lograft.serde.KnownVersions;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** The part of a {@link Plan} about schemas. It checks each entry against the registry as the earlier entries will leave it. */
final class SchemaPlan {
    private static final String KIND = "schema";

    private final Plan plan;
    private final ClusterFile wanted;
    private final RegistryContents registry;
    private final KnownVersions known;
    private final Map<String, SchemaCompatibility> levels;
    private final Set<String> changed = new HashSet<>();

    /** The number in the registry for a subject and version as the files reference them; -1 is the subject's last entry so far. */
    private final Map<Map.Entry<String, Integer>, Integer> numbers = new HashMap<>();

    /** Planned versions get negative IDs. */
    private int lastId;

    SchemaPlan(Plan plan, ClusterFile wanted, RegistryContents registry) {
        this.plan = plan;
        this.wanted = wanted;
        this.registry = registry;
        this.known = registry.known();
        this.levels = new HashMap<>(registry.levels());
    }

    void createAndUpdate() {
        Map<String, SchemaEntry> leveled = new LinkedHashMap<>();
        for (SchemaEntry entry : wanted.schemas()) {
            SchemaEntry first =
                    entry.compatibility().getNumber() == 0 ? null : leveled.putIfAbsent(entry.subject(), entry);
            if (first != null && first.compatibility() != entry.compatibility()) {
                plan.refuse(
                        entry.where(),
                        "the subject has another compatibility level in " + first.where() + "; give one");
            }
        }
        leveled.values().forEach(this::setLevel);
        for (SchemaEntry entry : wanted.schemas()) {
            try {
                int number = register(entry);
                numbers.put(Map.entry(entry.subject(), -1), number);
                if (entry.referencedAs() > 0) {
                    numbers.put(Map.entry(entry.subject(), entry.referencedAs()), number);
                }
            } catch (LograftException invalid) {
                plan.refuse(entry.where(), String.valueOf(invalid.getMessage()));
            }
        }
    }

    private void setLevel(SchemaEntry entry) {
        SchemaCompatibility before = levels.put(entry.subject(), entry.compatibility());
        if (before == entry.compatibility()) {
            return;
        }
        changed.add(entry.subject());
        AlterSchemaSettingsRequest request = AlterSchemaSettingsRequest.newBuilder()
                .setSubject(entry.subject())
                .setSet(SchemaSettings.newBuilder().setCompatibility(entry.compatibility()))
                .build();
        plan.check(
                entry.where(),
                admin -> admin.schemas()
                        .alterSettings(request.toBuilder().setValidateOnly(true).build()));
        String detail = "compatibility " + Compatibility.name(Objects.requireNonNullElse(before, registry.inherited()))
                + " -> " + Compatibility.name(entry.compatibility());
        plan.step(
                List.of(new Change(Change.Action.update, KIND, entry.subject(), detail)),
                admin -> admin.schemas().alterSettings(request));
    }

    /** Returns the number of its version. */
    private int register(SchemaEntry entry) {
        String subject = entry.subject();
        Schema.Builder bound = entry.schema().toBuilder();
        bound.getReferencesBuilderList()
                .forEach(reference -> reference.setVersion(numbers.getOrDefault(
                        Map.entry(reference.getSubject(), reference.getVersion()), reference.getVersion())));
        Resolved schema = Resolved.of(bound.build(), known);
        ByteString fingerprint = schema.fingerprint();
        List<SchemaVersion> live = known.newestFirst(subject)
                .filter(version -> !version.getDeleted())
                .toList();
        Optional<SchemaVersion> present = live.stream()
                .filter(version -> resolved(version).fingerprint().equals(fingerprint))
                .findFirst();
        if (present.isPresent()) {
            return present.get().getVersion();
        }
        schema.checkNew();
        SchemaCompatibility level = levels.getOrDefault(subject, registry.inherited());
        live.stream()
                .limit(Compatibility.name(level).endsWith("TRANSITIVE") ? live.size() : 1)
                .flatMap(old -> Compatibility.problems(level, schema, resolved(old), old.getVersion()).stream())
                .forEach(problem -> plan.refuse(
                        entry.where(), "the schema breaks the level " + Compatibility.name(level) + ": " + problem));
        RegisterSchemaRequest request = RegisterSchemaRequest.newBuilder()
                .setSubject(subject)
                .setSchema(schema.toStore(false))
                .build();
        checkRights(entry, request);
        int number = known.newestFirst(subject)
                        .findFirst()
                        .map(SchemaVersion::getVersion)
                        .orElse(0)
                + 1;
        known.add(SchemaVersion.newBuilder()
                .setSubject(subject)
                .setVersion(number)
                .setRegistered(RegisteredSchema.newBuilder().setId(--lastId).setSchema(request.getSchema()))
                .build());
        changed.add(subject);
        plan.step(
                List.of(new Change(Change.Action.create, KIND, subject, "version " + number)),
                admin -> admin.schemas().register(request));
        return number;
    }

    /** The cluster judges the schema by its present state, which the earlier entries may change. */
    private void checkRights(SchemaEntry entry, RegisterSchemaRequest request) {
        boolean depends = changed.contains(entry.subject())
                || request.getSchema().getReferencesList().stream()
                        .map(SchemaReference::getSubject)
                        .anyMatch(changed::contains);
        plan.check(
                entry.where(),
                admin -> admin.schemas()
                        .register(request.toBuilder().setValidateOnly(true).build())
                        .exceptionallyCompose(failure -> depends
                                        && (Connection.isRefusal(failure, ErrorCode.INVALID_SCHEMA)
                                                || Connection.isRefusal(failure, ErrorCode.INCOMPATIBLE_SCHEMA))
                                ? CompletableFuture.completedFuture(RegisterSchemaResponse.getDefaultInstance())
                                : CompletableFuture.failedFuture(failure)));
    }

    private Resolved resolved(SchemaVersion version) {
        return Resolved.of(version.getRegistered().getSchema(), known);
    }

    /** Soft-deletes the subjects that are not listed, unless one that stays references them. */
    void delete(boolean prune) {
        Set<String> kept = wanted.schemas().stream().map(SchemaEntry::subject).collect(Collectors.toSet());
        Map<String, Set<String>> referenced = new TreeMap<>();
        known.all().filter(version -> !version.getDeleted()).forEach(version -> {
            Set<String> others = referenced.computeIfAbsent(version.getSubject(), subject -> new HashSet<>());
            version.getRegistered()
                    .getSchema()
                    .getReferencesList()
                    .forEach(reference -> others.add(reference.getSubject()));
            others.remove(version.getSubject());
        });
        referenced.keySet().stream()
                .filter(subject -> wanted.keepTopics().stream()
                        .anyMatch(keep -> keep.test(subject.replaceFirst("-(key|value)$", ""))))
                .forEach(kept::add);
        while (true) {
            Set<String> needed =
                    referenced.values().stream().flatMap(Set::stream).collect(Collectors.toSet());
            List<String> going = referenced.keySet().stream()
                    .filter(subject -> !kept.contains(subject) && !needed.contains(subject))
                    .toList();
            if (going.isEmpty()) {
                return;
            }
            going.forEach(referenced::remove);
            going.forEach(subject -> delete(subject, prune));
        }
    }

    private void delete(String subject, boolean prune) {
        DeleteSchemaVersionsRequest request =
                DeleteSchemaVersionsRequest.newBuilder().setSubject(subject).build();
        if (prune) {
            plan.check(
                    Plan.PRUNE,
                    admin -> admin.schemas()
                            .delete(request.toBuilder().setValidateOnly(true).build())
                            .exceptionallyCompose(failure -> Connection.isRefusal(failure, ErrorCode.SCHEMA_REFERENCED)
                                    ? CompletableFuture.completedFuture(
                                            DeleteSchemaVersionsResponse.getDefaultInstance())
                                    : CompletableFuture.failedFuture(failure)));
        }
        plan.deletion(
                prune,
                List.of(new Change(Change.Action.delete, KIND, subject, "")),
                admin -> admin.schemas().delete(request));
    }
}
