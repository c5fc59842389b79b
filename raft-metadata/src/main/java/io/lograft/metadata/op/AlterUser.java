package io.lograft.metadata.op;

import com.google.protobuf.ByteString;
import io.lograft.base.Decision;
import io.lograft.base.ErrorCode;
import io.lograft.base.text.Values;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.proto.internal.v1.UserChange;
import io.lograft.proto.metadata.v1.MetadataRecord;
import io.lograft.proto.metadata.v1.ScramVerifier;
import io.lograft.proto.metadata.v1.SecurityRecord;
import io.lograft.proto.metadata.v1.UserRecord;
import io.lograft.proto.v1.AlterUserRequest;
import io.lograft.proto.v1.ScramMechanism;
import io.lograft.security.UserNames;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Creates, changes or deletes a user. */
@NullMarked
public final class AlterUser {
    private static final int USERS_MAX = 20_000;

    private AlterUser() {}

    /** USER_EXISTS, UNKNOWN_USER, INVALID_REQUEST, REQUEST_TOO_LARGE. */
    public static Decision<MetadataRecord, Outcome> decide(ClusterImage image, UserChange change, long nowMs) {
        AlterUserRequest request = change.getRequest();
        UserRecord before = image.security().users().getOrDefault(request.getName(), UserRecord.getDefaultInstance());
        Outcome refusal = check(change, before, image.security().users().size());
        if (!refusal.done()) {
            return Decision.noChange(refusal);
        }
        Map<ScramMechanism, ScramVerifier> verifiers = new EnumMap<>(ScramMechanism.class);
        if (!request.getDelete()) {
            before.getVerifiersList().forEach(verifier -> verifiers.put(verifier.getMechanism(), verifier));
            request.getRemoveList().forEach(verifiers::remove);
            change.getVerifiersList().forEach(verifier -> verifiers.put(verifier.getMechanism(), verifier));
        }
        return SecurityRecords.write(
                SecurityRecord.newBuilder()
                        .setDecoyKey(image.security().decoyKey().isEmpty() ? change.getDecoyKey() : ByteString.EMPTY)
                        .addUsers(UserRecord.newBuilder()
                                .setName(request.getName())
                                .addAllVerifiers(verifiers.values())),
                Outcome.DONE);
    }

    private static Outcome check(UserChange change, UserRecord before, int users) {
        AlterUserRequest request = change.getRequest();
        String name = request.getName();
        boolean exists = before.getVerifiersCount() > 0;
        Optional<String> misnamed = UserNames.problem(name);
        if (misnamed.isPresent()) {
            return SecurityRecords.invalid(misnamed.get());
        }
        if (request.getDelete() == (change.getVerifiersCount() + request.getRemoveCount() > 0)) {
            return SecurityRecords.invalid("the request must either delete user " + Values.shown(name)
                    + " or change its credentials; set a password, or delete");
        }
        // The same salts mean that this very request was carried out before.
        if (exists && request.getMustBeNew() && !before.getVerifiersList().containsAll(change.getVerifiersList())) {
            return Outcome.of(
                    ErrorCode.USER_EXISTS, "user " + Values.shown(name) + " exists; " + ErrorCode.USER_EXISTS.remedy());
        }
        if (!exists && (request.getDelete() || request.getMustExist())) {
            return Outcome.of(
                    ErrorCode.UNKNOWN_USER,
                    "user " + Values.shown(name) + " does not exist; " + ErrorCode.UNKNOWN_USER.remedy());
        }
        if (!before.getVerifiersList().stream()
                .map(ScramVerifier::getMechanism)
                .toList()
                .containsAll(request.getRemoveList())) {
            return Outcome.of(
                    ErrorCode.UNKNOWN_USER,
                    "user " + Values.shown(name) + " has no credential to remove for " + request.getRemove(0) + "; "
                            + ErrorCode.UNKNOWN_USER.remedy());
        }
        return exists || users < USERS_MAX ? Outcome.DONE : SecurityRecords.tooMany("users", users + 1, USERS_MAX);
    }
}
