package io.lograft.server.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.real.SystemClock;
import io.lograft.server.options.NodeOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JwtVerifierTest {
    private Path keys;
    private ECKey first;
    private ECKey second;
    private JwtVerifier verifier;

    @BeforeEach
    void publishTheFirstKey(@TempDir Path directory) throws Exception {
        first = new ECKeyGenerator(Curve.P_256).keyID("first").generate();
        second = new ECKeyGenerator(Curve.P_256).keyID("second").generate();
        keys = Files.writeString(directory.resolve("keys"), new JWKSet(first).toString());
        List<String> options = List.of(
                "tls.certificate=node.pem",
                "tls.ca=ca.pem",
                "oauth.jwks.url=" + keys.toUri(),
                "oauth.issuer=id",
                "oauth.audience=lograft");
        verifier = new JwtVerifier(
                NodeOptions.read(null, Map.of(), options, directory), keys.toUri(), Runnable::run, new SystemClock());
    }

    private ErrorCode outcome(ECKey key) throws JOSEException {
        SignedJWT token = new SignedJWT(
                new JWSHeader.Builder(JWSAlgorithm.ES256).keyID(key.getKeyID()).build(),
                new JWTClaimsSet.Builder()
                        .subject("robot")
                        .issuer("id")
                        .audience("lograft")
                        .expirationTime(Date.from(Instant.now().plusSeconds(3_600)))
                        .build());
        token.sign(new ECDSASigner(key));
        return verifier.verify(token.serialize())
                .handle((login, failure) -> failure == null ? ErrorCode.NONE : ((LograftException) failure).code())
                .join();
    }

    @Test
    void aKeyIsUnknownOnlyIfTheProviderHasJustSaidSo() throws Exception {
        assertEquals(ErrorCode.NONE, outcome(first));
        assertEquals(ErrorCode.UNAUTHENTICATED, outcome(second));

        Files.writeString(keys, new JWKSet(second).toString());

        assertTrue(List.of(ErrorCode.NOT_READY, ErrorCode.NONE).contains(outcome(second)));
    }

    @Test
    void aProviderThatSendsNoKeysLeavesTheTokenUndecided() throws Exception {
        Files.writeString(keys, "<html>maintenance</html>");

        assertEquals(ErrorCode.NOT_READY, outcome(first));
    }

    @Test
    void aNewKeyIsUndecidedWhileTheProviderIsDown() throws Exception {
        assertEquals(ErrorCode.NONE, outcome(first));

        Files.delete(keys);

        assertEquals(ErrorCode.NOT_READY, outcome(second));
        assertEquals(ErrorCode.NONE, outcome(first));
    }
}
