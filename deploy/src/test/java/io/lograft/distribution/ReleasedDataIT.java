package io.lograft.distribution;

import io.lograft.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The data that a killed node of each release left opens whole. The script that checks it also wrote it. */
final class ReleasedDataIT {
    @ParameterizedTest
    @ValueSource(ints = {3, 8, 9})
    void theDataOfAReleaseOpensWhole(int featureLevel, @TempDir Path directory)
            throws IOException, InterruptedException {
        new Shell(directory)
                .bash(
                        "deploy/src/test/releases/fixture check %d \"$LOGRAFT\" %d"
                                .formatted(featureLevel, FreePorts.base(1)),
                        Duration.ofMinutes(5))
                .expect(0);
    }
}
