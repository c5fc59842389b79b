package io.lograft.base.real;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Closes directories to other local users, where the file system has POSIX permissions. */
@NullMarked
public final class PrivateDirectories {
    private static final Set<PosixFilePermission> OWNER_ONLY = PosixFilePermissions.fromString("rwx------");

    private PrivateDirectories() {}

    /** Creates the directory for its owner only, unless it exists. Missing parents get the usual permissions. */
    public static Path create(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            Files.createDirectories(directory);
            if (hasPermissions(directory)) {
                restrict(directory);
            }
        }
        return directory;
    }

    /**
     * Makes a directory owner-only if everyone can enter it. One that only a group can enter was set up so, and stays.
     *
     * @return false if it stays open, because it belongs to another user or its file system has fixed permissions
     */
    public static boolean close(Path directory) throws IOException {
        return !hasPermissions(directory)
                || !Files.getPosixFilePermissions(directory).contains(PosixFilePermission.OTHERS_EXECUTE)
                || restrict(directory);
    }

    private static boolean restrict(Path directory) {
        try {
            Files.setPosixFilePermissions(directory, OWNER_ONLY);
            return true;
        } catch (IOException notAllowed) {
            return false;
        }
    }

    private static boolean hasPermissions(Path directory) {
        return directory.getFileSystem().supportedFileAttributeViews().contains("posix");
    }
}
