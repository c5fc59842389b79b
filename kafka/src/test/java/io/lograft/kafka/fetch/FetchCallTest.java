package io.lograft.kafka.fetch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.broker.memory.MemoryPool;
import io.lograft.kafka.ScriptedBroker;
import io.lograft.kafka.ScriptedClient;
import io.lograft.kafka.ScriptedLogs;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.Test;

class FetchCallTest {
    private static final int WAIT_MS = 500;

    private final ScriptedBroker broker = new ScriptedBroker();
    private final MemoryPool pool = broker.memory.responses();
    private final ScriptedClient client = broker.connect();

    /** One offset for each partition, from 0 on. */
    private static FetchRequestData fetch(long... offsets) {
        List<FetchPartition> partitions = IntStream.range(0, offsets.length)
                .mapToObj(index -> new FetchPartition()
                        .setPartition(index)
                        .setFetchOffset(offsets[index])
                        .setPartitionMaxBytes(1 << 20))
                .toList();
        return new FetchRequestData()
                .setMaxWaitMs(WAIT_MS)
                .setMinBytes(1)
                .setTopics(
                        List.of(new FetchTopic().setTopic(ScriptedBroker.TOPIC).setPartitions(partitions)));
    }

    /** The batches of the next response, as partition@offset. */
    private static List<String> batches(ScriptedClient from) {
        List<String> found = new ArrayList<>();
        for (var topic : from.response(new FetchResponseData()).responses()) {
            for (var partition : topic.partitions()) {
                assertEquals(0, partition.errorCode());
                ((MemoryRecords) partition.records())
                        .batches()
                        .forEach(batch -> found.add(partition.partitionIndex() + "@" + batch.baseOffset()));
            }
        }
        return found;
    }

    private void append(int partition, int bytes) {
        broker.run(() -> broker.logs.append(partition, bytes));
    }

    @Test
    void aFetchWaitsForItsMinimumOrItsTime() {
        client.request(fetch(0, 0).setMinBytes(1_500), 12);
        append(0, 1_000);
        assertFalse(client.hasResponse());
        append(1, 1_000);
        assertEquals(List.of("0@0", "1@0"), batches(client));

        client.request(fetch(1, 1).setMinBytes(1_500), 12);
        append(1, 1_000);
        broker.scheduler.runFor(WAIT_MS - 100);
        assertFalse(client.hasResponse());
        broker.scheduler.runFor(100);
        assertEquals(List.of("1@1"), batches(client));
    }

    @Test
    void batchesAboveTheLimitComeOnePerResponseAndPartitionsTakeTurns() {
        for (int i = 0; i < 4; i++) {
            append(i % 2, 100_000);
        }
        long[] offsets = {0, 0};
        List<String> all = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            client.request(fetch(offsets).setMaxBytes(1_000), 12);
            List<String> got = batches(client);
            assertEquals(1, got.size(), got::toString);
            offsets[got.get(0).charAt(0) - '0']++;
            all.addAll(got);
        }
        assertEquals(List.of("0@0", "1@0", "0@1", "1@1"), all);
    }

    @Test
    void aLargeBatchKeepsItsPlaceInTheQueueForMemoryFromOneFetchToTheNext() {
        append(0, 700_000);
        MemoryPool.Reservation others = pool.newReservation();
        assertTrue(others.tryGrowTo(pool.limitBytes()));
        client.request(fetch(0), 12);
        broker.scheduler.runFor(WAIT_MS);
        assertEquals(List.of(), batches(client));

        MemoryPool.Reservation later = pool.newReservation();
        later.reserve(ScriptedLogs.batch(700_000).remaining(), () -> {});
        client.request(fetch(0), 12);
        broker.run(others::release);

        assertEquals(List.of("0@0"), batches(client));
        assertEquals(later.bytes(), pool.usedBytes());
    }

    @Test
    void aConsumerThatDisconnectsWhileItWaitsLeavesNothingBehind() {
        append(0, 700_000);
        MemoryPool.Reservation others = pool.newReservation();
        assertTrue(others.tryGrowTo(pool.limitBytes()));
        client.request(fetch(0, 0), 12);
        assertEquals(List.of(1, 1), List.of(pool.waiters(), broker.logs.parkedReads()));

        client.disconnect();
        broker.run(others::release);

        assertEquals(
                List.of(0, 0, 0),
                List.of(
                        pool.waiters(),
                        broker.logs.parkedReads(),
                        broker.memory.fetchers().get()));
        assertEquals(0, pool.usedBytes());
        assertEquals(0, broker.memory.connections().bytesInFlight());
    }

    @Test
    void aMissingPartitionEndsTheWait() {
        var partitions = client.call(fetch(0, 0, 0), 12, new FetchResponseData())
                .responses()
                .get(0)
                .partitions();

        assertEquals(
                List.of(Errors.NONE, Errors.NONE, Errors.UNKNOWN_TOPIC_OR_PARTITION),
                partitions.stream()
                        .map(partition -> Errors.forCode(partition.errorCode()))
                        .toList());
    }

    @Test
    void aSessionListsOnlyChangedPartitionsAndChecksItsEpoch() {
        int id = client.call(fetch(0, 0).setMaxWaitMs(0).setSessionEpoch(0), 12, new FetchResponseData())
                .sessionId();
        append(1, 10);
        FetchRequestData next = fetch().setSessionId(id).setSessionEpoch(1);

        var listed = client.call(next, 12, new FetchResponseData())
                .responses()
                .get(0)
                .partitions();

        assertEquals(
                List.of(1),
                listed.stream().map(partition -> partition.partitionIndex()).toList());
        assertEquals(
                Errors.INVALID_FETCH_SESSION_EPOCH.code(),
                client.call(next, 12, new FetchResponseData()).errorCode());
        assertEquals(
                Errors.FETCH_SESSION_ID_NOT_FOUND.code(),
                broker.connect()
                        .call(next.setSessionEpoch(2), 12, new FetchResponseData())
                        .errorCode());
    }
}
