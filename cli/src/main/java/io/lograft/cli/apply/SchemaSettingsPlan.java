package io.lograft.cli.apply;

import io.lograft.base.ErrorCode;
import io.lograft.proto.v1.AlterSchemaSettingsRequest;
import io.lograft.proto.v1.SchemaCompatibility;
import io.lograft.proto.v1.SchemaMode;
import io.lograft.proto.v1.SchemaSettings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The part of a {@link Plan} about the settings of subjects and of the registry. A mode that refuses changes ends first, and begins last. */
final class SchemaSettingsPlan {
    private static final String MODE = "mode";
    private static final SchemaSettings DEFAULTS = SchemaSettings.newBuilder()
            .setCompatibility(SchemaCompatibility.SCHEMA_COMPATIBILITY_BACKWARD)
            .setMode(SchemaMode.SCHEMA_MODE_READWRITE)
            .build();

    private final Plan plan;
    private final RegistryContents registry;
    private final Map<String, String> places = new HashMap<>();

    /** What the plan leaves the listed subjects. */
    private final Map<String, SchemaSettings> after = new TreeMap<>();

    SchemaSettingsPlan(Plan plan, ClusterFile wanted, RegistryContents registry, boolean prune) {
        this.plan = plan;
        this.registry = registry;
        wanted.schemas().forEach(this::add);
        after.replaceAll((subject, listed) -> {
            SchemaSettings kept =
                    registry.own(subject).toBuilder().mergeFrom(listed).build();
            // Files without that section may leave the settings to somebody else.
            if (registry.mirrored().contains(subject) || !wanted.sections().contains(Section.registry)) {
                return kept;
            }
            if (!prune) {
                plan.unlisted().addAll(changes(subject, kept, listed, key -> true));
            }
            return prune ? listed : kept;
        });
    }

    private void add(SchemaEntry entry) {
        SchemaSettings before = after.getOrDefault(entry.subject(), SchemaSettings.getDefaultInstance());
        SchemaSettings both = entry.settings().toBuilder().mergeFrom(before).build();
        changes(entry.subject(), both.toBuilder().mergeFrom(entry.settings()).build(), both, key -> true)
                .forEach(conflict -> plan.refuse(
                        entry.where(),
                        "the entry contradicts " + places.get(entry.subject()) + " (" + conflict.detail()
                                + "); give one value"));
        if (before.equals(SchemaSettings.getDefaultInstance())) {
            places.put(entry.subject(), entry.where());
        }
        after.put(entry.subject(), both);
    }

    SchemaCompatibility level(String subject) {
        return inForce(subject).getCompatibility();
    }

    private SchemaSettings inForce(String subject) {
        SchemaSettings all = after.getOrDefault("", registry.own(""));
        SchemaSettings.Builder settings =
                DEFAULTS.toBuilder().mergeFrom(all).mergeFrom(after.getOrDefault(subject, registry.own(subject)));
        return (all.getMode() == SchemaMode.SCHEMA_MODE_READONLY_OVERRIDE ? settings.setMode(all.getMode()) : settings)
                .build();
    }

    /** Whether the plan changes what applies to the subject, so that the cluster cannot judge its schemas yet. */
    boolean changes(String subject) {
        return Stream.of("", subject)
                .anyMatch(name -> !registry.own(name).equals(after.getOrDefault(name, registry.own(name))));
    }

    /** The refusals that the plan removes before it changes the subject. */
    Set<ErrorCode> lifted(String subject) {
        boolean opened = Stream.of("", subject)
                .anyMatch(name -> isOpen(name)
                        && registry.own(name).getMode()
                                != after.getOrDefault(name, registry.own(name)).getMode());
        return opened ? Set.of(ErrorCode.SCHEMA_CHANGE_REFUSED) : Set.of();
    }

    private boolean isOpen(String subject) {
        return inForce(subject).getMode() == SchemaMode.SCHEMA_MODE_READWRITE;
    }

    void open() {
        after.keySet().stream().filter(this::isOpen).forEach(this::setMode);
    }

    void close() {
        after.keySet().stream().filter(Predicate.not(this::isOpen)).forEach(this::setMode);
    }

    private void setMode(String subject) {
        SchemaSettings wanted = Objects.requireNonNull(after.get(subject));
        alter(
                changes(subject, registry.own(subject), wanted, MODE::equals),
                AlterSchemaSettingsRequest.newBuilder()
                        .setSubject(subject)
                        .setClearMode(true)
                        .setForce(true)
                        .setSet(SchemaSettings.newBuilder().setMode(wanted.getMode())));
    }

    void configure() {
        after.forEach((subject, wanted) -> alter(
                changes(subject, registry.own(subject), wanted, Predicate.not(MODE::equals)),
                AlterSchemaSettingsRequest.newBuilder()
                        .setSubject(subject)
                        .setClearConfig(true)
                        .setSet(wanted.toBuilder().clearMode())));
    }

    private void alter(List<Change> changes, AlterSchemaSettingsRequest.Builder request) {
        if (changes.isEmpty()) {
            return;
        }
        plan.check(
                places.getOrDefault(request.getSubject(), Plan.PRUNE),
                Plan.ignoring(
                        lifted(request.getSubject()),
                        admin -> admin.schemas()
                                .alterSettings(
                                        request.clone().setValidateOnly(true).build())));
        plan.step(changes, admin -> admin.schemas().alterSettings(request.build()));
    }

    private static List<Change> changes(
            String subject, SchemaSettings before, SchemaSettings next, Predicate<String> keys) {
        Map<String, Object> from = SchemaEntries.settings(before);
        Map<String, Object> to = SchemaEntries.settings(next);
        return Stream.concat(from.keySet().stream(), to.keySet().stream())
                .distinct()
                .filter(key -> keys.test(key) && !Objects.equals(from.get(key), to.get(key)))
                .map(key -> new Change(
                        Change.Action.update,
                        subject.isEmpty() ? Section.registry.name() : SchemaPlan.KIND,
                        subject,
                        key + " " + from.getOrDefault(key, "(default)") + " -> " + to.getOrDefault(key, "(default)")))
                .toList();
    }
}
