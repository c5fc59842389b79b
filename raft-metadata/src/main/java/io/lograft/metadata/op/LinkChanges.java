package io.lograft.metadata.op;

import io.lograft.base.Decision;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.TopicId;
import io.lograft.base.text.Values;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.FeatureLevel;
import io.lograft.proto.internal.v1.LinkChange;
import io.lograft.proto.internal.v1.LinkChangeResponse;
import io.lograft.proto.metadata.v1.LinkRecord;
import io.lograft.proto.metadata.v1.MetadataRecord;
import io.lograft.proto.metadata.v1.SchemaRecord;
import io.lograft.proto.metadata.v1.SourceProperty;
import io.lograft.proto.metadata.v1.StoredLink;
import io.lograft.proto.v1.AlterLinkRequest;
import io.lograft.proto.v1.ClusterLink;
import io.lograft.proto.v1.CreateLinkRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Creates, changes and deletes cluster links. Refusals are thrown as {@link LograftException}. Pure. */
@NullMarked
public final class LinkChanges {
    public static final int LINKS_MAX = 16;

    /** A link is one item of a snapshot. */
    private static final int LINK_BYTES_MAX = 3 << 20;

    /** A completion time that never expires: the operator has accepted that tombstones may be missing. */
    public static final long GAPS_ACCEPTED = Long.MAX_VALUE;

    /** Ends the reasons of the stops that the flag lifts. */
    public static final String SKIP_FLAG = "--skip-deleted-records";

    /** {@code random} is the ID of a topic that the change creates. */
    public record Request(LinkChange change, TopicId random, Set<Integer> fullBrokers, long nowMs) {}

    private LinkChanges() {}

    public static Decision<MetadataRecord, LinkChangeResponse> decide(ClusterImage image, Request request) {
        requireLevel(image);
        LinkChange change = request.change();
        LinkChangeResponse.Builder response = LinkChangeResponse.newBuilder();
        if (change.hasCreate()) {
            return new Decision<>(create(image, change), response.build());
        }
        StoredLink link = image.links().require(change.getName());
        MirrorChanges mirrors = new MirrorChanges(image, link);
        List<MetadataRecord> records = switch (change.getChangeCase()) {
            case ALTER -> mirrors.alter(altered(link, change.getAlter()), change.getAlter());
            case DELETE -> mirrors.deleteLink(change.getDelete().getDeleteTopics());
            case FOLLOW -> mirrors.follow(change.getFollow(), request.random(), request.fullBrokers(), request.nowMs());
            case HOLD -> mirrors.hold(change.getHold());
            case ADOPT -> mirrors.adopt(change.getAdopt(), request.random(), request.fullBrokers());
            case PROMOTE -> mirrors.promote(change.getPromote(), request.nowMs());
            case NOTES -> mirrors.note(change.getNotes(), response);
            case ACLS -> MirroredAcls.follow(image, link, change.getAcls().getAclsList());
            case CREATE, CHANGE_NOT_SET ->
                throw new LograftException(
                        ErrorCode.INVALID_REQUEST,
                        "the change is of a kind that this version does not support; upgrade the controller");
        };
        return new Decision<>(records, response.build());
    }

    /** Whether the change would do anything to this image, which spares the controller a request. Throws as {@link #decide} does. */
    public static boolean hasEffect(ClusterImage image, LinkChange change) {
        return !decide(image, new Request(change, new TopicId(1, 1), Set.of(), 1))
                .records()
                .isEmpty();
    }

    public static void requireLevel(ClusterImage image) {
        if (image.level().number() < FeatureLevel.LINKS) {
            require(KafkaConfigs.needsLevel(image, "a cluster link", FeatureLevel.LINKS));
        }
    }

