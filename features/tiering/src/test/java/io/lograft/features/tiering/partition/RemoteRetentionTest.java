package io.lograft.features.tiering.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.base.sim.TestLoop;
import io.lograft.dataplane.log.LogConfig;
import io.lograft.dataplane.log.ReplicaLog;
import io.lograft.dataplane.log.TieredLog;
import java.lang.reflect.Proxy;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The store has four blocks of 100 bytes that are 100 to 97 s old, and the log has 50 more bytes. */
final class RemoteRetentionTest {
    private final TestLoop test = new TestLoop();
    private final UploadedPartition partition = new UploadedPartition(test);

    private long logStart;

    private <T> T log(Class<T> type, long highWatermark) {
        return type.cast(Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {type},
                (self, method, arguments) -> switch (method.getName()) {
                    case "logStartOffset" -> logStart;
                    case "highWatermark" -> highWatermark;
                    case "tiered" -> Optional.of(log(TieredLog.class, highWatermark));
                    case "bytesFrom" -> 50L;
                    case "advanceStartOffset" -> {
                        logStart = (long) arguments[0];
                        yield null;
                    }
                    default -> throw new AssertionError(method);
                }));
    }

    @ParameterizedTest
    @CsvSource({
        "-1,-1,true,45,0",
        "98500,-1,true,45,20",
        "1,-1,true,45,40",
        "1,-1,true,15,15",
        "1,1,false,45,0",
        "-1,250,true,45,20",
        "-1,251,true,45,10"
    })
    void wholeBlocksExpireUpToTheHighWatermark(
            long ms, long bytes, boolean deletes, long highWatermark, long expected) {
        partition.upload(4, 100);
        LogConfig config = new LogConfig(1 << 20, 1_000, ms, bytes, 1 << 20, false, !deletes, deletes);
        RemoteRetention retention = new RemoteRetention(partition.objects, log(ReplicaLog.class, highWatermark));
        test.await(() -> retention.apply(partition.manifest.build(), config));
        assertEquals(expected, logStart);
        logStart = 0;
        partition.store.down = true;
        retention.applyWithoutPages(partition.manifest.build(), config);
        assertEquals(expected, logStart);
    }
}
