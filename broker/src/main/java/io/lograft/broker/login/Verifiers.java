package io.lograft.broker.login;

import com.google.protobuf.ByteString;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.proto.metadata.v1.ScramVerifier;
import io.lograft.proto.metadata.v1.UserRecord;
import io.lograft.proto.v1.AlterUserRequest;
import io.lograft.proto.v1.SaltedPassword;
import io.lograft.proto.v1.ScramMechanism;
import io.lograft.security.Secrets;
import io.lograft.security.scram.ScramHash;
import java.security.MessageDigest;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.pcollections.PSortedMap;

/** Makes, finds and checks SCRAM verifiers. */
public final class Verifiers {
    private static final int ITERATIONS_MAX = 16_384;
    private static final int SALT_BYTES_MAX = 128;
    private static final int PASSWORD_LENGTH_MAX = 1_024;
    private static final List<ScramMechanism> MECHANISMS =
            List.of(ScramMechanism.SCRAM_MECHANISM_SHA_256, ScramMechanism.SCRAM_MECHANISM_SHA_512);

    private Verifiers() {}

    /** The verifiers that a request sets. Takes milliseconds; a {@link LograftException} if it is malformed. */
    public static List<ScramVerifier> of(AlterUserRequest request) {
        String password = request.getPassword();
        if (password.length() > PASSWORD_LENGTH_MAX
                || request.getSaltedPasswordsCount() > (password.isEmpty() ? MECHANISMS.size() : 0)) {
            throw invalid("the request has too many or too long credentials; send a password of at most "
                    + PASSWORD_LENGTH_MAX + " characters, or one salted password for each mechanism");
        }
        if (password.isEmpty()) {
            return request.getSaltedPasswordsList().stream().map(Verifiers::of).toList();
        }
        return MECHANISMS.stream()
                .map(mechanism -> {
                    byte[] salt = ScramHash.salt(Secrets.bytes(ScramHash.SALT_SEED_BYTES));
                    return of(SaltedPassword.newBuilder()
                            .setMechanism(mechanism)
                            .setIterations(ScramHash.ITERATIONS)
                            .setSalt(ByteString.copyFrom(salt))
                            .setSaltedPassword(ByteString.copyFrom(
                                    hash(mechanism).saltedPassword(password, salt, ScramHash.ITERATIONS)))
                            .build());
                })
                .toList();
    }

    private static ScramVerifier of(SaltedPassword salted) {
        ScramHash hash = hash(salted.getMechanism());
        if (salted.getIterations() < ScramHash.ITERATIONS || salted.getIterations() > ITERATIONS_MAX) {
            throw invalid("the credential has " + salted.getIterations() + " iterations; use " + ScramHash.ITERATIONS
                    + " to " + ITERATIONS_MAX);
        }
        if (salted.getSalt().isEmpty()
                || salted.getSalt().size() > SALT_BYTES_MAX
                || salted.getSaltedPassword().size() != hash.bytes()) {
            throw invalid("the salt has " + salted.getSalt().size() + " bytes and the salted password "
                    + salted.getSaltedPassword().size() + "; use 1 to " + SALT_BYTES_MAX + ", and " + hash.bytes());
        }
        byte[] secret = salted.getSaltedPassword().toByteArray();
        return ScramVerifier.newBuilder()
                .setMechanism(salted.getMechanism())
                .setIterations(salted.getIterations())
                .setSalt(salted.getSalt())
                .setStoredKey(ByteString.copyFrom(hash.storedKey(secret)))
                .setServerKey(ByteString.copyFrom(hash.serverKey(secret)))
                .build();
    }

    static ScramHash hash(ScramMechanism mechanism) {
        return switch (mechanism) {
            case SCRAM_MECHANISM_SHA_256 -> ScramHash.SHA_256;
            case SCRAM_MECHANISM_SHA_512 -> ScramHash.SHA_512;
            default -> throw invalid("the mechanism is " + mechanism + "; use SCRAM-SHA-256 or SCRAM-SHA-512");
        };
    }

    /**
     * The user's verifier, or a decoy that no password matches. A decoy's salt is the same on every node and at every attempt, and
     * cannot be computed by a client, so it looks like a real one.
     *
     * @param mechanism null for any
     */
    static ScramVerifier find(ClusterImage image, String user, @Nullable ScramMechanism mechanism) {
        PSortedMap<String, UserRecord> users = image.security().users();
        ScramMechanism decoyed = Objects.requireNonNullElse(mechanism, ScramMechanism.SCRAM_MECHANISM_SHA_256);
        int iterations = users.isEmpty()
                ? ScramHash.ITERATIONS
                : users.firstEntry().getValue().getVerifiers(0).getIterations();
        // The key must not derive from a password: the salt is public, and would allow guessing it offline. It is empty
        // only without users.
        byte[] secret = ByteString.copyFromUtf8("decoy")
                .concat(image.security().decoyKey())
                .toByteArray();
        byte[] seed = ScramHash.SHA_256.hmac(secret, decoyed + user);
        ByteString key = ByteString.copyFrom(Secrets.bytes(hash(decoyed).bytes()));
        ScramVerifier decoy = ScramVerifier.newBuilder()
                .setMechanism(decoyed)
                .setIterations(iterations)
                .setSalt(ByteString.copyFrom(ScramHash.salt(seed)))
                .setStoredKey(key)
                .setServerKey(key)
                .build();
        return users.getOrDefault(user, UserRecord.getDefaultInstance()).getVerifiersList().stream()
                .filter(verifier -> mechanism == null || verifier.getMechanism() == mechanism)
                .findFirst()
                .orElse(decoy);
    }

    /** Takes milliseconds. */
    static boolean matches(ScramVerifier verifier, String password) {
        ScramHash hash = hash(verifier.getMechanism());
        return MessageDigest.isEqual(
                verifier.getStoredKey().toByteArray(),
                hash.storedKey(
                        hash.saltedPassword(password, verifier.getSalt().toByteArray(), verifier.getIterations())));
    }

    /** Whether these are the verifiers' stored keys, in order. */
    public static boolean haveKeys(List<ScramVerifier> verifiers, List<ByteString> storedKeys) {
        return MessageDigest.isEqual(
                ByteString.copyFrom(verifiers.stream()
                                .map(ScramVerifier::getStoredKey)
                                .toList())
                        .toByteArray(),
                ByteString.copyFrom(storedKeys).toByteArray());
    }

    static boolean isCurrent(ClusterImage image, String user, ScramVerifier verifier) {
        return image.security()
                .users()
                .getOrDefault(user, UserRecord.getDefaultInstance())
                .getVerifiersList()
                .contains(verifier);
    }

    private static LograftException invalid(String message) {
        return new LograftException(ErrorCode.INVALID_REQUEST, message);
    }
}
