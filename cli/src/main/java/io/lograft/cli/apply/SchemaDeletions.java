package io.lograft.cli.apply;

import io.lograft.base.ErrorCode;
import io.lograft.base.text.Values;
import io.lograft.cli.apply.Versions.VersionKey;
import io.lograft.proto.v1.DeleteSchemaVersionsRequest;
import io.lograft.proto.v1.SchemaVersion;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The part of a {@link Plan} that soft-deletes schemas: the subjects that are not listed, and the versions after a subject's last entry. Earlier
 * versions stay, because a file may list only the current one.
 */
final class SchemaDeletions {
    private final Plan plan;
    private final ClusterFile wanted;
    private final RegistryContents registry;
    private final Versions versions;
    private final SchemaSettingsPlan settings;
    private final boolean prune;
    private final Set<VersionKey> listed = new HashSet<>();
    private final Map<String, Integer> lastListed = new HashMap<>();

    /** Deleted before other steps, with the entry that needs it. */
    private final Map<VersionKey, String> moved = new HashMap<>();

    SchemaDeletions(
            Plan plan,
            ClusterFile wanted,
            RegistryContents registry,
            Versions versions,
            SchemaSettingsPlan settings,
            boolean prune) {
        this.plan = plan;
        this.wanted = wanted;
        this.registry = registry;
        this.versions = versions;
        this.settings = settings;
        this.prune = prune;
    }

    /** The version of an entry, in the order of the files. */
    void keep(VersionKey version) {
        listed.add(version);
        lastListed.put(version.subject(), version.number());
    }

    /** Deletes a version so that it can be registered again, and says whether it may. */
    boolean deleteNow(SchemaEntry entry, VersionKey key, boolean exists) {
        if (registry.mirrored().contains(key.subject())) {
            return false;
        }
        delete(key, "version " + key.number() + ", to register it again as the latest", exists);
        if (prune) {
            versions.get(key)
                    .ifPresent(version ->
                            versions.put(version.toBuilder().setDeleted(true).build()));
            moved.put(key, entry.where());
        }
        return prune;
    }

    void add() {
        List<SchemaVersion> live = new ArrayList<>(versions.inOrder());
        live.removeIf(SchemaVersion::getDeleted);
        // Each before what it references.
        Collections.reverse(live);
        Set<String> subjects = unlistedSubjects(live);
        Set<VersionKey> single = unlistedVersions(live);
        spareReferenced(live, subjects, single);
        Map<String, Long> left =
                live.stream().collect(Collectors.groupingBy(SchemaVersion::getSubject, Collectors.counting()));
        for (SchemaVersion version : live) {
            String subject = version.getSubject();
            boolean last = left.merge(subject, -1L, Long::sum) == 0;
            if (subjects.contains(subject) && last) {
                delete(new VersionKey(subject, 0), "", true);
            } else if (single.contains(VersionKey.of(version))
                    || (subjects.contains(subject)
                            && Versions.references(version)
                                    .anyMatch(key -> !key.subject().equals(subject)
                                            && (subjects.contains(key.subject()) || single.contains(key))))) {
                delete(VersionKey.of(version), "version " + version.getVersion(), true);
            }
        }
        if (!prune) {
            lastListed.forEach(this::reportLatest);
        }
    }

    private void reportLatest(String subject, int number) {
        int latest = versions.version(subject, -1).getVersion();
        if (latest != number && !registry.mirrored().contains(subject)) {
            plan.notes()
                    .add("the latest version of " + Values.shown(subject) + " stays " + latest
                            + ", although its last entry is version " + number + "; " + Plan.PRUNE + " changes that");
        }
    }

    private Set<String> unlistedSubjects(List<SchemaVersion> live) {
        Set<String> subjects = live.stream().map(SchemaVersion::getSubject).collect(Collectors.toSet());
        wanted.schemas().forEach(entry -> subjects.remove(entry.subject()));
        subjects.removeIf(this::isKept);
        return subjects;
    }

    private boolean isKept(String subject) {
        return registry.mirrored().contains(subject)
                || wanted.keepTopics().stream().anyMatch(keep -> keep.test(subject.replaceFirst("-(key|value)$", "")));
    }

    private Set<VersionKey> unlistedVersions(List<SchemaVersion> live) {
        Map<String, Integer> last = new HashMap<>(lastListed);
        Set<VersionKey> single = new HashSet<>();
        wanted.schemas().stream().filter(SchemaEntry::deleted).forEach(entry -> {
            last.putIfAbsent(entry.subject(), 0);
            Optional.ofNullable(entry.exported())
                    .flatMap(exported -> versions.get(VersionKey.of(exported)))
                    .filter(entry::is)
                    .ifPresent(version -> single.add(VersionKey.of(version)));
        });
        live.stream()
                .filter(version -> version.getVersion() > last.getOrDefault(version.getSubject(), Integer.MAX_VALUE))
                .forEach(version -> single.add(VersionKey.of(version)));
        single.removeIf(key -> listed.contains(key) || isKept(key.subject()));
        return single;
    }

    /** A subject that is referenced stays as a whole. */
    private void spareReferenced(List<SchemaVersion> live, Set<String> subjects, Set<VersionKey> single) {
        live.forEach(version -> Versions.references(version)
                .filter(moved::containsKey)
                .forEach(key -> refuse(moved.getOrDefault(key, ""), key, version)));
        Deque<SchemaVersion> staying = live.stream()
                .filter(version -> !subjects.contains(version.getSubject()) && !single.contains(VersionKey.of(version)))
                .collect(Collectors.toCollection(ArrayDeque::new));
        while (!staying.isEmpty()) {
            SchemaVersion version = staying.remove();
            Versions.references(version).forEach(key -> {
                if (subjects.remove(key.subject())) {
                    versions.live(key.subject()).forEach(staying::add);
                } else if (prune && single.contains(key)) {
                    refuse(Plan.PRUNE, key, version);
                }
            });
        }
    }

    private void refuse(String where, VersionKey going, SchemaVersion referrer) {
        plan.refuse(
                where,
                going + " would be deleted, to make the subject's last entry its latest version, but "
                        + VersionKey.of(referrer)
                        + " references it; delete that first, or list the versions in their order");
    }

    /** The number 0 stands for the subject. */
    private void delete(VersionKey key, String detail, boolean exists) {
        DeleteSchemaVersionsRequest request = DeleteSchemaVersionsRequest.newBuilder()
                .setSubject(key.subject())
                .setVersion(key.number())
                .build();
        if (prune && registry.validated().contains(key.subject())) {
            plan.notes()
                    .add("the topic of " + Values.shown(key.subject())
                            + " validates records, and will refuse those with "
                            + (key.number() == 0 ? "any of its schemas" : "the ID of version " + key.number()));
        }
        if (prune && exists) {
            Set<ErrorCode> ignored = new HashSet<>(settings.lifted(key.subject()));
            ignored.add(ErrorCode.SCHEMA_REFERENCED);
            plan.check(
                    Plan.PRUNE,
                    Plan.ignoring(
                            ignored,
                            admin -> admin.schemas()
                                    .delete(request.toBuilder()
                                            .setValidateOnly(true)
                                            .build())));
        }
        plan.deletion(
                prune,
                List.of(new Change(Change.Action.delete, SchemaPlan.KIND, key.subject(), detail)),
                admin -> admin.schemas().delete(request));
    }
}
