package io.lograft.features.links.schemas;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.text.Values;
import io.lograft.features.links.copy.LinkedSubjects;
import io.lograft.metadata.image.SchemaImage;
import io.lograft.metadata.schema.Subjects;
import io.lograft.proto.metadata.v1.StoredVersion;
import io.lograft.proto.v1.AlterSchemaSettingsRequest;
import io.lograft.proto.v1.DeleteSchemaVersionsRequest;
import io.lograft.proto.v1.RegisterSchemaRequest;
import io.lograft.proto.v1.SchemaReference;
import io.lograft.proto.v1.SchemaSettings;
import io.lograft.proto.v1.SchemaVersion;
import io.lograft.serde.OtherRegistry;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Brings some subjects into line with a source's: imports versions with their IDs, and follows deletions and settings. Every deletion is a soft one
 * here, because mirrored records may carry the ID. Used once, and blocks.
 */
final class SubjectCopy {
    private static final int READERS_MAX = 8;

    private final SourceRegistry source;
    private final LocalRegistry registry;
    private final LinkedSubjects local;
    private final SchemaImage image;
    private final Executor readers;
    private final Map<String, SourceSubject> subjects = new ConcurrentSkipListMap<>();
    private final Map<String, LograftException> refusals = new ConcurrentSkipListMap<>();
    private final Map<String, Map<Integer, Integer>> numbers = new HashMap<>();

    SubjectCopy(SourceRegistry source, LocalRegistry registry, LinkedSubjects local, Executor readers) {
        this.source = source;
        this.registry = registry;
        this.local = local;
        this.image = local.image().schemas();
        this.readers = readers;
    }

    /**
     * Returns the refusals by subject; one holds up no other. Throws if a registry is unavailable.
     *
     * @param inFull the subjects in which every ID is compared
     */
    Map<String, LograftException> follow(Collection<String> names, int turn, Predicate<String> inFull) {
        read(names, turn, inFull);
        eachImport(request -> registry.register(request.build()));
        delete(notLive().filter(this::isShownAsDeleted));
        subjects.values().stream()
                .filter(SourceSubject::exists)
                .forEach(subject -> attempt(subject.name(), () -> configure(subject.name(), subject.settings())));
        attempt("", () -> configure("", source.settings("")));
        return refusals;
    }

    /** After {@link #follow}, the live copies of which the source has shown no trace. */
    Stream<StoredVersion> absent() {
        return notLive().filter(version -> !isShownAsDeleted(version));
    }

    /** A referrer usually has the higher ID. One that stays keeps what it references. */
    void delete(Stream<StoredVersion> versions) {
        versions.sorted(Comparator.comparingInt(StoredVersion::getId).reversed())
                .forEach(version -> attempt(version.getSubject(), () -> delete(version)));
    }

    /** Changes nothing. Only an ID that is taken can conflict. Versions with references can be judged only once these are copied. */
    Map<String, LograftException> check(Collection<String> names) {
        read(names, 0, name -> false);
        eachImport(request -> {
            if (image.schemas().containsKey(request.getId())
                    && request.getSchema().getReferencesList().stream()
                            .allMatch(reference ->
                                    image.versions(reference.getSubject()).containsKey(reference.getVersion()))) {
                registry.register(request.setValidateOnly(true).build());
            }
        });
        return refusals;
    }

    /** With the subjects that new versions reference. */
    private void read(Collection<String> names, int turn, Predicate<String> inFull) {
        for (Collection<String> unread = names; !unread.isEmpty(); ) {
            Queue<String> queue = new ConcurrentLinkedQueue<>(unread);
            Runnable reader = () -> Stream.generate(queue::poll)
                    .takeWhile(name -> name != null)
                    .forEach(name -> attempt(
                            name,
                            () -> subjects.put(
                                    name, SourceSubject.read(source, local, name, turn, inFull.test(name)))));
            CompletableFuture.allOf(Stream.generate(() -> CompletableFuture.runAsync(reader, readers))
                            .limit(Math.min(READERS_MAX, unread.size()))
                            .toArray(CompletableFuture<?>[]::new))
                    .join();
            unread = fresh().flatMap(version -> references(version).stream())
                    .map(SchemaReference::getSubject)
                    .filter(name -> !subjects.containsKey(name) && !refusals.containsKey(name))
                    .distinct()
                    .toList();
        }
        subjects.forEach((name, subject) -> numbers.put(name, LocalVersions.numbers(subject, local)));
    }

    private Stream<SchemaVersion> fresh() {
        return subjects.values().stream().flatMap(subject -> subject.fresh().stream());
    }

    private static List<SchemaReference> references(SchemaVersion version) {
        return version.getRegistered().getSchema().getReferencesList();
    }

