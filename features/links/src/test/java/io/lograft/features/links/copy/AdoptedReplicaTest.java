package io.lograft.features.links.copy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.base.EventLoop;
import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.dataplane.api.Mirroring;
import io.lograft.dataplane.api.PartitionState;
import io.lograft.dataplane.log.EpochEnd;
import io.lograft.dataplane.log.ReplicaLog;
import io.lograft.dataplane.replica.ReplicaExtension;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The adoption began leader epoch 4, and the clusters have the offsets below 10 in common. */
final class AdoptedReplicaTest {
    private static final Mirroring ADOPTED = new Mirroring(Mirroring.Mode.MIRRORED, 4, 10, 0);

    /** A replica whose records from before the adoption end at an offset. */
    private record Replica(long localStart, EpochEnd earlier, List<String> events) implements ReplicaExtension.Replica {
        @Override
        public ReplicaLog log() {
            return (ReplicaLog) Proxy.newProxyInstance(
                    getClass().getClassLoader(),
                    new Class<?>[] {ReplicaLog.class},
                    (self, method, arguments) -> switch (method.getName()) {
                        case "id" -> new TopicIdPartition(new TopicId(1, 1), 0);
                        case "endOffset" -> 50L;
                        case "localLogStartOffset" -> localStart;
                        case "endOffsetFor" -> (int) arguments[0] < 4 ? earlier : new EpochEnd(4, 50);
                        case "truncateTo", "resetTo" -> {
                            events.add(method.getName() + " " + arguments[0]);
                            ((Runnable) arguments[1]).run();
                            yield null;
                        }
                        default -> throw new AssertionError(method);
                    });
        }

        @Override
        public void onTruncationBegins() {
            events.add("begins");
        }

        @Override
        public void onTruncated() {
            events.add("truncated");
        }

        @Override
        public EventLoop loop() {
            throw new AssertionError("nothing is scheduled");
        }

        @Override
        public void resume() {
            throw new AssertionError("the truncation resumes the replica");
        }
    }

    private static List<String> takeRole(Mirroring mirroring, long localStart, EpochEnd earlier) {
        Replica replica = new Replica(localStart, earlier, new ArrayList<>());
        PartitionState state = new PartitionState(
                replica.log().id(),
                "orders",
                1,
                4,
                4,
                1,
                List.of(1),
                List.of(1),
                List.of(),
                false,
                false,
                1,
                null,
                mirroring,
                false);
        boolean delayed = new AdoptedReplica(replica).delaysRole(state, false);
        assertEquals(!replica.events().isEmpty(), delayed);
        return replica.events();
    }

    @Test
    void recordsBeyondTheCommonEndAreTruncatedBeforeAnyRole() {
        assertEquals(List.of("begins", "truncateTo 10", "truncated"), takeRole(ADOPTED, 10, new EpochEnd(3, 11)));
    }

    @Test
    void aLogThatStartsBeyondTheCommonEndStartsOver() {
        assertEquals(List.of("begins", "resetTo 10", "truncated"), takeRole(ADOPTED, 11, new EpochEnd(3, 20)));
    }

    @Test
    void recordsThatWereCopiedAfterTheAdoptionStay() {
        assertEquals(List.of(), takeRole(ADOPTED, 0, new EpochEnd(3, 10)));
        assertEquals(List.of(), takeRole(ADOPTED, 30, new EpochEnd(-1, 30)));
    }

    @ParameterizedTest
    @CsvSource({"MIRRORED,0", "HELD,4", "PROMOTED,4", "NONE,0"})
    void nothingIsTruncatedWithoutAnAdoption(Mirroring.Mode mode, int sinceEpoch) {
        assertEquals(List.of(), takeRole(new Mirroring(mode, sinceEpoch, 10, 0), 0, new EpochEnd(3, 20)));
    }
}
