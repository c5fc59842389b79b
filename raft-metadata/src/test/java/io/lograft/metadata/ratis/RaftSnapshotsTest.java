package io.lograft.metadata.ratis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.real.RealDisk;
import io.lograft.metadata.image.ClusterImage;
import java.io.IOException;
import java.nio.file.Path;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.util.SizeInBytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RaftSnapshotsTest {
    @Test
    void heartbeatsDoNotListTheDirectory(@TempDir Path directory) throws IOException {
        try (RaftStorage storage = RaftStorage.newBuilder()
                .setDirectory(directory.toFile())
                .setOption(RaftStorage.StartupOption.FORMAT)
                .setStorageFreeSpaceMin(SizeInBytes.ZERO)
                .build()) {
            storage.initialize();
            RaftSnapshots follower = opened(storage);
            RaftSnapshots writer = opened(storage);
            TermIndex applied = TermIndex.valueOf(1, 5);

            writer.write(ClusterImage.EMPTY, applied);

            assertEquals(applied, writer.storage().getLatestSnapshot().getTermIndex());
            assertNull(follower.storage().getLatestSnapshot());
            assertEquals(applied, follower.load().orElseThrow().appliedUpTo());
            assertEquals(applied, follower.storage().getLatestSnapshot().getTermIndex());
        }
    }

    private static RaftSnapshots opened(RaftStorage storage) throws IOException {
        RaftSnapshots snapshots = new RaftSnapshots(new RealDisk());
        snapshots.init(storage);
        assertTrue(snapshots.load().isEmpty());
        return snapshots;
    }
}
