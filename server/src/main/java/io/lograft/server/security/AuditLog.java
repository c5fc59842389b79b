package io.lograft.server.security;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import io.lograft.base.Clock;
import io.lograft.base.ErrorCode;
import io.lograft.base.Peer;
import io.lograft.broker.access.NamedResource;
import io.lograft.broker.access.RateBuckets;
import io.lograft.broker.access.Rights;
import io.lograft.broker.audit.ChangeLog;
import io.lograft.broker.login.LoginAudit;
import io.lograft.broker.request.Audit;
import io.lograft.broker.request.Caller;
import io.lograft.broker.request.Request;
import io.lograft.broker.request.RequestKind;
import io.lograft.broker.request.Resource;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.proto.v1.AclOperation;
import io.lograft.proto.v1.AclResourceType;
import io.lograft.proto.v1.AlterUserRequest;
import io.lograft.proto.v1.CommitOffsetsRequest;
import io.lograft.proto.v1.CommitOffsetsResponse;
import io.lograft.proto.v1.RestoreRequest;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Decides what the audit log records: logins, denials and administrative changes. Thread-safe. */
public final class AuditLog implements Audit, LoginAudit {
    /** Clients repeat a refused request many times a second. The same refusal is recorded once in this time. */
    private static final long REPEAT_NS = 10_000_000_000L;

    private static final int REPEATS_MAX = 4_096;
    private static final int NAME_LENGTH_MAX = 512;

    private static final Set<RequestKind> CHANGES = EnumSet.of(
            RequestKind.CREATE_TOPIC,
            RequestKind.DELETE_TOPIC,
            RequestKind.ADD_PARTITIONS,
            RequestKind.DELETE_RECORDS,
            RequestKind.ALTER_CONFIG,
            RequestKind.ALTER_LOG_LEVELS,
            RequestKind.ELECT_LEADERS,
            RequestKind.ALTER_PARTITION_REASSIGNMENTS,
            RequestKind.UPGRADE_FEATURES,
            RequestKind.ALTER_QUORUM,
            RequestKind.UNREGISTER_BROKER,
            RequestKind.ABORT_TRANSACTION,
            RequestKind.DELETE_GROUP,
            RequestKind.DELETE_OFFSETS,
            RequestKind.COMMIT_OFFSETS,
            RequestKind.ALTER_USER,
            RequestKind.CREATE_ACLS,
            RequestKind.DELETE_ACLS,
            RequestKind.ALTER_QUOTA,
            RequestKind.CREATE_LINK,
            RequestKind.ALTER_LINK,
            RequestKind.PROMOTE_LINK,
            RequestKind.DELETE_LINK,
            RequestKind.RESTORE,
            RequestKind.REGISTER_SCHEMA,
            RequestKind.DELETE_SCHEMA_VERSIONS,
            RequestKind.ALTER_SCHEMA_SETTINGS);

    private final AuditWriter writer;
    private final Supplier<ClusterImage> images;
    private final Clock clock;
    private final RateBuckets<List<Object>> repeats = new RateBuckets<>(REPEATS_MAX);
    private final LongAdder logins = new LongAdder();
    private final LongAdder failedLogins = new LongAdder();
    private final LongAdder denials = new LongAdder();

    AuditLog(AuditWriter writer, Supplier<ClusterImage> images, Clock clock) {
        this.writer = writer;
        this.images = images;
        this.clock = clock;
    }

    SecurityStatus.Events events() {
        return new SecurityStatus.Events(logins.sum(), failedLogins.sum(), denials.sum(), writer.dropped());
    }

    @Override
    public void onLogin(Peer peer, String mechanism, @Nullable String failure) {
        (failure == null ? logins : failedLogins).increment();
        if (failure != null && isRepeat(List.of(peer.principal(), peer.host(), mechanism, failure))) {
            return;
        }
        writer.write("login", peer, line -> {
            line.addProperty("mechanism", mechanism);
            line.addProperty("outcome", failure == null ? "success" : "failure");
            if (failure != null) {
                line.addProperty("reason", failure);
            }
        });
    }

    @Override
    public void onDenied(Caller caller, RequestKind kind, Resource resource) {
        NamedResource named = NamedResource.of(resource, images.get());
        if (named != null) {
            onDenied(caller.peer(), kind.name(), Rights.needed(kind, resource), named);
        }
    }

    void onDenied(Peer peer, String request, AclOperation operation, NamedResource resource) {
        denials.increment();
        AclResourceType type = resource.type();
        String name = resource.name().substring(0, Math.min(resource.name().length(), NAME_LENGTH_MAX));
        if (!isRepeat(List.of(peer.principal(), peer.host(), request, type, name))) {
            writer.write("denied", peer, line -> {
                line.addProperty("request", request);
                line.addProperty("operation", Rights.name(operation));
                line.addProperty("resourceType", Rights.name(type));
                line.addProperty("resource", name);
            });
        }
    }

    private boolean isRepeat(List<Object> event) {
        long nowNs = clock.monotonicNs();
        if (repeats.usedNs(event, nowNs) > 0) {
            return true;
        }
        if (repeats.hasSpaceFor(event, nowNs)) {
            repeats.take(event, REPEAT_NS, nowNs);
        }
        return false;
    }

    @Override
    public void onAnswered(Request request, Message message, Message response, ErrorCode error) {
        RequestKind kind = request.kind();
        ErrorCode outcome = ChangeLog.finalOutcome(response, error);
        FieldDescriptor validateOnly = message.getDescriptorForType().findFieldByName("validate_only");
        if (!CHANGES.contains(kind)
                || (validateOnly != null && message.hasField(validateOnly))
                || (message instanceof RestoreRequest restore && restore.getDryRun())
                || (outcome != ErrorCode.NONE && outcome != ErrorCode.UNKNOWN_OUTCOME)) {
            return;
        }
        Peer peer = request.caller().peer();
        int refused = response instanceof CommitOffsetsResponse committed ? committed.getRefusedCount() : 0;
        if (message instanceof CommitOffsetsRequest commit
                && ((refused > 0 && refused >= commit.getOffsetsCount()) || isRepeatedProgress(peer, commit))) {
            return;
        }
        // These say in their response what was changed.
        Message result =
                kind == RequestKind.DELETE_ACLS || kind == RequestKind.DELETE_RECORDS || refused > 0 ? response : null;
        Message shown = message instanceof AlterUserRequest user
                ? user.toBuilder().clearPassword().clearSaltedPasswords().build()
                : kind == RequestKind.REGISTER_SCHEMA
                        ? ChangeLog.audited(message, response, outcome).orElse(null)
                        : ChangeLog.withoutSourceConfig(message);
        if (shown == null) {
            return;
        }
        writer.writeChange(
                peer, shown.getSerializedSize() + (result == null ? 0 : result.getSerializedSize()), line -> {
                    line.addProperty("request", kind.name());
                    line.addProperty("outcome", outcome == ErrorCode.NONE ? "success" : "unknown");
                    line.add("details", json(shown));
                    if (result != null) {
                        line.add("result", json(result));
                    }
                });
    }

    /** Consumers without a group assignment commit from outside the group all the time. */
    private boolean isRepeatedProgress(Peer peer, CommitOffsetsRequest commit) {
        return !commit.getAdministrative() && isRepeat(List.of(peer.principal(), peer.host(), commit.getGroup()));
    }

    private static JsonObject json(Message message) {
        try {
            return JsonParser.parseString(JsonFormat.printer().print(message)).getAsJsonObject();
        } catch (InvalidProtocolBufferException impossible) {
            throw new IllegalStateException("no request has a field of the type Any", impossible);
        }
    }
}
