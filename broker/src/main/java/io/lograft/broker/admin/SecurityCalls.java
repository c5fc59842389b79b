package io.lograft.broker.admin;

import com.google.protobuf.ByteString;
import io.lograft.base.CallReply;
import io.lograft.base.Decision;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.LograftException;
import io.lograft.base.text.Values;
import io.lograft.broker.login.Verifiers;
import io.lograft.broker.metadata.Barrier;
import io.lograft.broker.metadata.ControllerAccess;
import io.lograft.broker.metadata.MetadataView;
import io.lograft.broker.request.Authorizer;
import io.lograft.broker.request.Call;
import io.lograft.broker.request.ClientCertificates;
import io.lograft.broker.request.Handler;
import io.lograft.broker.request.Messages;
import io.lograft.broker.request.Request;
import io.lograft.broker.request.RequestKind;
import io.lograft.broker.request.Resource;
import io.lograft.metadata.image.AclFilters;
import io.lograft.metadata.image.AclTable;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.FeatureLevel;
import io.lograft.metadata.image.SecurityImage;
import io.lograft.metadata.op.Administrators;
import io.lograft.metadata.op.AlterUser;
import io.lograft.metadata.op.CreateAcls;
import io.lograft.metadata.op.DeleteAcls;
import io.lograft.proto.Rpc;
import io.lograft.proto.internal.v1.ControlRequest;
import io.lograft.proto.internal.v1.ControlResponse;
import io.lograft.proto.internal.v1.UserChange;
import io.lograft.proto.metadata.v1.MetadataRecord;
import io.lograft.proto.metadata.v1.QuotaRecord;
import io.lograft.proto.metadata.v1.UserRecord;
import io.lograft.proto.v1.Acl;
import io.lograft.proto.v1.AlterQuotaRequest;
import io.lograft.proto.v1.AlterQuotaResponse;
import io.lograft.proto.v1.AlterUserRequest;
import io.lograft.proto.v1.AlterUserResponse;
import io.lograft.proto.v1.CheckAccessResponse;
import io.lograft.proto.v1.CheckPasswordRequest;
import io.lograft.proto.v1.CheckPasswordResponse;
import io.lograft.proto.v1.CreateAclsRequest;
import io.lograft.proto.v1.CreateAclsResponse;
import io.lograft.proto.v1.CredentialInfo;
import io.lograft.proto.v1.DeleteAclsRequest;
import io.lograft.proto.v1.DeleteAclsResponse;
import io.lograft.proto.v1.Error;
import io.lograft.proto.v1.ListAclsRequest;
import io.lograft.proto.v1.ListAclsResponse;
import io.lograft.proto.v1.ListQuotasResponse;
import io.lograft.proto.v1.ListUsersResponse;
import io.lograft.proto.v1.Quota;
import io.lograft.proto.v1.User;
import io.lograft.security.Secrets;
import io.lograft.security.tls.CertificateNames;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/** The table of calls about users, ACLs and quotas. */
public final class SecurityCalls {
    private static final int DECOY_KEY_BYTES = 32;

    private final ControllerAccess controller;
    private final MetadataView view;
    private final Barrier barrier;
    private final Authorizer authorizer;
    private final EventLoop planner;

    /** {@code planner} hashes passwords and scans ACLs. */
    public SecurityCalls(
            ControllerAccess controller, MetadataView view, Barrier barrier, Authorizer authorizer, EventLoop planner) {
        this.controller = controller;
        this.view = view;
        this.barrier = barrier;
        this.authorizer = authorizer;
        this.planner = planner;
    }

