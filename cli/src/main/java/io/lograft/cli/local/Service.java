package io.lograft.cli.local;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/** A process that runs beside the brokers, with its own class path in the distribution's {@code services/NAME/lib}. */
@NullMarked
public enum Service {
    CONNECT("worker", 4),
    SQL("server", 5);

    private final String subcommand;
    private final int portOffset;

    /**
     * @param subcommand runs the service; takes --bootstrap-server, --port and --config, and serves /health and /metrics
     * @param portOffset from a local cluster's base port; 4 to 9 are not used by nodes
     */
    Service(String subcommand, int portOffset) {
        this.subcommand = subcommand;
        this.portOffset = portOffset;
    }

    String subcommand() {
        return subcommand;
    }

    int portOffset() {
        return portOffset;
    }

    /** Fails if this distribution was built without the service. */
    public void requireIn(Path distribution) throws IOException {
        if (!Files.isDirectory(
                distribution.resolve("services").resolve(toString()).resolve("lib"))) {
            throw new IOException("the distribution in " + distribution + " was built without the service " + this
                    + "; build a complete one: ./mvnw -DskipTests package");
        }
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
