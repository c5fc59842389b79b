package io.lograft.security.scram;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Base64;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The example of RFC 7677. */
class ScramExchangeTest {
    private static final String CLIENT_NONCE = "rOprNGfwEbeRWgbNEkqO";
    private static final String SERVER_NONCE = "%hvYDpWUa2RaTCAfuxFIlj)hNlF$k0";
    private static final String FINAL =
            "c=biws,r=" + CLIENT_NONCE + SERVER_NONCE + ",p=dHzbZapWIk4jUhN+Ute9ytag9zjfMHgsqmmiz7AndVQ=";
    private static final byte[] SALT = Base64.getDecoder().decode("W22ZaJ0SNY7soEsUEjb6gQ==");

    private static Optional<String> verify(String password, String serverNonce, String message) {
        ScramHash hash = ScramHash.SHA_256;
        ScramExchange exchange = new ScramExchange(hash, "n,,n=user,r=" + CLIENT_NONCE, serverNonce);
        assertEquals(
                "r=" + CLIENT_NONCE + serverNonce + ",s=W22ZaJ0SNY7soEsUEjb6gQ==,i=4096",
                exchange.challenge(SALT, 4096));
        byte[] salted = hash.saltedPassword(password, SALT, 4096);
        return exchange.verify(message, hash.storedKey(salted), hash.serverKey(salted));
    }

    @Test
    void theRightProofGetsTheServersSignature() {
        assertEquals(
                Optional.of("v=6rriTRBi23WpRR/wtup+mMhUZUn/dB5nLTJRsjl95G4="), verify("pencil", SERVER_NONCE, FINAL));
    }

    @Test
    void anotherPasswordAReplayOrADamagedProofIsRefused() {
        assertEquals(Optional.empty(), verify("pen", SERVER_NONCE, FINAL));
        assertEquals(Optional.empty(), verify("pencil", "fresh", FINAL));
        assertEquals(Optional.empty(), verify("pencil", SERVER_NONCE, FINAL.replaceFirst(",p=.*", ",p=AA==")));
        assertEquals(Optional.empty(), verify("pencil", SERVER_NONCE, FINAL.replaceFirst(",p=.*", ",p=!")));
    }

    @Test
    void namesAreUnescaped() {
        assertEquals("a,b=2C", new ScramExchange(ScramHash.SHA_512, "n,,n=a=2Cb=3D2C,r=x", "y").user());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "p=tls-unique,,n=user,r=x", "n,a=admin,n=user,r=x", "n,,m=ext,n=user,r=x", "n,,n=,r=x"})
    void whatIsNotSupportedIsRefused(String first) {
        assertThrows(IllegalArgumentException.class, () -> new ScramExchange(ScramHash.SHA_256, first, "y"));
    }
}
