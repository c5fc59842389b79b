package io.lograft.features.registry.calls;

import com.google.protobuf.ByteString;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.text.Values;
import io.lograft.broker.request.Request;
import io.lograft.broker.request.RequestKind;
import io.lograft.broker.request.Resource;
import io.lograft.metadata.image.SchemaImage;
import io.lograft.metadata.schema.Subjects;
import io.lograft.proto.metadata.v1.StoredSchema;
import io.lograft.proto.metadata.v1.StoredVersion;
import io.lograft.proto.v1.CheckSchemaRequest;
import io.lograft.proto.v1.CheckSchemaResponse;
import io.lograft.proto.v1.DescribeSchemaSettingsRequest;
import io.lograft.proto.v1.DescribeSchemaSettingsResponse;
import io.lograft.proto.v1.GetSchemaRequest;
import io.lograft.proto.v1.GetSchemaResponse;
import io.lograft.proto.v1.GetSchemaVersionRequest;
import io.lograft.proto.v1.GetSchemaVersionResponse;
import io.lograft.proto.v1.ListSchemaVersionsRequest;
import io.lograft.proto.v1.ListSchemaVersionsResponse;
import io.lograft.proto.v1.LookupSchemaRequest;
import io.lograft.proto.v1.LookupSchemaResponse;
import io.lograft.proto.v1.RegisteredSchema;
import io.lograft.proto.v1.Schema;
import io.lograft.proto.v1.SchemaReference;
import io.lograft.proto.v1.SchemaType;
import io.lograft.proto.v1.SchemaVersion;
import io.lograft.schema.ParsedSchemas;
import io.lograft.schema.Resolved;
import io.lograft.schema.protobuf.ProtobufSchema;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Answers questions about the registry from one image, for one caller. Methods throw {@link LograftException}. */
record SchemaReads(SchemaImage image, Request request, ParsedSchemas parsed, Runnable checkpoint) {
    private static final int PAGE_BYTES = 1 << 20;

    private boolean isVisible(StoredVersion version) {
        return isReadable(version.getSubject());
    }

    private boolean isReadable(String subject) {
        return request.allows(RequestKind.GET_SCHEMA, new Resource.Topic(Subjects.topic(subject)));
    }

    /** Parses a caller's schema. */
    Resolved resolve(Schema schema) {
        return Resolved.of(schema, readable());
    }

    Identity identity() {
        return new Identity(image, readable());
    }

    /** A schema may reference only what the caller can read. */
    private ImageSource readable() {
        return new ImageSource(() -> image, subject -> {
            if (!isReadable(subject)) {
                throw new LograftException(
                        ErrorCode.NOT_ALLOWED,
                        "the schema references the subject " + Values.shown(subject) + "; grant Describe on the topic "
                                + Values.shown(Subjects.topic(subject)));
            }
        });
    }

    GetSchemaResponse get(GetSchemaRequest message) {
        Stream<StoredSchema> candidates = message.hasGuid()
                ? image.withGuid(message.getGuid().toLowerCase(Locale.ROOT))
                        .filter(schema -> schema.getGuid().equalsIgnoreCase(message.getGuid()))
                : Stream.ofNullable(image.schemas().get(message.getId()));
        StoredSchema schema = visible(
                candidates, message.hasGuid() ? "GUID " + Values.shown(message.getGuid()) : "ID " + message.getId());
        return GetSchemaResponse.newBuilder()
                .setRegistered(formatted(Subjects.describe(schema, true), message.getSerialized()))
                .build();
    }

    private StoredSchema visible(Stream<StoredSchema> candidates, String name) {
        List<StoredSchema> present = candidates.filter(StoredSchema::hasSchema).toList();
        if (present.isEmpty()) {
            throw ImageSource.unknown(name);
        }
        return present.stream()
                .filter(schema -> image.usesOf(schema.getId()).anyMatch(this::isVisible))
                .findFirst()
                .orElseThrow(() -> new LograftException(
                        ErrorCode.NOT_ALLOWED,
                        "principal " + Values.shown(request.caller().peer().principal())
                                + " may not read the schema with the " + name
                                + "; grant it Describe on the topic of a subject that has the schema"));
    }

    private RegisteredSchema formatted(RegisteredSchema registered, boolean serialized) {
        if (!serialized || registered.getSchema().getType() != SchemaType.SCHEMA_TYPE_PROTOBUF) {
            return registered;
        }
        RegisteredSchema.Builder copy = registered.toBuilder();
        copy.getSchemaBuilder()
                .setText(((ProtobufSchema) parsed.byId(registered.getId()).parsed()).serialized());
        return copy.build();
    }