    public List<Call<?, ?>> calls() {
        return List.of(
                new Call<>(
                        Rpc.ALTER_USER,
                        RequestKind.ALTER_USER,
                        request -> Resource.cluster(),
                        AlterUserResponse::getError,
                        this::alterUser),
                new Call<>(
                        Rpc.LIST_USERS,
                        RequestKind.LIST_USERS,
                        request -> Resource.cluster(),
                        ListUsersResponse::getError,
                        read((security, request) -> users(security))),
                new Call<>(
                        Rpc.CHECK_PASSWORD,
                        RequestKind.CHECK_PASSWORD,
                        request -> Resource.cluster(),
                        CheckPasswordResponse::getError,
                        read(SecurityCalls::checkPassword)),
                new Call<>(
                        Rpc.CREATE_ACLS,
                        RequestKind.CREATE_ACLS,
                        request -> Resource.cluster(),
                        CreateAclsResponse::getError,
                        this::createAcls),
                new Call<>(
                        Rpc.DELETE_ACLS,
                        RequestKind.DELETE_ACLS,
                        request -> Resource.cluster(),
                        DeleteAclsResponse::getError,
                        this::deleteAcls),
                new Call<>(
                        Rpc.LIST_ACLS,
                        RequestKind.LIST_ACLS,
                        request -> Resource.cluster(),
                        ListAclsResponse::getError,
                        read(this::acls)),
                new Call<>(
                        Rpc.CHECK_ACCESS,
                        RequestKind.CHECK_ACCESS,
                        request -> request.getPrincipal().isEmpty()
                                        && request.getHost().isEmpty()
                                ? List.of()
                                : Resource.cluster(),
                        CheckAccessResponse::getError,
                        new CheckAccessService(view, authorizer)),
                new Call<>(
                        Rpc.ALTER_QUOTA,
                        RequestKind.ALTER_QUOTA,
                        request -> Resource.cluster(),
                        AlterQuotaResponse::getError,
                        this::alterQuota),
                new Call<>(
                        Rpc.LIST_QUOTAS,
                        RequestKind.LIST_QUOTAS,
                        request -> Resource.cluster(),
                        ListQuotasResponse::getError,
                        read((security, request) -> quotas(security))));
    }

    private void deleteAcls(DeleteAclsRequest message, Request request, CallReply<DeleteAclsResponse> reply) {
        Function<Error, DeleteAclsResponse> refusal =
                error -> DeleteAclsResponse.newBuilder().setError(error).build();
        this.<DeleteAclsRequest, DeleteAclsResponse>keepingAdministrator(
                        (image, asked, nowMs) -> DeleteAcls.decide(
                                image, asked.toBuilder().clearValidateOnly().build(), nowMs),
                        ControlRequest.Builder::setDeleteAcls,
                        ControlResponse::getDeleteAcls,
                        refusal)
                .handle(message, request, reply);
    }

    /** The controller's operation, which a broker runs to see what it would store. */
    private interface Operation<Q> {
        Decision<MetadataRecord, ?> decide(ClusterImage image, Q message, long nowMs);
    }

    /** Only a broker knows the super users and the caller. It decides on current metadata, so that an earlier change counts. */
    private <Q, P> Handler<Q, P> keepingAdministrator(
            Operation<Q> operation,
            BiFunction<ControlRequest.Builder, Q, ControlRequest.Builder> wrap,
            Function<ControlResponse, P> unwrap,
            Function<Error, P> refusal) {
        Handler<Q, P> plain = forward(wrap, unwrap, refusal);
        if (!authorizer.enforcesAcls()) {
            return plain;
        }
        SecurityImage atArrival = view.image().security();
        return (message, request, reply) -> barrier.pass(
                request.loop(),
                () -> planner.execute(() -> {
                    LastAdministrator last =
                            new LastAdministrator(authorizer, request.caller().peer(), atArrival);
                    ClusterImage image = view.image();
                    SecurityImage after = LastAdministrator.after(
                            image.security(),
                            operation.decide(image, message, 0).records());
                    Handler<Q, P> next = last.remaining(after)
                            .filter(user -> last.removesOne(image.security(), after))
                            .map(user -> Administrators.describe(image.security(), user))
                            .map(seen -> forward(
                                    wrap.andThen(asked -> asked.setRemainingAdministrator(seen)), unwrap, refusal))
                            .orElse(plain);
                    last.refusal(after)
                            .ifPresentOrElse(
                                    error -> reply.reply(refusal.apply(error)),
                                    () -> request.loop().execute(() -> next.handle(message, request, reply)));
                }));
    }

