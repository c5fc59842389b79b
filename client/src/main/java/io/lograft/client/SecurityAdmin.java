package io.lograft.client;

import com.google.protobuf.ByteString;
import io.lograft.base.CallType;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.client.core.AdminCalls;
import io.lograft.client.core.Failures;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.Acl;
import io.lograft.proto.v1.AlterQuotaRequest;
import io.lograft.proto.v1.AlterQuotaResponse;
import io.lograft.proto.v1.AlterUserRequest;
import io.lograft.proto.v1.AlterUserResponse;
import io.lograft.proto.v1.CheckAccessRequest;
import io.lograft.proto.v1.CheckAccessResponse;
import io.lograft.proto.v1.CheckPasswordRequest;
import io.lograft.proto.v1.CheckPasswordResponse;
import io.lograft.proto.v1.CreateAclsRequest;
import io.lograft.proto.v1.CreateAclsResponse;
import io.lograft.proto.v1.DeleteAclsRequest;
import io.lograft.proto.v1.DeleteAclsResponse;
import io.lograft.proto.v1.Error;
import io.lograft.proto.v1.ListAclsRequest;
import io.lograft.proto.v1.ListAclsResponse;
import io.lograft.proto.v1.ListQuotasRequest;
import io.lograft.proto.v1.ListQuotasResponse;
import io.lograft.proto.v1.ListUsersRequest;
import io.lograft.proto.v1.ListUsersResponse;
import io.lograft.proto.v1.Quota;
import io.lograft.proto.v1.SaltedPassword;
import io.lograft.proto.v1.ScramMechanism;
import io.lograft.proto.v1.User;
import io.lograft.security.Secrets;
import io.lograft.security.scram.ScramHash;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/**
 * Manages users, ACLs and quotas, with the messages of {@code security.proto}. Calls are retried as those of {@link Admin} are. Futures
 * fail with {@link LograftException} and complete on the client's thread. Thread-safe.
 */
@NullMarked
public final class SecurityAdmin {
    private final AdminCalls calls;
    private final long timeoutMs;

    SecurityAdmin(AdminCalls calls, long timeoutMs) {
        this.calls = calls;
        this.timeoutMs = timeoutMs;
    }

    /** Creates a user for SCRAM, PLAIN and Basic logins. The password is hashed on the calling thread, and is not sent. */
    public CompletableFuture<Void> createUser(String name, String password) {
        return alterUser(withPassword(name, password).setMustBeNew(true).build());
    }

    /** Changes an existing user's password, which ends its sessions. */
    public CompletableFuture<Void> setPassword(String name, String password) {
        return alterUser(withPassword(name, password).setMustExist(true).build());
    }

    /** Deletes a user and ends its sessions. Its ACLs and quotas remain. */
    public CompletableFuture<Void> deleteUser(String name) {
        AlterUserRequest request =
                AlterUserRequest.newBuilder().setName(name).setDelete(true).build();
        return calls.call(Rpc.ALTER_USER, request, AlterUserResponse::getError, true, timeoutMs)
                .thenAccept(answer -> {
                    if (!answer.doubted() || Failures.code(answer.reply().getError()) != ErrorCode.UNKNOWN_USER) {
                        Failures.check(answer.reply().getError());
                    }
                });
    }

    /** Sets or removes the credentials of single mechanisms. */
    public CompletableFuture<Void> alterUser(AlterUserRequest request) {
        return call(Rpc.ALTER_USER, request, AlterUserResponse::getError, true).thenAccept(done -> {});
    }

    private static AlterUserRequest.Builder withPassword(String name, String password) {
        if (password.isEmpty()) {
            throw new LograftException(ErrorCode.INVALID_REQUEST, "the password is empty; give a long random one");
        }
        return AlterUserRequest.newBuilder()
                .setName(name)
                .addSaltedPasswords(salted(ScramMechanism.SCRAM_MECHANISM_SHA_256, password))
                .addSaltedPasswords(salted(ScramMechanism.SCRAM_MECHANISM_SHA_512, password));
    }

