package io.lograft.sql.engine;

import io.lograft.security.tls.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.flink.core.fs.FileStatus;
import org.apache.flink.core.fs.FileSystem;
import org.apache.flink.core.fs.Path;

/**
 * For a file system without locks, such as an object store. A server writes a marker, and has the lock if it then lists no other. The
 * marker is named after the server's state directory, which only one process can use, so a server that was killed recognizes its own.
 */
final class MarkerLock implements ServiceLock {
    private final Path directory;
    private final Path marker;

    MarkerLock(Path directory, java.nio.file.Path state) throws IOException {
        java.nio.file.Path identity = state.resolve("server-id");
        if (!Files.exists(identity)) {
            PrivateFiles.write(identity, UUID.randomUUID().toString());
        }
        this.directory = directory;
        marker = new Path(directory, "server-" + Files.readString(identity).strip());
    }

    @Override
    public Optional<String> tryAcquire() throws IOException {
        FileSystem files = directory.getFileSystem();
        files.create(marker, FileSystem.WriteMode.OVERWRITE).close();
        Optional<Path> other = Stream.of(files.listStatus(directory))
                .map(FileStatus::getPath)
                .filter(path -> !path.getName().equals(marker.getName()))
                .findFirst();
        if (other.isPresent()) {
            close();
        }
        return other.map(
                path -> "it has not removed " + path + "; delete that file if the server has stopped permanently");
    }

    @Override
    public void close() throws IOException {
        directory.getFileSystem().delete(marker, false);
    }
}