    private void createAcls(CreateAclsRequest message, Request request, CallReply<CreateAclsResponse> reply) {
        Function<Error, CreateAclsResponse> refusal =
                error -> CreateAclsResponse.newBuilder().setError(error).build();
        Handler<CreateAclsRequest, CreateAclsResponse> forward = keepingAdministrator(
                (image, asked, nowMs) -> CreateAcls.decide(
                        image, asked.toBuilder().clearValidateOnly().build(), nowMs),
                ControlRequest.Builder::setCreateAcls,
                answer -> answer.getCreateAcls().toBuilder()
                        .setEnforced(authorizer.enforcesAcls())
                        .build(),
                refusal);
        Stream<String> users = message.getAclsList().stream()
                .map(Acl::getPrincipal)
                .filter(principal -> principal.startsWith(AclTable.USER_PREFIX))
                .map(principal -> principal.substring(AclTable.USER_PREFIX.length()));
        impossibleUser(users, view.image(), authorizer.certificates())
                .ifPresentOrElse(
                        error -> reply.reply(refusal.apply(error)), () -> forward.handle(message, request, reply));
    }

    private void alterQuota(AlterQuotaRequest message, Request request, CallReply<AlterQuotaResponse> reply) {
        Function<Error, AlterQuotaResponse> refusal =
                error -> AlterQuotaResponse.newBuilder().setError(error).build();
        Handler<AlterQuotaRequest, AlterQuotaResponse> forward = forward(
                ControlRequest.Builder::setAlterQuota, answer -> AlterQuotaResponse.getDefaultInstance(), refusal);
        impossibleUser(
                        Stream.of(message.getEntity().getUser()).filter(user -> message.getSetCount() > 0),
                        view.image(),
                        authorizer.certificates())
                .ifPresentOrElse(
                        error -> reply.reply(refusal.apply(error)), () -> forward.handle(message, request, reply));
    }

    /** Only a node knows how it names certificates. The controller refuses names that are too long. */
    static Optional<Error> impossibleUser(Stream<String> users, ClusterImage image, ClientCertificates certificates) {
        return users.distinct()
                .filter(user -> user.length() <= AclTable.USER_LENGTH_MAX)
                .filter(user -> !image.security().users().containsKey(user))
                .flatMap(user -> certificates
                        .mismatch(user)
                        .map(why -> Messages.error(ErrorCode.INVALID_REQUEST, "the user " + why))
                        .or(() -> ignoredByOldNodes(user, image))
                        .stream())
                .findFirst();
    }

