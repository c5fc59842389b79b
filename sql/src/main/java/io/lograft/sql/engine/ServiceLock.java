package io.lograft.sql.engine;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/**
 * The right to run a service's queries: a lock on a file among their checkpoints, which the operating system releases when its server
 * exits. A lease would not do, because a server that was frozen would go on writing until it noticed.
 */
public final class ServiceLock implements Closeable {
    private final org.apache.flink.core.fs.Path file;
    private @Nullable FileChannel channel;

    /** @param service differs between the services that may share the directory */
    public ServiceLock(String checkpointDirectory, String service) {
        file = new org.apache.flink.core.fs.Path(checkpointDirectory, service + "lock");
    }

    /** False while another server has it. Always true on a file system that is not mounted, which has no locks. */
    public boolean tryAcquire() throws IOException {
        if (!"file".equals(file.toUri().getScheme())) {
            return true;
        }
        if (channel == null) {
            Files.createDirectories(Path.of(file.getParent().getPath()));
            channel = FileChannel.open(Path.of(file.getPath()), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        }
        return channel.tryLock() != null;
    }

    @Override
    public String toString() {
        return file.toString();
    }

    @Override
    public void close() throws IOException {
        if (channel != null) {
            channel.close();
        }
    }
}
