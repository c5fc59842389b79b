package io.lograft.service.access;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.security.tls.KeyFile;
import io.lograft.security.tls.ServedHosts;
import io.lograft.security.tls.Tls;
import io.lograft.security.tls.TlsFiles;
import io.lograft.security.tls.TlsReloader;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The certificate with which a service serves HTTPS. Its settings are named like a node's. */
public final class ServiceTls {
    public static final String CERTIFICATE = "tls.certificate";

    public static final String KEY = "tls.key";
    public static final String PASSWORD_FILE = "tls.password.file";

    public static final String KEY_PASSWORD_FILE = "tls.key.password.file";
    private static final String CA = "tls.ca";
    private static final String CA_PASSWORD_FILE = "tls.ca.password.file";

    private ServiceTls() {}

    /**
     * Reads the files, and from then on once a second, for as long as the process runs. Empty without a certificate.
     *
     * @throws LograftException if they cannot be used
     */
    public static Optional<Tls> watch(Map<String, String> settings) {
        if (!settings.containsKey(CERTIFICATE)) {
            if (settings.containsKey(KEY) || settings.containsKey(PASSWORD_FILE)) {
                throw new LograftException(
                        ErrorCode.INVALID_CONFIG,
                        KEY + " and " + PASSWORD_FILE + " need " + CERTIFICATE + "; set it too");
            }
            return Optional.empty();
        }
        TlsFiles files = new TlsFiles(
                settings.containsKey(CA) ? file(settings, CA, CA_PASSWORD_FILE) : clusterCa(settings),
                file(settings, CERTIFICATE, PASSWORD_FILE),
                file(settings, KEY, PASSWORD_FILE));
        Tls tls = Tls.load(files, ServedHosts.unknown(files));
        new TlsReloader(List.of(tls)).start();
        return Optional.of(tls);
    }

    /** Whom a service trusts when it calls another, unless {@link #CA} says otherwise. */
    private static @Nullable KeyFile clusterCa(Map<String, String> settings) {
        String pem = settings.get("ssl.truststore.certificates");
        if (pem != null) {
            return KeyFile.ofPem("ssl.truststore.certificates", pem);
        }
        String path = settings.get("ssl.truststore.location");
        return path == null
                ? null
                : KeyFile.of(Path.of(path.strip()))
                        .withPassword(() -> settings.getOrDefault("ssl.truststore.password", ""));
    }

    private static @Nullable KeyFile file(Map<String, String> settings, String name, String passwordName) {
        String path = settings.get(name);
        return path == null
                ? null
                : KeyFile.of(Path.of(path.strip()))
                        .withPassword(() -> password(settings, passwordName))
                        .withKeyPassword(() -> password(settings, KEY_PASSWORD_FILE));
    }

    private static String password(Map<String, String> settings, String preferred) {
        String name = settings.containsKey(preferred) ? preferred : PASSWORD_FILE;
        String file = settings.get(name);
        return file == null ? "" : KeyFile.readPassword(name, Path.of(file.strip()));
    }
}
