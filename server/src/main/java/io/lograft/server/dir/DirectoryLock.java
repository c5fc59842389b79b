package io.lograft.server.dir;

import io.lograft.base.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** The exclusive use of a directory by this process. */
public final class DirectoryLock implements AutoCloseable {
    static final String FILE = "lograft.lock";

    private final AutoCloseable held;

    private DirectoryLock(AutoCloseable held) {
        this.held = held;
    }

    private static final Logger LOG = LogManager.getLogger(DirectoryLock.class);

    private static final List<String> METADATA_ENTRIES = List.of(FILE, "lost+found", "quorum.identity", "raft");

    /** Makes the directory if it is absent, closes it to other users, and locks it. */
    public static DirectoryLock take(Disk disk, Path directory) throws IOException, DirectoryRefusedException {
        try {
            disk.createDirectories(directory);
        } catch (IOException refused) {
            throw new DirectoryRefusedException(
                    "the directory " + directory + " cannot be created (" + refused
                            + "); check its path and permissions," + " or set data.dir",
                    refused);
        }
        if (isOwn(disk.list(directory)) && !disk.closeToOthers(directory)) {
            LOG.warn(
                    "Other local users may be able to read {}, and this process cannot change its permissions; run chmod o-rwx on it.",
                    directory);
        }
        AutoCloseable held = disk.tryLock(directory.resolve(FILE));
        if (held == null) {
            throw new DirectoryInUseException("the directory " + directory
                    + " is in use by another process, probably a node that is still running; stop it, or give this"
                    + " node its own data.dir");
        }
        return new DirectoryLock(held);
    }

    /** A directory that was named by mistake, such as /tmp, must keep its permissions. */
    private static boolean isOwn(List<String> entries) {
        return entries.contains("lograft.cookie") || METADATA_ENTRIES.containsAll(entries);
    }

    @Override
    public void close() {
        try {
            held.close();
        } catch (Exception alreadyGone) {
            // The process is ending, and the system gives the lock back anyway.
            return;
        }
    }
}