    /** Earlier releases know a certificate only by its common name, if it has one. */
    private static Optional<Error> ignoredByOldNodes(String user, ClusterImage image) {
        int level = image.level().number();
        if (image.version() == 0
                || level >= FeatureLevel.CERTIFICATE_SUBJECTS
                || !user.contains("CN=")
                || CertificateNames.asSubject(user).isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(Messages.error(
                ErrorCode.UNSUPPORTED_VERSION,
                "ACLs and quotas for the subject " + Values.shown(user) + " need feature level "
                        + FeatureLevel.CERTIFICATE_SUBJECTS + ", and the cluster is at " + level
                        + "; once all nodes are upgraded, run: lograft feature upgrade"));
    }

    private void alterUser(AlterUserRequest message, Request request, CallReply<AlterUserResponse> reply) {
        Function<Error, AlterUserResponse> refusal =
                error -> AlterUserResponse.newBuilder().setError(error).build();
        Handler<UserChange, AlterUserResponse> forward = keepingAdministrator(
                AlterUser::decide,
                ControlRequest.Builder::setUserChange,
                answer -> AlterUserResponse.getDefaultInstance(),
                refusal);
        planner.execute(() -> {
            try {
                UserChange change = UserChange.newBuilder()
                        .setRequest(message.toBuilder().clearPassword().clearSaltedPasswords())
                        .addAllVerifiers(Verifiers.of(message))
                        .setDecoyKey(ByteString.copyFrom(Secrets.bytes(DECOY_KEY_BYTES)))
                        .build();
                request.loop().execute(() -> forward.handle(change, request, reply));
            } catch (LograftException malformed) {
                reply.reply(refusal.apply(Messages.error(malformed.code(), String.valueOf(malformed.getMessage()))));
            }
        });
    }

    private <Q, P> Handler<Q, P> forward(
            BiFunction<ControlRequest.Builder, Q, ControlRequest.Builder> wrap,
            Function<ControlResponse, P> unwrap,
            Function<Error, P> refusal) {
        Handler<Q, P> call = new AdminCall<>(controller, barrier, wrap, unwrap, refusal);
        return (message, request, reply) -> {
            ClusterImage image = view.image();
            if (image.version() == 0) {
                reply.reply(refusal.apply(Messages.error(ErrorCode.NOT_READY, "the node has no metadata yet; retry")));
            } else if (image.level().number() < FeatureLevel.SECURITY) {
                reply.reply(refusal.apply(Messages.error(
                        ErrorCode.UNSUPPORTED_VERSION,
                        "users, ACLs and quotas need feature level " + FeatureLevel.SECURITY
                                + ", and the cluster is at " + image.level().number()
                                + "; once all nodes are upgraded, run: lograft feature upgrade")));
            } else {
                call.handle(message, request, reply);
            }
        };
    }

    private <Q, P> Handler<Q, P> read(BiFunction<SecurityImage, Q, P> answer) {
        return (message, request, reply) -> barrier.pass(
                request.loop(),
                () -> planner.execute(
                        () -> reply.reply(answer.apply(view.image().security(), message))));
    }

    private static ListUsersResponse users(SecurityImage security) {
        ListUsersResponse.Builder response = ListUsersResponse.newBuilder();
        for (UserRecord stored : security.users().values()) {
            User.Builder user = response.addUsersBuilder().setName(stored.getName());
            stored.getVerifiersList()
                    .forEach(verifier -> user.addCredentials(CredentialInfo.newBuilder()
                            .setMechanism(verifier.getMechanism())
                            .setIterations(verifier.getIterations())));
        }
        return response.build();
    }

    private static CheckPasswordResponse checkPassword(SecurityImage security, CheckPasswordRequest request) {
        CheckPasswordResponse.Builder response = CheckPasswordResponse.newBuilder();
        UserRecord user = security.users().get(request.getName());
        if (user == null) {
            return response.setError(Messages.error(
                            ErrorCode.UNKNOWN_USER,
                            "user " + Values.shown(request.getName()) + " does not exist; "
                                    + ErrorCode.UNKNOWN_USER.remedy()))
                    .build();
        }
        response.setMatches(Verifiers.haveKeys(user.getVerifiersList(), request.getStoredKeysList()));
        user.getVerifiersList()
                .forEach(verifier -> response.addSaltsBuilder()
                        .setMechanism(verifier.getMechanism())
                        .setIterations(verifier.getIterations())
                        .setSalt(verifier.getSalt()));
        return response.build();
    }

    private ListAclsResponse acls(SecurityImage security, ListAclsRequest request) {
        Acl filter = AclFilters.normalized(request.getFilter());
        return ListAclsResponse.newBuilder()
                .addAllAcls(security.acls().stream()
                        .filter(acl -> AclFilters.matches(filter, acl))
                        .toList())
                .setEnforced(authorizer.enforcesAcls())
                .build();
    }

    private static ListQuotasResponse quotas(SecurityImage security) {
        ListQuotasResponse.Builder response = ListQuotasResponse.newBuilder();
        for (QuotaRecord stored : security.quotas().values()) {
            Quota.Builder quota = response.addQuotasBuilder().setEntity(stored.getEntity());
            stored.getLimitsList().forEach(limit -> quota.putLimits(limit.getKey(), limit.getValue()));
        }
        return response.build();
    }
}
