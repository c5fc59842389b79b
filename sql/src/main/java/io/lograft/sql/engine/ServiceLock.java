package io.lograft.sql.engine;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The right to run a service's queries, kept among their checkpoints. A lease would not do, because a server that was frozen would go on
 * writing until it noticed.
 */
public sealed interface ServiceLock extends Closeable permits MountedLock, MarkerLock {
    /** {@code service} differs between the services that may share the checkpoint directory. */
    static ServiceLock of(Settings settings, String service) throws IOException {
        org.apache.flink.core.fs.Path file =
                new org.apache.flink.core.fs.Path(settings.checkpointDirectory(), service + "lock");
        if ("file".equals(file.toUri().getScheme())) {
            return new MountedLock(Path.of(file.getPath()));
        }
        return new MarkerLock(file, settings.stateDirectory());
    }

    /** Takes the lock, or else says who has it and what the operator can do. */
    Optional<String> tryAcquire() throws IOException;
}
