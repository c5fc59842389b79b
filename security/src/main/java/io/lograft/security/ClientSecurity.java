package io.lograft.security;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.security.tls.Tls;
import io.lograft.security.tls.TlsFiles;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * How a client protects its connections and logs in.
 *
 * @param tls null for plaintext
 * @param credentials null to log in with the certificate of {@code tls}, or not at all
 */
public record ClientSecurity(@Nullable Tls tls, @Nullable Credentials credentials) {
    public static final ClientSecurity PLAINTEXT = new ClientSecurity(null, null);

    public ClientSecurity {
        if (tls == null && credentials != null) {
            throw new LograftException(
                    ErrorCode.INVALID_CONFIG, "passwords and tokens are sent over TLS only; configure TLS too");
        }
    }

    /** TLS to nodes whose certificates are from the CA in this file. */
    public static ClientSecurity tls(Path caFile) {
        return tls(TlsFiles.trusting(caFile));
    }

    /** TLS with these files, which may include a client certificate. Changed files are used for later connections. */
    public static ClientSecurity tls(TlsFiles files) {
        return new ClientSecurity(Tls.load(files), null);
    }

    /**
     * Reads the security settings among Kafka's client properties: {@code security.protocol}, {@code ssl.*} and {@code sasl.*}.
     *
     * @throws LograftException {@link ErrorCode#INVALID_CONFIG} with the setting or file that cannot be used
     */
    public static ClientSecurity fromProperties(Map<String, String> properties) {
        return new KafkaSecurityProperties(properties).read();
    }

    /** The options of a login module in {@code sasl.jaas.config}, without their quotes. */
    public static Map<String, String> jaasOptions(String config) {
        return KafkaSecurityProperties.jaasOptions(config);
    }

    public ClientSecurity withPassword(String user, String password) {
        return withCredentials(Credentials.password(user, password));
    }

    public ClientSecurity withCredentials(Credentials login) {
        return new ClientSecurity(tls, login);
    }
}