    private SchemaVersion formatted(StoredVersion stored, boolean serialized) {
        SchemaVersion version = Subjects.describe(image, stored, true);
        return version.toBuilder()
                .setRegistered(formatted(version.getRegistered(), serialized))
                .build();
    }

    GetSchemaVersionResponse version(GetSchemaVersionRequest message) {
        StoredVersion version =
                Subjects.version(image, message.getSubject(), message.getVersion(), message.getIncludeDeleted());
        return GetSchemaVersionResponse.newBuilder()
                .setVersion(formatted(version, message.getSerialized()))
                .addAllReferencedBy(image.referrers(version)
                        .filter(id -> image.usesOf(id).anyMatch(use -> !use.getDeleted()))
                        .toList())
                .build();
    }

    LookupSchemaResponse lookup(LookupSchemaRequest message) {
        String subject = message.getSubject();
        Subjects.version(image, subject, Subjects.LATEST, message.getIncludeDeleted());
        ByteString fingerprint = identity().fingerprint(message.getSchema(), resolve(message.getSchema()));
        StoredVersion version = Subjects.find(image, subject, fingerprint, message.getIncludeDeleted())
                .orElseThrow(() -> new LograftException(
                        ErrorCode.UNKNOWN_SCHEMA,
                        "subject " + Values.shown(subject) + " has no version with this schema; register it"));
        return LookupSchemaResponse.newBuilder()
                .setVersion(formatted(version, message.getSerialized()))
                .build();
    }

    CheckSchemaResponse check(CheckSchemaRequest message) {
        String subject = message.getSubject();
        // As in Confluent's registry, anything may follow the latest version of a subject that has none.
        boolean named = message.getVersion() > 0
                || (message.getVersion() < 0
                        && Subjects.newestFirst(image, subject, false)
                                .findFirst()
                                .isPresent());
        List<StoredVersion> versions = named
                ? List.of(Subjects.version(image, subject, message.getVersion(), false))
                : Subjects.toCompare(image, subject);
        Resolved schema = resolve(message.getSchema());
        if (image.withFingerprint(identity().fingerprint(message.getSchema(), schema))
                .findFirst()
                .isEmpty()) {
            schema.checkNew();
        }
        return CheckSchemaResponse.newBuilder()
                .addAllProblems(problems(subject, schema, versions))
                .build();
    }

    /** Those with the first version that has any. */
    List<String> problems(String subject, Resolved schema, List<StoredVersion> versions) {
        return new CompatibilityCheck(
                        Subjects.effective(image, subject).getCompatibility(),
                        parsed,
                        request.loop().clock(),
                        checkpoint)
                .problems(schema, versions);
    }

    ListSchemaVersionsResponse list(ListSchemaVersionsRequest message) {
        SchemaReference after = message.getAfter();
        Iterator<StoredVersion> versions = selected(message)
                .filter(version -> version.getSubject().compareTo(after.getSubject()) > 0
                        || (version.getSubject().equals(after.getSubject())
                                && version.getVersion() > after.getVersion()))
                .filter(this::isVisible)
                .iterator();
        ListSchemaVersionsResponse.Builder page = ListSchemaVersionsResponse.newBuilder();
        for (int bytes = 0; bytes < PAGE_BYTES && versions.hasNext(); ) {
            SchemaVersion version = Subjects.describe(image, versions.next(), message.getWithSchemas());
            bytes += version.getSerializedSize();
            page.addVersions(version);
        }
        return page.setMore(versions.hasNext()).build();
    }

    private Stream<StoredVersion> selected(ListSchemaVersionsRequest message) {
        boolean deleted = message.getIncludeDeleted();
        if (message.hasId()) {
            visible(Stream.ofNullable(image.schemas().get(message.getId())), "ID " + message.getId());
            return image.usesOf(message.getId()).filter(version -> deleted || !version.getDeleted());
        }
        Stream<String> subjects = message.hasSubject()
                ? Stream.of(Subjects.version(image, message.getSubject(), Subjects.LATEST, deleted)
                        .getSubject())
                : image.subjects().tailMap(message.getSubjectPrefix()).keySet().stream()
                        .takeWhile(subject -> subject.startsWith(message.getSubjectPrefix()));
        return subjects.flatMap(subject -> message.getLatestOnly()
                ? Subjects.newestFirst(image, subject, deleted).limit(1)
                : image.versions(subject).values().stream().filter(version -> deleted || !version.getDeleted()));
    }

    DescribeSchemaSettingsResponse settings(DescribeSchemaSettingsRequest message) {
        return Subjects.describeSettings(image, message, this::isReadable);
    }
}
