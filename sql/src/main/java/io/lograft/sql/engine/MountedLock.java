package io.lograft.sql.engine;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import java.util.Optional;

/** A lock on a file, which the operating system releases when its server exits. */
final class MountedLock implements ServiceLock {
    private final Path file;
    private final FileChannel channel;

    MountedLock(Path file) throws IOException {
        this.file = file;
        Files.createDirectories(Objects.requireNonNull(file.getParent()));
        channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    }

    @Override
    public Optional<String> tryAcquire() throws IOException {
        return channel.tryLock() == null
                ? Optional.of("it still locks " + file + "; kill it if it hangs")
                : Optional.empty();
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
