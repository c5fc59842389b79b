package io.lograft.kafka.security;

import com.google.protobuf.ByteString;
import io.lograft.kafka.request.AdminError;
import io.lograft.kafka.request.AdminRequests;
import io.lograft.kafka.request.KafkaRequest;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.AlterUserRequest;
import io.lograft.proto.v1.AlterUserResponse;
import io.lograft.proto.v1.ListUsersRequest;
import io.lograft.proto.v1.ListUsersResponse;
import io.lograft.proto.v1.SaltedPassword;
import io.lograft.proto.v1.ScramMechanism;
import io.lograft.proto.v1.User;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData;
import org.apache.kafka.common.message.AlterUserScramCredentialsResponseData;
import org.apache.kafka.common.message.AlterUserScramCredentialsResponseData.AlterUserScramCredentialsResult;
import org.apache.kafka.common.message.DescribeUserScramCredentialsRequestData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsRequestData.UserName;
import org.apache.kafka.common.message.DescribeUserScramCredentialsResponseData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsResponseData.CredentialInfo;
import org.apache.kafka.common.message.DescribeUserScramCredentialsResponseData.DescribeUserScramCredentialsResult;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Describes and changes SCRAM credentials (KIP-554). Each user succeeds or fails separately. */
final class CredentialHandlers {
    private CredentialHandlers() {}

    static CompletableFuture<DescribeUserScramCredentialsResponseData> describe(
            DescribeUserScramCredentialsRequestData message, KafkaRequest request) {
        return AdminRequests.call(
                        request,
                        Rpc.LIST_USERS,
                        ListUsersRequest.getDefaultInstance(),
                        ListUsersResponse.getDefaultInstance())
                .thenApply(listed -> {
                    AdminError error = AdminError.ofCluster(listed.getError());
                    Map<String, User> users = new LinkedHashMap<>();
                    listed.getUsersList().forEach(user -> users.put(user.getName(), user));
                    Collection<String> wanted = message.users() == null
                                    || message.users().isEmpty()
                            ? users.keySet()
                            : message.users().stream().map(UserName::name).toList();
                    return new DescribeUserScramCredentialsResponseData()
                            .setErrorCode(error.code(request))
                            .setErrorMessage(error.message())
                            .setResults(AdminRequests.grouped(wanted, name -> name).stream()
                                    .map(named -> described(named, users.get(named.get(0)), error, request))
                                    .toList());
                });
    }

    private static DescribeUserScramCredentialsResult described(
            List<String> named, @Nullable User user, AdminError common, KafkaRequest request) {
        var result = new DescribeUserScramCredentialsResult().setUser(named.get(0));
        AdminError error = common;
        if (!error.failed() && named.size() > 1) {
            error = new AdminError(Errors.DUPLICATE_RESOURCE, "the request names the user twice; name it once");
        } else if (user != null) {
            user.getCredentialsList()
                    .forEach(credential -> result.credentialInfos()
                            .add(new CredentialInfo()
                                    .setMechanism((byte) credential.getMechanismValue())
                                    .setIterations(credential.getIterations())));
        } else if (!error.failed()) {
            error = new AdminError(Errors.RESOURCE_NOT_FOUND, "the user has no SCRAM credentials");
        }
        return result.setErrorCode(error.code(request)).setErrorMessage(error.message());
    }

    static CompletableFuture<AlterUserScramCredentialsResponseData> alter(
            AlterUserScramCredentialsRequestData message, KafkaRequest request) {
        Map<String, AlterUserRequest.Builder> changes = new LinkedHashMap<>();
        Function<String, AlterUserRequest.Builder> of = name -> changes.computeIfAbsent(
                name, absent -> AlterUserRequest.newBuilder().setName(name));
        message.deletions().forEach(deletion -> of.apply(deletion.name()).addRemoveValue(deletion.mechanism()));
        message.upsertions()
                .forEach(upsertion -> of.apply(upsertion.name())
                        .addSaltedPasswords(SaltedPassword.newBuilder()
                                .setMechanismValue(upsertion.mechanism())
                                .setIterations(upsertion.iterations())
                                .setSalt(ByteString.copyFrom(upsertion.salt()))
                                .setSaltedPassword(ByteString.copyFrom(upsertion.saltedPassword()))));
        return AdminRequests.each(
                        request,
                        changes.values(),
                        change -> alter(change.build(), request)
                                .thenApply(error -> new AlterUserScramCredentialsResult()
                                        .setUser(change.getName())
                                        .setErrorCode(error.code(request))
                                        .setErrorMessage(error.message())))
                .thenApply(new AlterUserScramCredentialsResponseData()::setResults);
    }

    private static CompletableFuture<AdminError> alter(AlterUserRequest change, KafkaRequest request) {
        List<ScramMechanism> mechanisms = Stream.concat(
                        change.getRemoveList().stream(),
                        change.getSaltedPasswordsList().stream().map(SaltedPassword::getMechanism))
                .toList();
        if (mechanisms.contains(ScramMechanism.UNRECOGNIZED)
                || mechanisms.contains(ScramMechanism.SCRAM_MECHANISM_UNSPECIFIED)) {
            return new AdminError(
                            Errors.UNSUPPORTED_SASL_MECHANISM,
                            "the mechanism is unknown; use SCRAM-SHA-256 or SCRAM-SHA-512")
                    .completed();
        }
        if (Set.copyOf(mechanisms).size() < mechanisms.size()) {
            return new AdminError(Errors.DUPLICATE_RESOURCE, "the request changes a credential twice; change it once")
                    .completed();
        }
        return AdminRequests.call(request, Rpc.ALTER_USER, change, AlterUserResponse.getDefaultInstance())
                .thenApply(response -> AdminError.ofCluster(response.getError())
                        .replacing(Errors.INVALID_REQUEST, Errors.UNACCEPTABLE_CREDENTIAL));
    }
}
