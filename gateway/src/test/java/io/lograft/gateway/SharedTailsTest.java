package io.lograft.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.lograft.base.ErrorCode;
import io.lograft.proto.Rpc;
import io.lograft.proto.batch.BatchBuilder;
import io.lograft.proto.batch.Compression;
import io.lograft.proto.batch.RecordCompressor;
import io.lograft.proto.v1.PartitionEnded;
import io.lograft.proto.v1.Position;
import io.lograft.proto.v1.ReceivedRecord;
import io.lograft.proto.v1.SubscribeCredit;
import io.lograft.proto.v1.SubscribeRequest;
import io.lograft.proto.v1.SubscribeResponse;
import io.lograft.proto.v1.SubscribeStart;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Subscribers of one node that have caught up with the same partition. */
class SharedTailsTest {
    private GatewayBench bench = new GatewayBench();
    private FakePartition log = bench.partition(bench.createTopic("flights", 1), 0);

    @Test
    void theyShareOneFetchAndOneEncodedMessage() {
        List<Subscriber> all =
                Stream.generate(() -> subscribe(start())).limit(5).toList();
        catchUp();
        write(10, 100);

        assertEquals(1, subscriptions());
        assertFalse(all.get(0).lastSent().hasRecords(), "it is encoded");
        for (Subscriber subscriber : all) {
            subscriber.assertHasAll();
            assertSame(all.get(0).lastSent(), subscriber.lastSent());
        }
        all.forEach(subscriber -> subscriber.stream.close());
        assertEquals(0, subscriptions());
        assertEquals(0, heldBytes());
    }

    @Test
    void otherIsolationLevelsRacksAndStopPositionsDoNotShare() {
        subscribe(start());
        subscribe(start().setReadUncommitted(true));
        subscribe(start().setClientRack("b"));
        Subscriber stopping = subscribe(start().setStop(Position.newBuilder().setOffset(5)));
        catchUp();
        assertEquals(4, subscriptions());
        write(10, 100);
        assertEquals(5, stopping.records().size());
    }

    @Test
    void eachGetsOnlyWhatItsCreditAllows() {
        Subscriber fast = subscribe(start());
        Subscriber counted = subscribe(withCredit(7));
        Subscriber sized =
                subscribe(start().setCredit(SubscribeCredit.newBuilder().setBytes(250)));
        catchUp();
        write(10, 100);

        fast.assertHasAll();
        assertEquals(7, counted.records().size());
        assertEquals(6, sized.records().size());
        counted.grant(100);
        counted.assertHasAll();
        assertEquals(1, subscriptions());
    }

    @Test
    void oneThatStopsHoldsLittleLeavesTheTailAndComesBack() {
        Subscriber fast = subscribe(start());
        Subscriber slow = subscribe(withCredit(3));
        catchUp();
        for (int i = 0; i < 30; i++) {
            write(2, 100_000);
            assertTrue(heldBytes() <= 5 << 20, () -> heldBytes() + " bytes are held");
        }
        fast.assertHasAll();
        assertEquals(0, heldBytes());

        slow.grant(1_000);
        catchUp();
        slow.assertHasAll();
        assertEquals(1, subscriptions());
    }

    @Test
    void oneThatStopsKeepsFewOfTheMessagesThatCompressedBatchesMake() {
        List<Subscriber> fast = List.of(subscribe(start()), subscribe(start()));
        Subscriber slow = subscribe(withCredit(3));
        catchUp();
        for (int i = 0; i < 60; i++) {
            write(2, 100_000, Compression.GZIP);
        }
        assertTrue(heldBytes() <= 5 << 20, () -> heldBytes() + " bytes are held");
        assertSame(fast.get(0).lastSent(), fast.get(1).lastSent());

        slow.grant(1_000);
        slow.assertHasAll();
        assertEquals(0, heldBytes());
    }

    @Test
    void aTruncationIsReportedToEachForItsOwnPosition() {
        Subscriber ahead = subscribe(start());
        Subscriber behind = subscribe(withCredit(3));
        catchUp();
        write(5, 10);
        log.truncate(3);
        bench.moveLeader(log, log.leader);
        write(10, 10);
        behind.grant(100);
        bench.scheduler.runFor(5_000);

        assertEquals(ErrorCode.DIVERGED, ahead.end());
        assertEquals(8, ahead.records().size());
        behind.assertHasAll();
        assertEquals(0, heldBytes());
    }

    @Test
    void aRevokedPermissionEndsThePartitionForAll() {
        List<Subscriber> all = List.of(subscribe(start()), subscribe(start()));
        catchUp();
        bench.deniesReads = true;
        write(1, 10);
        bench.settle();
        for (Subscriber subscriber : all) {
            assertEquals(ErrorCode.NOT_ALLOWED, subscriber.end());
            assertEquals(3, subscriber.records().size());
        }
    }

