package io.lograft.cli.apply;

import io.lograft.base.ErrorCode;
import io.lograft.cli.common.Connection;
import io.lograft.client.SchemaAdmin;
import io.lograft.client.TopicDescription;
import io.lograft.proto.ValidationLevel;
import io.lograft.proto.v1.DescribeSchemaSettingsRequest;
import io.lograft.proto.v1.ListSchemaVersionsRequest;
import io.lograft.proto.v1.SchemaSettings;
import io.lograft.proto.v1.SchemaVersion;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the schema registry has, as far as the caller may see it.
 *
 * @param versions with the soft-deleted ones
 * @param settings of the subjects that have their own; the registry's are under the empty name
 * @param mirrored the subjects of mirror topics
 * @param validated the subjects whose topics accept only records with a registered schema
 */
record RegistryContents(
        List<SchemaVersion> versions,
        Map<String, SchemaSettings> settings,
        Set<String> mirrored,
        Set<String> validated) {
    static final RegistryContents EMPTY = new RegistryContents(List.of(), Map.of(), Set.of(), Set.of());

    private static final int CALLS_AT_ONCE = 16;

    /** {@code listed} are further subjects whose settings are wanted. A node of 0.2.0 lists none that has only settings. */
    static RegistryContents read(
            SchemaAdmin schemas, Set<Section> sections, Stream<String> listed, List<TopicDescription> topics) {
        try {
            if (!sections.contains(Section.schemas)) {
                return sections.contains(Section.registry)
                        ? new RegistryContents(List.of(), settings(schemas, List.of("")), Set.of(), Set.of())
                        : EMPTY;
            }
            List<SchemaVersion> versions = schemas.list(ListSchemaVersionsRequest.newBuilder()
                            .setIncludeDeleted(true)
                            .setWithSchemas(true)
                            .build())
                    .join();
            List<String> subjects = Stream.of(
                            Stream.of(""),
                            versions.stream().map(SchemaVersion::getSubject),
                            listed,
                            withSettings(schemas).stream())
                    .flatMap(names -> names)
                    .distinct()
                    .toList();
            return new RegistryContents(
                    versions,
                    settings(schemas, subjects),
                    topics.stream()
                            .filter(topic -> !topic.link().isEmpty())
                            .flatMap(topic -> Stream.of(topic.name() + "-key", topic.name() + "-value"))
                            .collect(Collectors.toSet()),
                    topics.stream().flatMap(RegistryContents::validated).collect(Collectors.toSet()));
        } catch (CompletionException failure) {
            if (Connection.isRefusal(failure, ErrorCode.UNSUPPORTED_VERSION)) {
                return EMPTY;
            }
            throw failure;
        }
    }

    private static Stream<String> validated(TopicDescription topic) {
        Map<String, String> configs = new HashMap<>(topic.inheritedConfigs());
        configs.putAll(topic.configs());
        return Map.of("-key", ValidationLevel.ofKeys(configs), "-value", ValidationLevel.ofValues(configs))
                .entrySet()
                .stream()
                .filter(side -> side.getValue() != ValidationLevel.NONE)
                .map(side -> topic.name() + side.getKey());
    }

    private static List<String> withSettings(SchemaAdmin schemas) {
        List<String> all = new ArrayList<>();
        List<String> page;
        do {
            page = schemas.describeSettings(DescribeSchemaSettingsRequest.newBuilder()
                            .setListAfter(all.isEmpty() ? "" : all.get(all.size() - 1))
                            .build())
                    .join()
                    .getSubjectsList();
        } while (all.addAll(page));
        return all;
    }

    private static Map<String, SchemaSettings> settings(SchemaAdmin schemas, List<String> subjects) {
        Map<String, SchemaSettings> settings = new ConcurrentSkipListMap<>();
        for (int from = 0; from < subjects.size(); from += CALLS_AT_ONCE) {
            CompletableFuture.allOf(subjects.subList(from, Math.min(subjects.size(), from + CALLS_AT_ONCE)).stream()
                            .map(subject -> schemas.describeSettings(DescribeSchemaSettingsRequest.newBuilder()
                                            .setSubject(subject)
                                            .build())
                                    .thenAccept(found -> settings.put(subject, found.getOwn())))
                            .toArray(CompletableFuture<?>[]::new))
                    .join();
        }
        settings.values().removeIf(SchemaSettings.getDefaultInstance()::equals);
        return settings;
    }

    SchemaSettings own(String subject) {
        return settings.getOrDefault(subject, SchemaSettings.getDefaultInstance());
    }

    boolean hasSubjects() {
        return !versions.isEmpty() || settings.keySet().stream().anyMatch(subject -> !subject.isEmpty());
    }
}
