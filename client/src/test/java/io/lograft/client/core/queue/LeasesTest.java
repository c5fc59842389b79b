package io.lograft.client.core.queue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.protobuf.ByteString;
import io.lograft.base.Address;
import io.lograft.base.CallHandler;
import io.lograft.base.CallType;
import io.lograft.base.Closed;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.Link;
import io.lograft.base.LinkHandler;
import io.lograft.base.LograftException;
import io.lograft.base.Net;
import io.lograft.base.StreamType;
import io.lograft.base.TopicId;
import io.lograft.base.sim.SimNode;
import io.lograft.base.sim.SimScheduler;
import io.lograft.proto.QueueDecision;
import io.lograft.proto.batch.BatchBuilder;
import io.lograft.proto.batch.BatchLayout;
import io.lograft.proto.v1.Error;
import io.lograft.proto.v1.LeaseBatch;
import io.lograft.proto.v1.LeaseFailure;
import io.lograft.proto.v1.LeaseRequest;
import io.lograft.proto.v1.LeaseResponse;
import io.lograft.proto.v1.LeaseResult;
import io.lograft.proto.v1.QueueOutcome;
import io.lograft.proto.v1.QueueStart;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class LeasesTest {
    private final EventLoop loop = new SimNode(new SimScheduler(1), "client").newLoop("loop");
    private final List<Leader> leaders = List.of(new Leader(), new Leader(), new Leader());
    private final Leader first = leaders.get(0);
    private final Leases leases =
            new Leases(leaders.stream().map(leader -> leader.lease).toList());

    /** Returns what each leader is asked. */
    private List<String> fetch(int credit) {
        leaders.forEach(leader -> leader.asked = "");
        leases.fetch(credit, true, false);
        return leaders.stream().map(leader -> leader.asked).toList();
    }

    private static LeaseResponse.Builder records(int count) {
        BatchBuilder batch = new BatchBuilder(64, 1 << 20);
        for (int i = 0; i < count; i++) {
            batch.tryAppend(0, null, null, List.of());
        }
        return LeaseResponse.newBuilder()
                .setFetched(true)
                .addBatches(LeaseBatch.newBuilder()
                        .setBatch(ByteString.copyFrom(batch.build(
                                BatchLayout.NO_PRODUCER_ID, BatchLayout.NO_PRODUCER_EPOCH, BatchLayout.NO_SEQUENCE))));
    }

    @Test
    void waitsShareTheCreditAndHoldHalfOfIt() {
        assertEquals(List.of("wait 30", "wait 30", "wait 30"), fetch(90));
        first.answer(records(30));
        assertEquals(List.of("pull 30", "", ""), fetch(60));
    }

    @Test
    void aFullResponseIsFollowedByAPull() {
        fetch(90);
        first.answer(records(10).setFull(true));
        assertEquals(List.of("pull 45", "", ""), fetch(80));
    }

    @Test
    void aContendedLeaderIsWaitedForAndGetsTheCreditOfIdleOnes() {
        fetch(90);
        first.answer(records(30).setContended(true));
        assertEquals(List.of("wait 20", "", ""), fetch(60));
        first.answer(records(20).setContended(true));
        assertEquals(List.of("wait 10", "cancel", "cancel"), fetch(30));
    }

    @Test
    void aLeaderWhoseRecordsWereGivenBackGetsAPull() {
        fetch(1);
        first.answer(records(1).setContended(true));
        first.lease.giveBack(first.records);
        assertEquals(List.of("pull 1", "", ""), fetch(1));
    }

    @Test
    void eachDecisionGetsItsOwnResult() {
        List<Integer> codes = new ArrayList<>();
        for (int offset = 0; offset < 4; offset++) {
            first.lease.acknowledge(
                    0,
                    offset,
                    1,
                    QueueDecision.of(QueueOutcome.QUEUE_OUTCOME_ACCEPT),
                    result -> codes.add(result.getCodeValue()));
        }
        int lost = ErrorCode.LOCK_LOST.number();
        first.answer(LeaseResponse.newBuilder()
                .addResults(LeaseResult.newBuilder()
                        .setId(1)
                        .addFailures(LeaseFailure.newBuilder()
                                .setIndex(1)
                                .setLength(2)
                                .setError(Error.newBuilder().setCodeValue(lost)))));
        assertEquals(List.of(0, lost, lost, 0), codes);
    }

    @Test
    void aBatchWithAWrongChecksumIsRefused() {
        LeaseBatch sent = records(2).getBatches(0);
        byte[] bytes = sent.getBatch().toByteArray();
        bytes[BatchLayout.RECORDS + 2] ^= 2;
        List<LeaseBatch> received =
                List.of(sent.toBuilder().setBatch(ByteString.copyFrom(bytes)).build());

        LograftException refusal = assertThrows(LograftException.class, () -> LeasedRecord.decode(received));
        assertEquals(ErrorCode.CORRUPT_BATCH, refusal.code());
    }

    /** Both ends of one lease. */
    private final class Leader implements Net, Lease.Owner {
        private final Lease lease;
        private Consumer<LeaseResponse> responses;
        private List<LeasedRecord> records;
        private String asked;

        Leader() {
            lease = new Lease(this, loop, new Address("leader", 1), QueueStart.getDefaultInstance(), 1, this);
            lease.read(new TopicId(1, 1), List.of(0));
        }

        void answer(LeaseResponse.Builder response) {
            responses.accept(response.build());
        }

        @Override
        @SuppressWarnings("unchecked")
        public <Q, P> Link<Q> open(Address peer, StreamType<Q, P> type, LinkHandler<P> handler, EventLoop on) {
            responses = response -> handler.onMessage((P) response);
            return new Link<>() {
                @Override
                public void send(Q message) {
                    LeaseRequest request = (LeaseRequest) message;
                    String kind = request.getFetch().getWait() ? "wait " : "pull ";
                    asked = request.getCancel()
                            ? "cancel"
                            : kind + request.getFetch().getRecordsMax();
                }

                @Override
                public boolean isReady() {
                    return true;
                }

                @Override
                public void setReading(boolean reading) {}

                @Override
                public void close() {}

                @Override
                public void closeWithError(ErrorCode code, String message) {}
            };
        }

        @Override
        public <Q, P> void call(
                Address peer, CallType<Q, P> type, Q request, long timeoutMs, EventLoop on, CallHandler<P> handler) {
            throw new AssertionError("a lease makes no calls");
        }

        @Override
        public void onResponse(Lease from, List<LeasedRecord> arrived, Error error) {
            records = arrived;
        }

        @Override
        public void onLost(Lease lost, Closed cause) {
            throw new AssertionError(cause.message());
        }

        @Override
        public void onResumed() {}
    }
}
