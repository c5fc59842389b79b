package io.lograft.cli.local;

import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/** The certificates and credentials of a secure local cluster. */
@NullMarked
public final class LocalSecurity {
    private final Path directory;

    LocalSecurity(LocalCluster cluster) {
        this.directory = cluster.directory().resolve("security");
    }

    public Path caFile() {
        return directory.resolve("ca.pem");
    }

    /** Kafka client properties that log in as {@code admin} with a password. */
    public Path adminConfig() {
        return directory.resolve("admin.properties");
    }
}