    @Test
    void nobodyContinuesInANewTopicOfTheSameName() {
        Subscriber reading = subscribe(start());
        Subscriber dropped = subscribe(withCredit(3));
        catchUp();
        write(30, 100_000);
        log = bench.partition(bench.createTopic("flights", 1), 0);
        write(50, 10);
        dropped.grant(100);

        assertEquals(ErrorCode.UNKNOWN_TOPIC, reading.end());
        assertEquals(33, reading.records().size());
        assertEquals(ErrorCode.UNKNOWN_TOPIC, dropped.end());
        assertEquals(3, dropped.records().size());
        assertEquals(0, subscriptions());
    }

    @Test
    void allGetEveryRecordOnceWhateverTheirCreditTheMemoryAndTheLeader() {
        for (long seed = 0; seed < 6; seed++) {
            Random random = new Random(seed);
            bench = new GatewayBench(seed, seed % 2 == 0 ? 600_000 : 32 << 20);
            log = bench.partition(bench.createTopic("flights", 1), 0);
            List<Subscriber> all = new ArrayList<>(List.of(subscribe(start())));
            for (int step = 0; step < 80; step++) {
                switch (random.nextInt(12)) {
                    case 0 -> all.add(subscribe(withCredit(random.nextInt(300))));
                    case 1 -> bench.moveLeader(log, 1 + random.nextInt(3));
                    case 2, 3, 4, 5 -> all.get(random.nextInt(all.size())).grant(random.nextInt(600));
                    case 6 -> write(1 + random.nextInt(60), 9_000, Compression.GZIP);
                    default -> write(1 + random.nextInt(40), 8 + random.nextInt(9_000));
                }
            }
            all.forEach(subscriber -> subscriber.grant(1_000_000));
            bench.scheduler.runFor(5_000);
            catchUp();
            all.forEach(Subscriber::assertHasAll);
            assertEquals(1, subscriptions(), "seed " + seed);
            assertEquals(0, heldBytes(), "seed " + seed);
        }
    }

    /** A subscriber joins a tail when it gets records. */
    private void catchUp() {
        for (int i = 0; i < 3; i++) {
            write(1, 8);
        }
    }

    private void write(int count, int bytes) {
        write(count, bytes, Compression.NONE);
    }

    /** Each value begins with its offset. */
    private void write(int count, int bytes, Compression compression) {
        BatchBuilder builder = new BatchBuilder(100, 8 << 20);
        for (int i = 0; i < count; i++) {
            builder.tryAppend(
                    1, null, ByteBuffer.allocate(bytes).putLong(log.end() + i).array(), List.of());
        }
        if (compression != Compression.NONE) {
            try (RecordCompressor compressor = RecordCompressor.of(compression)) {
                builder.compress(compressor);
            }
        }
        log.append(builder.build(-1, (short) -1, -1));
        bench.nodes.forEach(FakeNode::onCommit);
        bench.settle();
    }

    private int subscriptions() {
        return bench.nodes.stream().mapToInt(FakeNode::subscriptions).sum();
    }

    private long heldBytes() {
        return bench.node(2).gateway.fetchedBytes();
    }

    private static SubscribeStart.Builder start() {
        return SubscribeStart.newBuilder()
                .setTopic("flights")
                .setStart(Position.newBuilder().setEarliest(true));
    }

    private static SubscribeStart.Builder withCredit(int records) {
        return start().setCredit(SubscribeCredit.newBuilder().setRecords(records));
    }

    private Subscriber subscribe(SubscribeStart.Builder start) {
        Subscriber subscriber = new Subscriber();
        subscriber.stream.say(SubscribeRequest.newBuilder().setStart(start).build());
        return subscriber;
    }

    private final class Subscriber {
        private final GatewayBench.Conversation<SubscribeRequest, SubscribeResponse> stream =
                bench.open(2, Rpc.SUBSCRIBE);

        void grant(int records) {
            stream.say(SubscribeRequest.newBuilder()
                    .setCredit(SubscribeCredit.newBuilder().setRecords(records))
                    .build());
        }

        List<ReceivedRecord> records() {
            return stream.heard.stream()
                    .flatMap(response -> response.getRecords().getRecordsList().stream())
                    .toList();
        }

        SubscribeResponse lastSent() {
            return stream.asSent.get(stream.asSent.size() - 1);
        }

        ErrorCode end() {
            PartitionEnded ended = stream.heard.get(stream.heard.size() - 1).getEnded();
            return ErrorCode.of(ended.getError().getCodeValue());
        }

        void assertHasAll() {
            List<Long> expected = LongStream.range(0, log.end()).boxed().toList();
            assertEquals(
                    expected, records().stream().map(ReceivedRecord::getOffset).toList());
            assertEquals(
                    expected,
                    records().stream()
                            .map(ReceivedRecord::getValue)
                            .map(ByteString::asReadOnlyByteBuffer)
                            .map(ByteBuffer::getLong)
                            .toList());
        }
    }
}
