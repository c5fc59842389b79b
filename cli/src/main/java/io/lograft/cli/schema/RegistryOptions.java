package io.lograft.cli.schema;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.client.Admin;
import io.lograft.security.Credentials;
import io.lograft.security.tls.Tls;
import io.lograft.security.tls.TlsFiles;
import io.lograft.serde.RestRegistry;
import io.lograft.serde.SchemaRegistry;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The registry in which a command finds schemas. */
public final class RegistryOptions {
    static final String LOGIN = "LOGRAFT_SCHEMA_REGISTRY_LOGIN";

    @Option(
            names = "--schema-registry",
            paramLabel = "URL",
            description = "Use this registry instead of the cluster's. Put USER:PASSWORD into the URL, or into $"
                    + LOGIN + ".")
    private @Nullable String url;

    @Option(
            names = "--schema-registry-ca",
            paramLabel = "FILE",
            description = "Trust this CA certificate for that registry.")
    private @Nullable Path ca;

    public boolean isSet() {
        return url != null || ca != null;
    }

    public SchemaRegistry open(Admin admin) {
        if (url == null && ca != null) {
            throw new LograftException(
                    ErrorCode.INVALID_CONFIG, "--schema-registry-ca needs --schema-registry; add it");
        }
        return url == null ? SchemaRegistry.of(admin) : external(url, ca);
    }

    /** It never gets the cluster's login. */
    static RestRegistry external(String url, @Nullable Path ca) {
        String[] login = Objects.requireNonNullElse(System.getenv(LOGIN), "").split(":", 2);
        return new RestRegistry(
                url,
                ca == null ? null : Tls.load(TlsFiles.trusting(ca)).context(),
                login[0].isEmpty() ? null : Credentials.password(login[0], login.length > 1 ? login[1] : ""));
    }
}
