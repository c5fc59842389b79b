package io.lograft.features.links.schemas;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.FeatureLevel;
import io.lograft.metadata.image.LevelRecords;
import io.lograft.metadata.schema.AlterSchemaSettings;
import io.lograft.metadata.schema.DeleteSchemaVersions;
import io.lograft.metadata.schema.RegisterSchema;
import io.lograft.metadata.schema.Subjects;
import io.lograft.proto.internal.v1.SchemaRegistration;
import io.lograft.proto.metadata.v1.LinkRecord;
import io.lograft.proto.metadata.v1.MetadataRecord;
import io.lograft.proto.metadata.v1.StoredLink;
import io.lograft.proto.metadata.v1.StoredVersion;
import io.lograft.proto.v1.AlterSchemaSettingsRequest;
import io.lograft.proto.v1.ClusterLink;
import io.lograft.proto.v1.DeleteSchemaVersionsRequest;
import io.lograft.proto.v1.RegisterSchemaRequest;
import io.lograft.proto.v1.Schema;
import io.lograft.proto.v1.SchemaSettings;
import io.lograft.proto.v1.SchemaVersion;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** The controller's registry, without parsing, on either side of a link. Counts the link's requests. */
final class MemoryRegistry implements SourceRegistry, LocalRegistry {
    private final Set<String> hidden = new HashSet<>();
    private ClusterImage image = ClusterImage.EMPTY;
    private final Queue<Set<Integer>> staleNumbers = new ArrayDeque<>();
    private Consumer<RegisterSchemaRequest> beforeRegistration = request -> {};
    private boolean lists = true;
    private int requests;

    MemoryRegistry(int level) {
        upgrade(level);
    }

    void upgrade(int level) {
        MetadataRecord record = MetadataRecord.newBuilder()
                .setFeatureLevel(LevelRecords.record(new FeatureLevel(level, "")))
                .build();
        image = image.apply(List.of(record), image.version() + 1, 1);
    }

    MemoryRegistry linked(String name) {
        StoredLink.Builder link = StoredLink.newBuilder()
                .setLink(ClusterLink.newBuilder().setName(name).setSchemas(true));
        commit(List.of(MetadataRecord.newBuilder()
                .setLinks(LinkRecord.newBuilder().addLinks(link))
                .build()));
        return this;
    }

    private void commit(List<MetadataRecord> records) {
        records.forEach(record -> assertTrue(image.level().allows(record)));
        image = image.apply(records, image.version() + 1, 1);
    }

    ClusterImage image() {
        return image;
    }

    int requests() {
        return requests;
    }

    void withoutList() {
        lists = false;
    }

    void hide(String subject) {
        hidden.add(subject);
    }

    /** Queues a response to a request for a subject's numbers. */
    void listOnce(Integer... numbers) {
        staleNumbers.add(Set.of(numbers));
    }

    void failToRegister(String text, ErrorCode code) {
        beforeRegistration = request -> {
            if (request.getSchema().getText().equals(text)) {
                throw new LograftException(code, "not now");
            }
        };
    }

    void recover() {
        beforeRegistration = request -> {};
    }

    void add(String subject, String text) {
        register(RegisterSchemaRequest.newBuilder()
                .setSubject(subject)
                .setSchema(Schema.newBuilder().setText(text))
                .build());
    }

    /** 0 stands for all versions. */
    void remove(String subject, int version, boolean permanent) {
        var request =
                DeleteSchemaVersionsRequest.newBuilder().setSubject(subject).setVersion(version);
        delete(request.build());
        if (permanent) {
            delete(request.setPermanent(true).build());
        }
    }

    /** Each version as a line. */
    List<String> all() {
        return image.schemas().subjects().values().stream()
                .flatMap(versions -> versions.values().stream())
                .map(version -> version.getSubject() + " " + version.getVersion() + " "
                        + image.schemas()
                                .schemas()
                                .get(version.getId())
                                .getSchema()
                                .getText()
                        + (version.getDeleted() ? " deleted" : ""))
                .toList();
    }

    @Override
    public void register(RegisterSchemaRequest request) {
        requests++;
        beforeRegistration.accept(request);
        UUID fingerprint = UUID.nameUUIDFromBytes(request.getSchema().getText().getBytes(StandardCharsets.UTF_8));
        SchemaRegistration registration = SchemaRegistration.newBuilder()
                .setRequest(request)
                .setFingerprint(ByteString.copyFromUtf8(fingerprint.toString()))
                .build();
        commit(RegisterSchema.decide(image, RegisterSchema.withBasis(image.schemas(), registration))
                .records());
    }

    @Override
    public void delete(DeleteSchemaVersionsRequest request) {
        requests++;
        commit(DeleteSchemaVersions.decide(image, request).records());
    }

    @Override
    public void alter(AlterSchemaSettingsRequest request) {
        requests++;
        commit(AlterSchemaSettings.decide(image, request).records());
    }

    @Override
    public Set<String> subjects() {
        requests++;
        Set<String> visible = new HashSet<>(image.schemas().subjects().keySet());
        visible.removeAll(hidden);
        return visible;
    }

    @Override
    public List<SchemaVersion> highest(int offset, int limit) {
        requests++;
        return image.schemas().subjects().values().stream()
                .map(versions ->
                        Subjects.describe(image.schemas(), versions.lastEntry().getValue(), false))
                .filter(version -> lists && !hidden.contains(version.getSubject()))
                .skip(offset)
                .limit(limit)
                .toList();
    }

    @Override
    public Set<Integer> numbers(String subject, boolean withDeleted) {
        requests++;
        if (hidden.contains(subject)) {
            throw new LograftException(ErrorCode.NOT_ALLOWED, "the subject is hidden");
        }
        if (!staleNumbers.isEmpty()) {
            return staleNumbers.remove();
        }
        return Subjects.newestFirst(image.schemas(), subject, withDeleted)
                .map(StoredVersion::getVersion)
                .collect(Collectors.toSet());
    }

    @Override
    public SchemaVersion version(String subject, int number) {
        requests++;
        return Subjects.describe(image.schemas(), Subjects.version(image.schemas(), subject, number, true), true);
    }

    @Override
    public SchemaSettings settings(String subject) {
        requests++;
        return Subjects.own(image.schemas(), subject);
    }
}
