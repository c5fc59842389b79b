package io.lograft.metadata.ratis;

import io.lograft.metadata.log.MetadataLogContract;
import io.lograft.metadata.log.TestQuorum;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** The contract, on real Raft servers. */
@Tag("integration")
class RatisMetadataLogTest extends MetadataLogContract {
    @TempDir
    Path directory;

    @Override
    protected TestQuorum threeVoters() {
        return RatisTestQuorum.of(directory, 3);
    }

    @Override
    protected TestQuorum threeForgetfulVoters() {
        return new RatisTestQuorum(directory, 3, new RaftOptions("127.0.0.1", 1, 500, 1_000, 10, 1, 600_000, 5_000));
    }
}