    /** Each after its references. The highest ID goes first, so that the cluster assigns none of the others meanwhile. */
    private void eachImport(Consumer<RegisterSchemaRequest.Builder> action) {
        Map<Map.Entry<String, Integer>, SchemaVersion> waiting = new HashMap<>();
        fresh().forEach(version -> waiting.put(Map.entry(version.getSubject(), version.getVersion()), version));
        Set<SchemaVersion> ordered = new LinkedHashSet<>();
        fresh().sorted(Comparator.comparingInt(
                        version -> -version.getRegistered().getId()))
                .forEach(version -> visit(Map.entry(version.getSubject(), version.getVersion()), waiting, ordered));
        ordered.forEach(version -> attempt(version.getSubject(), () -> action.accept(request(version))));
    }

    private static void visit(
            Map.Entry<String, Integer> key,
            Map<Map.Entry<String, Integer>, SchemaVersion> waiting,
            Set<SchemaVersion> ordered) {
        SchemaVersion version = waiting.remove(key);
        if (version != null) {
            references(version)
                    .forEach(reference ->
                            visit(Map.entry(reference.getSubject(), reference.getVersion()), waiting, ordered));
            ordered.add(version);
        }
    }

    private RegisterSchemaRequest.Builder request(SchemaVersion version) {
        int number = here(version.getSubject(), version.getVersion());
        // Its ID is needed, but it must not become the latest version of a local topic.
        boolean displaces = number != version.getVersion() && local.isLocal(version.getSubject());
        StoredVersion copy = image.versions(version.getSubject()).get(number);
        boolean staysDeleted = copy != null && copy.getDeleted() && !local.isFollowed(version.getSubject());
        RegisterSchemaRequest.Builder request = OtherRegistry.request(version)
                .setVersion(number)
                .setDeleted(version.getDeleted() || displaces || staysDeleted)
                .setLink(local.mark())
                .setSourceVersion(version.getVersion());
        request.getSchemaBuilder()
                .getReferencesBuilderList()
                .forEach(reference -> reference.setVersion(here(reference.getSubject(), reference.getVersion())));
        return request;
    }

    private int here(String subject, int number) {
        Integer found = numbers.getOrDefault(subject, Map.of()).get(number);
        if (found == null) {
            throw new LograftException(
                    ErrorCode.LINK_REFUSED,
                    "it references version " + number + " of " + Values.shown(subject)
                            + ", which the link cannot read at the source; check the link's rights there");
        }
        return found;
    }

    /** Whether the source has soft-deleted it, or has given its number to a version that is now here. */
    private boolean isShownAsDeleted(StoredVersion version) {
        Map<Integer, Integer> shown = numbers.getOrDefault(version.getSubject(), Map.of());
        return shown.containsValue(version.getVersion())
                || (shown.containsKey(version.getSourceVersion()) && !refusals.containsKey(version.getSubject()));
    }

    private Stream<StoredVersion> notLive() {
        return subjects.values().stream()
                .filter(subject -> local.isFollowed(subject.name()))
                .flatMap(this::deleted);
    }

    /** The live local versions that the source has soft-deleted, and the link's copies that it has removed. */
    private Stream<StoredVersion> deleted(SourceSubject subject) {
        Set<Integer> known = new HashSet<>();
        Set<Integer> live = new HashSet<>();
        numbers.getOrDefault(subject.name(), Map.of()).forEach((theirs, own) -> {
            known.add(own);
            if (subject.live().contains(theirs)) {
                live.add(own);
            }
        });
        long mark = local.mark();
        return Subjects.newestFirst(image, subject.name(), false)
                .filter(version -> !live.contains(version.getVersion()))
                .filter(version -> known.contains(version.getVersion()) || (mark != 0 && version.getLink() == mark));
    }

    private void delete(StoredVersion version) {
        try {
            registry.delete(DeleteSchemaVersionsRequest.newBuilder()
                    .setSubject(version.getSubject())
                    .setVersion(version.getVersion())
                    .build());
        } catch (LograftException refused) {
            // A promotion and a round can both delete it. A referrer may go in a later round.
            if (refused.code() != ErrorCode.SCHEMA_DELETION_ORDER && refused.code() != ErrorCode.SCHEMA_REFERENCED) {
                throw refused;
            }
        }
    }

    /** The mode is each cluster's own. */
    private void configure(String subject, SchemaSettings wanted) {
        SchemaSettings own = Subjects.own(image, subject);
        if ((local.isFollowed(subject) || own.equals(SchemaSettings.getDefaultInstance()))
                && !own.toBuilder().clearMode().build().equals(wanted)) {
            registry.alter(AlterSchemaSettingsRequest.newBuilder()
                    .setSubject(subject)
                    .setClearConfig(true)
                    .setSet(wanted)
                    .build());
        }
    }

    private void attempt(String subject, Runnable work) {
        try {
            work.run();
        } catch (LograftException refused) {
            if (refused.code().retriable()) {
                throw refused;
            }
            refusals.putIfAbsent(
                    subject,
                    new LograftException(
                            refused.code(),
                            (subject.isEmpty() ? "the registry" : "subject " + Values.shown(subject)) + ": "
                                    + refused.getMessage()));
        }
    }
}