    private static List<MetadataRecord> create(ClusterImage image, LinkChange change) {
        CreateLinkRequest request = change.getCreate();
        String name = request.getLink().getName();
        if (!name.matches("[a-zA-Z0-9._-]{1,100}")) {
            throw new LograftException(
                    ErrorCode.INVALID_REQUEST,
                    "the link's name is " + Values.shown(name)
                            + "; use 1 to 100 letters, digits, dots, underscores and hyphens");
        }
        StoredLink link = StoredLink.newBuilder()
                .setLink(request.getLink())
                .addAllProperties(sorted(request.getSourceConfigMap()))
                .build();
        StoredLink existing = image.links().byName().get(name);
        if (existing != null
                && !existing.toBuilder()
                        .clearAcls()
                        .clearPromoted()
                        .clearSourceClusterId()
                        .build()
                        .equals(link)) {
            throw new LograftException(
                    ErrorCode.LINK_EXISTS,
                    "link '" + name + "' exists with another definition; " + ErrorCode.LINK_EXISTS.remedy());
        }
        if (existing != null
                && !change.getSourceClusterId().isEmpty()
                && !change.getSourceClusterId().equals(existing.getSourceClusterId())) {
            throw new LograftException(
                    ErrorCode.LINK_EXISTS,
                    "link '" + name + "' exists for another source cluster; delete it first, or choose another name");
        }
        if (existing == null && image.links().byName().size() >= LINKS_MAX) {
            throw refused("the cluster has " + LINKS_MAX + " links, which is the limit; delete one");
        }
        if (existing != null || request.getValidateOnly()) {
            return List.of();
        }
        List<MetadataRecord> records = new ArrayList<>();
        records.add(record(
                LinkRecord.newBuilder().addLinks(link.toBuilder().setSourceClusterId(change.getSourceClusterId()))));
        if (request.getLink().getSchemas()) {
            LinkedSchemaIds.above(image, image.schemas().highestId())
                    .ifPresent(reserved -> records.add(MetadataRecord.newBuilder()
                            .setSchemas(SchemaRecord.newBuilder().addSchemas(reserved))
                            .build()));
        }
        return records;
    }

    /** The link as the request leaves it. */
    public static StoredLink altered(StoredLink link, AlterLinkRequest request) {
        StoredLink.Builder stored = link.toBuilder();
        ClusterLink before = link.getLink();
        stored.getLinkBuilder()
                .setPaused(request.hasPaused() ? request.getPaused() : before.getPaused())
                .setTruncate(request.hasTruncate() ? request.getTruncate() : before.getTruncate())
                .setRateBytes(request.hasRateBytes() ? request.getRateBytes() : before.getRateBytes())
                .setTopics(request.hasTopics() ? request.getTopics() : before.getTopics())
                .setBootstrapServers(
                        request.hasBootstrapServers() ? request.getBootstrapServers() : before.getBootstrapServers());
        if (request.getSourceConfigCount() > 0) {
            stored.clearProperties().addAllProperties(sorted(request.getSourceConfigMap()));
        }
        return stored.build();
    }

    private static List<SourceProperty> sorted(Map<String, String> properties) {
        return new TreeMap<>(properties)
                .entrySet().stream()
                        .map(entry -> SourceProperty.newBuilder()
                                .setKey(entry.getKey())
                                .setValue(entry.getValue())
                                .build())
                        .toList();
    }

    public static Map<String, String> properties(StoredLink link) {
        return link.getPropertiesList().stream()
                .collect(Collectors.toMap(SourceProperty::getKey, SourceProperty::getValue));
    }

    public static LograftException refused(String message) {
        return new LograftException(ErrorCode.LINK_REFUSED, message);
    }

    static MetadataRecord record(LinkRecord.Builder record) {
        if (record.getLinksList().stream().anyMatch(link -> link.getSerializedSize() > LINK_BYTES_MAX)) {
            throw refused("the link's configuration, copied ACLs and promoted topics exceed " + LINK_BYTES_MAX
                    + " bytes; divide its topics among several links");
        }
        return MetadataRecord.newBuilder().setLinks(record).build();
    }

    static void require(Outcome outcome) {
        if (!outcome.done()) {
            throw new LograftException(outcome.code(), outcome.message());
        }
    }

    /** The records of another operation, whose refusal is thrown. */
    static <R> List<MetadataRecord> recordsOf(
            Decision<MetadataRecord, R> decision, Function<R, io.lograft.proto.v1.Error> error) {
        var refusal = error.apply(decision.reply());
        require(Outcome.of(ErrorCode.of(refusal.getCodeValue()), refusal.getMessage()));
        return decision.records();
    }
}