    private static SaltedPassword salted(ScramMechanism mechanism, String password) {
        SaltedPassword salt = SaltedPassword.newBuilder()
                .setMechanism(mechanism)
                .setIterations(ScramHash.ITERATIONS)
                .setSalt(ByteString.copyFrom(ScramHash.salt(Secrets.bytes(ScramHash.SALT_SEED_BYTES))))
                .build();
        return hashed(salt, password);
    }

    private static ScramHash hash(SaltedPassword salt) {
        return salt.getMechanism() == ScramMechanism.SCRAM_MECHANISM_SHA_256 ? ScramHash.SHA_256 : ScramHash.SHA_512;
    }

    private static SaltedPassword hashed(SaltedPassword salt, String password) {
        return salt.toBuilder()
                .setSaltedPassword(ByteString.copyFrom(
                        hash(salt).saltedPassword(password, salt.getSalt().toByteArray(), salt.getIterations())))
                .build();
    }

    /** Whether this is the user's password; {@link ErrorCode#UNKNOWN_USER}. It is hashed on the common pool, and is not sent. */
    public CompletableFuture<Boolean> checkPassword(String name, String password) {
        CheckPasswordRequest.Builder request = CheckPasswordRequest.newBuilder().setName(name);
        return call(Rpc.CHECK_PASSWORD, request.build(), CheckPasswordResponse::getError, false)
                .thenComposeAsync(known -> {
                    known.getSaltsList()
                            .forEach(salt -> request.addStoredKeys(ByteString.copyFrom(hash(salt)
                                    .storedKey(hashed(salt, password)
                                            .getSaltedPassword()
                                            .toByteArray()))));
                    return call(Rpc.CHECK_PASSWORD, request.build(), CheckPasswordResponse::getError, false);
                })
                .thenApply(CheckPasswordResponse::getMatches);
    }

    public CompletableFuture<List<User>> listUsers() {
        return call(Rpc.LIST_USERS, ListUsersRequest.getDefaultInstance(), ListUsersResponse::getError, false)
                .thenApply(ListUsersResponse::getUsersList);
    }

    public CompletableFuture<CreateAclsResponse> createAcls(Collection<Acl> acls) {
        return createAcls(CreateAclsRequest.newBuilder().addAllAcls(acls).build());
    }

    public CompletableFuture<CreateAclsResponse> createAcls(CreateAclsRequest request) {
        return call(Rpc.CREATE_ACLS, request, CreateAclsResponse::getError, true);
    }

    /** Deletes the ACLs that match any filter, and returns them. An absent field of a filter matches everything. */
    public CompletableFuture<List<Acl>> deleteAcls(Collection<Acl> filters) {
        return deleteAcls(DeleteAclsRequest.newBuilder().addAllFilters(filters).build());
    }

    public CompletableFuture<List<Acl>> deleteAcls(DeleteAclsRequest request) {
        return call(Rpc.DELETE_ACLS, request, DeleteAclsResponse::getError, true)
                .thenApply(DeleteAclsResponse::getDeletedList);
    }

    public CompletableFuture<ListAclsResponse> listAcls(Acl filter) {
        return call(
                Rpc.LIST_ACLS,
                ListAclsRequest.newBuilder().setFilter(filter).build(),
                ListAclsResponse::getError,
                false);
    }

    /** Whether an operation is allowed, and which rule decides. */
    public CompletableFuture<CheckAccessResponse> checkAccess(CheckAccessRequest request) {
        return call(Rpc.CHECK_ACCESS, request, CheckAccessResponse::getError, false);
    }

    public CompletableFuture<Void> alterQuota(AlterQuotaRequest request) {
        return call(Rpc.ALTER_QUOTA, request, AlterQuotaResponse::getError, true)
                .thenAccept(done -> {});
    }

    public CompletableFuture<List<Quota>> listQuotas() {
        return call(Rpc.LIST_QUOTAS, ListQuotasRequest.getDefaultInstance(), ListQuotasResponse::getError, false)
                .thenApply(ListQuotasResponse::getQuotasList);
    }

    private <Q, P> CompletableFuture<P> call(CallType<Q, P> type, Q request, Function<P, Error> error, boolean change) {
        return calls.call(type, request, error, change, timeoutMs).thenApply(answer -> {
            Failures.check(error.apply(answer.reply()));
            return answer.reply();
        });
    }
}
