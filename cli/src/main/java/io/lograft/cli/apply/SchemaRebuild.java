package io.lograft.cli.apply;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.proto.v1.RegisterSchemaRequest;
import io.lograft.proto.v1.SchemaVersion;
import io.lograft.schema.Resolved;
import io.lograft.serde.OtherRegistry;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The part of a {@link Plan} that rebuilds a registry from its export. The versions are imported, so they keep their IDs and numbers, and today's rules
 * do not judge what the registry once accepted.
 */
record SchemaRebuild(Plan plan, ClusterFile wanted, Versions versions, SchemaSettingsPlan settings) {
    /** Does nothing if the registry has a version of its own, which a new one may have to be compatible with. */
    void add(RegistryContents registry) {
        Set<Versions.VersionKey> present = wanted.schemas().stream()
                .flatMap(entry -> Optional.ofNullable(entry.exported())
                        .flatMap(version -> versions.get(Versions.VersionKey.of(version)))
                        .filter(entry::is)
                        .stream())
                .map(Versions.VersionKey::of)
                .collect(Collectors.toSet());
        if (present.size() < registry.versions().size()) {
            return;
        }
        Set<String> edited = new HashSet<>();
        for (SchemaEntry entry : wanted.schemas()) {
            SchemaVersion version = entry.exported();
            if (version != null && present.contains(Versions.VersionKey.of(version))) {
                continue;
            }
            if (version != null
                    && !edited.contains(entry.subject())
                    && versions.get(Versions.VersionKey.of(version)).isEmpty()
                    && Versions.references(version)
                            .allMatch(key -> versions.get(key).isPresent())) {
                add(entry, version, Versions.references(version).allMatch(present::contains));
            } else if (entry.schema() != null && !entry.deleted()) {
                edited.add(entry.subject());
            }
        }
    }

    private void add(SchemaEntry entry, SchemaVersion version, boolean hasReferences) {
        try {
            var unused = Resolved.of(version.getRegistered().getSchema(), versions);
        } catch (LograftException invalid) {
            plan.refuse(entry.where(), String.valueOf(invalid.getMessage()));
        }
        versions.put(version);
        RegisterSchemaRequest request = OtherRegistry.request(version).build();
        Plan.Call validation = admin -> admin.schemas()
                .register(request.toBuilder().setValidateOnly(true).build());
        plan.importChecks()
                .add(Plan.ignoring(
                        settings.lifted(entry.subject()),
                        Plan.ignoring(hasReferences ? Set.of() : Set.of(ErrorCode.INVALID_SCHEMA), validation)));
        String detail = "version " + version.getVersion() + " with ID " + request.getId()
                + (version.getDeleted() ? ", soft-deleted" : "");
        plan.step(
                List.of(new Change(Change.Action.create, SchemaPlan.KIND, entry.subject(), detail)),
                admin -> admin.schemas().register(request));
    }
}
