package io.lograft.metadata.schema;

import com.google.protobuf.ByteString;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.text.Values;
import io.lograft.metadata.image.SchemaImage;
import io.lograft.proto.metadata.v1.StoredSchema;
import io.lograft.proto.metadata.v1.StoredVersion;
import io.lograft.proto.v1.DescribeSchemaSettingsRequest;
import io.lograft.proto.v1.DescribeSchemaSettingsResponse;
import io.lograft.proto.v1.RegisteredSchema;
import io.lograft.proto.v1.Schema;
import io.lograft.proto.v1.SchemaCompatibility;
import io.lograft.proto.v1.SchemaMode;
import io.lograft.proto.v1.SchemaSettings;
import io.lograft.proto.v1.SchemaVersion;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds versions and settings by subject. */
public final class Subjects {
    public static final int LATEST = -1;

    private static final int NAME_LENGTH_MAX = 512;
    private static final SchemaSettings DEFAULTS = SchemaSettings.newBuilder()
            .setCompatibility(SchemaCompatibility.SCHEMA_COMPATIBILITY_BACKWARD)
            .setMode(SchemaMode.SCHEMA_MODE_READWRITE)
            .setNormalize(false)
            .build();

    private static final int LISTED_MAX = 1_000;

    private Subjects() {}

    /** The topic whose ACLs the subject has. */
    public static String topic(String subject) {
        int suffix = subject.endsWith("-key") || subject.endsWith("-value") ? subject.lastIndexOf('-') : 0;
        return suffix > 0 ? subject.substring(0, suffix) : subject;
    }

    static void checkName(String subject) {
        if (subject.isBlank()
                || subject.length() > NAME_LENGTH_MAX
                || subject.chars().anyMatch(Character::isISOControl)) {
            throw new LograftException(
                    ErrorCode.INVALID_REQUEST,
                    "the subject is " + Values.shown(subject) + "; use 1 to " + NAME_LENGTH_MAX
                            + " characters without control characters");
        }
        if (subject.startsWith(":.") || subject.startsWith(":*:")) {
            throw new LograftException(
                    ErrorCode.INVALID_REQUEST,
                    "the subject " + Values.shown(subject)
                            + " names a context, and this registry has none; use a plain name");
        }
    }

    /** The highest first; empty for an unknown subject. */
    public static Stream<StoredVersion> newestFirst(SchemaImage image, String subject, boolean includeDeleted) {
        return image.versions(subject).descendingMap().values().stream()
                .filter(version -> includeDeleted || !version.getDeleted());
    }

    /** {@code version} is a number, or else the latest. */
    public static StoredVersion version(SchemaImage image, String subject, int version, boolean includeDeleted) {
        StoredVersion latest = newestFirst(image, subject, includeDeleted)
                .findFirst()
                .orElseThrow(() -> new LograftException(
                        ErrorCode.UNKNOWN_SUBJECT,
                        "subject " + Values.shown(subject) + " does not exist; " + ErrorCode.UNKNOWN_SUBJECT.remedy()));
        StoredVersion found = version == LATEST || version == 0
                ? latest
                : image.versions(subject).get(version);
        if (found == null || (found.getDeleted() && !includeDeleted)) {
            throw new LograftException(
                    ErrorCode.UNKNOWN_SCHEMA_VERSION,
                    "subject " + Values.shown(subject) + " has no version " + version + "; its latest is "
                            + latest.getVersion());
        }
        return found;
    }

    /** The highest version that has this schema. */
    public static Optional<StoredVersion> find(
            SchemaImage image, String subject, ByteString fingerprint, boolean includeDeleted) {
        return image.withFingerprint(fingerprint)
                .flatMap(schema -> image.usesOf(schema.getId(), subject))
                .filter(version -> includeDeleted || !version.getDeleted())
                .max(Comparator.comparingInt(StoredVersion::getVersion));
    }

    public static SchemaVersion describe(SchemaImage image, StoredVersion version, boolean withSchema) {
        return SchemaVersion.newBuilder()
                .setSubject(version.getSubject())
                .setVersion(version.getVersion())
                .setDeleted(version.getDeleted())
                .setRegistered(describe(Objects.requireNonNull(image.schemas().get(version.getId())), withSchema))
                .build();
    }

    public static RegisteredSchema describe(StoredSchema stored, boolean withSchema) {
        return RegisteredSchema.newBuilder()
                .setId(stored.getId())
                .setGuid(stored.getGuid())
                .setSchema(
                        withSchema
                                ? stored.getSchema()
                                : Schema.newBuilder()
                                        .setType(stored.getSchema().getType())
                                        .build())
                .build();
    }

    public static SchemaSettings own(SchemaImage image, String subject) {
        return image.settings().getOrDefault(subject, SchemaSettings.getDefaultInstance());
    }

    public static SchemaSettings effective(SchemaImage image, String subject) {
        SchemaSettings registry = own(image, "");
        SchemaSettings.Builder settings =
                DEFAULTS.toBuilder().mergeFrom(registry).mergeFrom(own(image, subject));
        return (registry.getMode() == SchemaMode.SCHEMA_MODE_READONLY_OVERRIDE
                        ? settings.setMode(registry.getMode())
                        : settings)
                .build();
    }

    /** The versions that a new one must be compatible with, the highest first. */
    public static List<StoredVersion> toCompare(SchemaImage image, String subject) {
        long count = switch (effective(image, subject).getCompatibility()) {
            case SCHEMA_COMPATIBILITY_NONE -> 0;
            case SCHEMA_COMPATIBILITY_BACKWARD, SCHEMA_COMPATIBILITY_FORWARD, SCHEMA_COMPATIBILITY_FULL -> 1;
            default -> Long.MAX_VALUE;
        };
        return newestFirst(image, subject, false).limit(count).toList();
    }

    static void requireWritable(SchemaImage image, String subject) {
        SchemaMode mode = effective(image, subject).getMode();
        if (mode == SchemaMode.SCHEMA_MODE_READONLY || mode == SchemaMode.SCHEMA_MODE_READONLY_OVERRIDE) {
            throw refused(named(subject) + " is read-only; change that with `lograft schema config --mode readwrite`");
        }
    }

    static String named(String subject) {
        return subject.isEmpty() ? "the registry" : "subject " + Values.shown(subject);
    }

    static LograftException refused(String why) {
        return new LograftException(ErrorCode.SCHEMA_CHANGE_REFUSED, why);
    }

    public static DescribeSchemaSettingsResponse describeSettings(
            SchemaImage image, DescribeSchemaSettingsRequest request, Predicate<String> visible) {
        var response = DescribeSchemaSettingsResponse.newBuilder()
                .setOwn(own(image, request.getSubject()))
                .setEffective(effective(image, request.getSubject()));
        if (request.hasListAfter()) {
            image.settings().tailMap(request.getListAfter(), false).keySet().stream()
                    .filter(visible)
                    .limit(LISTED_MAX)
                    .forEach(response::addSubjects);
        }
        return response.build();
    }
}
