package io.lograft.metadata.image;

import com.google.protobuf.ByteString;
import io.lograft.proto.metadata.v1.SchemaRecord;
import io.lograft.proto.metadata.v1.StoredSchema;
import io.lograft.proto.metadata.v1.StoredSchemaSettings;
import io.lograft.proto.metadata.v1.StoredVersion;
import io.lograft.proto.v1.SchemaSettings;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.pcollections.PSortedMap;
import org.pcollections.PSortedSet;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * The schema registry. An unchanged one is the same object in the next {@link ClusterImage}. Immutable.
 *
 * @param settings by subject; those of the registry are under the empty name
 * @param identities each ID under its GUID and under its fingerprint
 * @param uses each version, by its ID
 * @param references each referenced version, with the ID that references it
 * @param bytes about what all of this takes
 */
@NullMarked
public record SchemaImage(
        PSortedMap<Integer, StoredSchema> schemas,
        PSortedMap<String, PSortedMap<Integer, StoredVersion>> subjects,
        PSortedMap<String, SchemaSettings> settings,
        PSortedSet<Link> identities,
        PSortedSet<Link> uses,
        PSortedSet<Link> references,
        long bytes) {
    private static final Comparator<Link> BY_NAME =
            Comparator.comparing(Link::name).thenComparingInt(Link::version).thenComparingInt(Link::id);

    public static final SchemaImage EMPTY = new SchemaImage(
            TreePMap.empty(),
            TreePMap.empty(),
            TreePMap.empty(),
            TreePSet.empty(BY_NAME),
            TreePSet.empty(Comparator.comparingInt(Link::id).thenComparing(BY_NAME)),
            TreePSet.empty(BY_NAME),
            0);

    private static final int ENTRY_BYTES = 200;
    private static final int RUN_BYTES = 1 << 20;

    /** An entry of an index. */
    public record Link(String name, int version, int id) {}

    /** With the soft-deleted ones; empty for an unknown subject. */
    public PSortedMap<Integer, StoredVersion> versions(String subject) {
        return subjects.getOrDefault(subject, TreePMap.empty());
    }

    public int highestId() {
        return schemas.isEmpty() ? 0 : schemas.lastKey();
    }

    /** Also those that have no version any more. An import can give one schema several IDs. */
    public Stream<StoredSchema> withGuid(String guid) {
        return linked(identities, guid, 0).map(schemas::get);
    }

    /** As {@link #withGuid}. */
    public Stream<StoredSchema> withFingerprint(ByteString fingerprint) {
        return withGuid(hex(fingerprint));
    }

    /** The versions that have this schema, by subject. */
    public Stream<StoredVersion> usesOf(int id) {
        return usesFrom(id, "");
    }

    /** Those of {@link #usesOf(int)} in one subject. */
    public Stream<StoredVersion> usesOf(int id, String subject) {
        return usesFrom(id, subject).takeWhile(version -> version.getSubject().equals(subject));
    }

    private Stream<StoredVersion> usesFrom(int id, String subject) {
        return Stream.iterate(
                        uses.ceiling(new Link(subject, 0, id)), link -> link != null && link.id == id, uses::higher)
                .map(link -> versions(link.name).get(link.version));
    }

    /** The IDs of the schemas that reference this version. */
    public Stream<Integer> referrers(StoredVersion version) {
        return linked(references, version.getSubject(), version.getVersion());
    }

    private static Stream<Integer> linked(PSortedSet<Link> index, String name, int version) {
        return Stream.iterate(
                        index.ceiling(new Link(name, version, 0)),
                        link -> link != null && link.name.equals(name) && link.version == version,
                        index::higher)
                .map(Link::id);
    }

    private static String hex(ByteString fingerprint) {
        return HexFormat.of().formatHex(fingerprint.toByteArray());
    }

    public SchemaImage apply(SchemaRecord record) {
        SchemaImage image = this;
        for (StoredSchema schema : record.getSchemasList()) {
            image = image.with(schema);
        }
        for (StoredVersion version : record.getVersionsList()) {
            image = image.with(version, true);
        }
        for (StoredVersion version : record.getRemovedVersionsList()) {
            image = image.with(version, false);
        }
        for (StoredSchemaSettings stored : record.getSettingsList()) {
            image = image.with(stored.getSubject(), stored.getSettings());
        }
        return image;
    }

    private SchemaImage with(StoredSchema schema) {
        StoredSchema before = schemas.get(schema.getId());
        return new SchemaImage(
                schemas.plus(schema.getId(), schema),
                subjects,
                settings,
                identities
                        .plus(new Link(schema.getGuid(), 0, schema.getId()))
                        .plus(new Link(hex(schema.getFingerprint()), 0, schema.getId())),
                uses,
                (before == null ? references : references.minusAll(links(before))).plusAll(links(schema)),
                bytes + bytes(schema) - (before == null ? 0 : bytes(before)));
    }

    private static List<Link> links(StoredSchema schema) {
        return schema.getSchema().getReferencesList().stream()
                .map(reference -> new Link(reference.getSubject(), reference.getVersion(), schema.getId()))
                .toList();
    }

    private static long bytes(StoredSchema schema) {
        return schema.getSerializedSize()
                + ENTRY_BYTES * (2L + schema.getSchema().getReferencesCount());
    }

    private SchemaImage with(StoredVersion version, boolean present) {
        String subject = version.getSubject();
        PSortedMap<Integer, StoredVersion> before = versions(subject);
        PSortedMap<Integer, StoredVersion> after =
                present ? before.plus(version.getVersion(), version) : before.minus(version.getVersion());
        Link use = new Link(subject, version.getVersion(), version.getId());
        return new SchemaImage(
                schemas,
                after.isEmpty() ? subjects.minus(subject) : subjects.plus(subject, after),
                settings,
                identities,
                present ? uses.plus(use) : uses.minus(use),
                references,
                bytes + (long) (after.size() - before.size()) * (ENTRY_BYTES + 2 * subject.length()));
    }

    private SchemaImage with(String subject, SchemaSettings own) {
        PSortedMap<String, SchemaSettings> after =
                own.getSerializedSize() == 0 ? settings.minus(subject) : settings.plus(subject, own);
        long added = (long) (after.size() - settings.size()) * (ENTRY_BYTES + 2 * subject.length());
        return new SchemaImage(schemas, subjects, after, identities, uses, references, bytes + added);
    }

    /** The items of a snapshot. */
    public List<SchemaRecord> records() {
        Iterator<SchemaRecord.Builder> parts = Stream.of(
                        schemas.values().stream()
                                .map(schema -> SchemaRecord.newBuilder().addSchemas(schema)),
                        subjects.values().stream()
                                .flatMap(versions -> versions.values().stream())
                                .map(version -> SchemaRecord.newBuilder().addVersions(version)),
                        settings.entrySet().stream()
                                .map(own -> SchemaRecord.newBuilder()
                                        .addSettings(StoredSchemaSettings.newBuilder()
                                                .setSubject(own.getKey())
                                                .setSettings(own.getValue()))))
                .flatMap(Function.identity())
                .iterator();
        List<SchemaRecord> records = new ArrayList<>();
        while (parts.hasNext()) {
            SchemaRecord.Builder run = SchemaRecord.newBuilder();
            for (int size = 0; size < RUN_BYTES && parts.hasNext(); ) {
                SchemaRecord part = parts.next().build();
                size += part.getSerializedSize();
                run.mergeFrom(part);
            }
            records.add(run.build());
        }
        return records;
    }

    @Override
    public String toString() {
        return schemas.size() + " schema IDs, " + subjects.size() + " subjects";
    }
}
