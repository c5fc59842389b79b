package io.lograft.server.security;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.KeySourceException;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.source.JWKSource;
import com.nimbusds.jose.jwk.source.JWKSourceBuilder;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.DefaultJOSEObjectTypeVerifier;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jose.util.DefaultResourceRetriever;
import com.nimbusds.jose.util.ResourceRetriever;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.proc.DefaultJWTClaimsVerifier;
import com.nimbusds.jwt.proc.DefaultJWTProcessor;
import io.lograft.base.Clock;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.broker.login.Login;
import io.lograft.broker.login.TokenVerifier;
import io.lograft.security.tls.ThrottledWarning;
import io.lograft.security.tls.Tls;
import io.lograft.security.tls.TlsFiles;
import io.lograft.server.options.NodeOptions;
import io.lograft.server.options.SecurityOptions;
import java.io.IOException;
import java.net.MalformedURLException;
import java.net.URI;
import java.text.ParseException;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.logging.log4j.LogManager;

/** Checks signed JSON Web Tokens against an identity provider's keys, which it caches. Thread-safe. */
final class JwtVerifier implements TokenVerifier {
    private static final int FETCH_TIMEOUT_MS = 3_000;
    private static final int KEYS_BYTES_MAX = 1 << 20;
    private static final long CACHE_MS = 300_000;

    /** A token with an unknown key causes a fetch, this often at most. */
    private static final long FETCH_INTERVAL_MS = 5_000;

    /** How long the cached keys are used while the provider is down. */
    private static final long OUTAGE_MS = 3_600_000;

    private final DefaultJWTProcessor<SecurityContext> processor = new DefaultJWTProcessor<>();
    private final String userClaim;
    private final Executor workers;
    private final Clock clock;
    private final ThrottledWarning warning;
    private final AtomicLong successfulFetches = new AtomicLong();

    JwtVerifier(NodeOptions options, URI url, Executor workers, Clock clock) {
        this.userClaim = options.get(SecurityOptions.USER_CLAIM);
        this.workers = workers;
        this.clock = clock;
        this.warning = new ThrottledWarning(LogManager.getLogger(JwtVerifier.class), clock);
        Set<JWSAlgorithm> algorithms = new HashSet<>(JWSAlgorithm.Family.RSA);
        algorithms.addAll(JWSAlgorithm.Family.EC);
        processor.setJWSKeySelector(
                new JWSVerificationKeySelector<>(algorithms, confirmingAbsence(keys(options, url))));
        processor.setJWSTypeVerifier(new DefaultJOSEObjectTypeVerifier<>(
                JOSEObjectType.JWT, new JOSEObjectType("at+jwt"), new JOSEObjectType("application/at+jwt"), null));
        processor.setJWTClaimsSetVerifier(new DefaultJWTClaimsVerifier<>(
                options.find(SecurityOptions.AUDIENCE).orElseThrow(),
                new JWTClaimsSet.Builder()
                        .issuer(options.find(SecurityOptions.ISSUER).orElseThrow())
                        .build(),
                new HashSet<>(List.of("exp", userClaim))));
    }

    /** The provider may have published a key since the last fetch, so only a new fetch shows that it is absent. */
    private JWKSource<SecurityContext> confirmingAbsence(JWKSource<SecurityContext> cached) {
        return (selector, context) -> {
            long before = successfulFetches.get();
            List<JWK> found = cached.get(selector, context);
            if (found.isEmpty() && successfulFetches.get() == before) {
                throw new KeySourceException("the cached keys may be outdated");
            }
            return found;
        };
    }

    private JWKSource<SecurityContext> keys(NodeOptions options, URI url) {
        ResourceRetriever http = new DefaultResourceRetriever(
                FETCH_TIMEOUT_MS,
                FETCH_TIMEOUT_MS,
                KEYS_BYTES_MAX,
                true,
                options.file(SecurityOptions.JWKS_CA)
                        .map(ca -> Tls.load(TlsFiles.trusting(ca)).context().getSocketFactory())
                        .orElse(null));
        ResourceRetriever noting = location -> {
            try {
                var keys = http.retrieveResource(location);
                JWKSet.parse(keys.getContent());
                successfulFetches.incrementAndGet();
                return keys;
            } catch (IOException | ParseException failed) {
                warning.warn("Cannot read the token keys from oauth.jwks.url=" + url + " (" + failed
                        + "); check the URL and oauth.jwks.ca");
                throw new IOException(failed);
            }
        };
        try {
            return JWKSourceBuilder.<SecurityContext>create(url.toURL(), noting)
                    .cache(CACHE_MS, 2 * FETCH_TIMEOUT_MS)
                    .refreshAheadCache(false)
                    .rateLimited(FETCH_INTERVAL_MS)
                    .outageTolerant(OUTAGE_MS)
                    .build();
        } catch (MalformedURLException malformed) {
            throw new LograftException(
                    ErrorCode.INVALID_CONFIG, "oauth.jwks.url=" + url + " is malformed; correct it", malformed);
        }
    }

    @Override
    public CompletableFuture<Login> verify(String token) {
        CompletableFuture<Login> login = new CompletableFuture<>();
        try {
            workers.execute(() -> {
                try {
                    login.complete(check(token));
                } catch (RuntimeException refused) {
                    login.completeExceptionally(refused);
                }
            });
        } catch (RejectedExecutionException full) {
            login.completeExceptionally(
                    new LograftException(ErrorCode.NOT_READY, "too many logins are waiting on this node; retry"));
        }
        return login;
    }

    private Login check(String token) {
        try {
            JWTClaimsSet claims = processor.process(token, null);
            Instant expiry = claims.getExpirationTime().toInstant();
            // The library tolerates a minute of clock skew, but the session would end at once.
            if (expiry.toEpochMilli() <= clock.wallMs()) {
                throw refused("it expired at " + expiry);
            }
            return new Login(claims.getStringClaim(userClaim), expiry.toEpochMilli(), null);
        } catch (KeySourceException noKey) {
            throw new LograftException(
                    ErrorCode.NOT_READY,
                    "the node does not have the token's key, and cannot read oauth.jwks.url now; retry, and see its log");
        } catch (BadJOSEException | JOSEException invalid) {
            throw refused(String.valueOf(invalid.getMessage()).replace("Expired JWT", "it has expired"));
        } catch (ParseException malformed) {
            throw refused("it is not a signed JWT with a text in the claim " + userClaim);
        }
    }

    private static LograftException refused(String why) {
        return new LograftException(
                ErrorCode.UNAUTHENTICATED,
                "authentication failed: the token is refused (" + why.substring(0, Math.min(why.length(), 200))
                        + "); get a new one for this cluster's issuer and audience");
    }
}
