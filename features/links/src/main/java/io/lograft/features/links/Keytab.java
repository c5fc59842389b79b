package io.lograft.features.links;

import io.lograft.features.links.kafka.SourceProperties;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** A link's keytab in a temporary file that only the node's user can read. The JDK's Kerberos reads keys from nowhere else. */
final class Keytab implements SourceProperties.KeytabFile {
    private @Nullable Path file;

    @Override
    public String write(byte[] content) {
        try {
            Path created = Files.createTempFile("lograft-link", ".keytab");
            file = created;
            return Files.write(created, content).toString();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    @Override
    public void delete() {
        if (file != null && !file.toFile().delete()) {
            file.toFile().deleteOnExit();
        }
        file = null;
    }
}
