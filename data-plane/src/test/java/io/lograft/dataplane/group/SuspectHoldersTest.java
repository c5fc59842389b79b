package io.lograft.dataplane.group;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import io.lograft.dataplane.coordinator.StateRecord;
import io.lograft.dataplane.group.image.GroupRecords;
import io.lograft.dataplane.group.image.GroupStateMachine;
import io.lograft.dataplane.group.image.GroupsImage;
import io.lograft.dataplane.group.op.StoreShareState;
import io.lograft.proto.group.v1.ShareClaim;
import io.lograft.proto.internal.v1.ShareState;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class SuspectHoldersTest {
    private static final long WORKER = 7;
    private static final ShareClaim CLAIM = ShareClaim.newBuilder().setToken(1).build();

    private final TestTopics topics = TestTopics.none().with("t", 2);
    private GroupsImage image = GroupsImage.EMPTY;
    private long sequence;

    @Test
    void aPartitionBarsItsWorkerElsewhereOnlyForALockDurationAfterItsLastWrite() {
        apply(GroupRecords.share("q", topics.partition("t", 0), 0, 2, CLAIM));
        apply(GroupRecords.share("q", topics.partition("t", 1), 0, 2, CLAIM));
        assertEquals(List.of(), refusedHolders(0, 0));
        assertEquals(List.of(), refusedHolders(0, 20_000));
        assertEquals(List.of(WORKER), refusedHolders(1, 49_999));
        assertEquals(List.of(), refusedHolders(1, 50_000));
    }

    private List<Long> refusedHolders(int partition, long nowMs) {
        ShareState state = ShareState.newBuilder()
                .setGroup("q")
                .setTopicId(ByteString.copyFrom(topics.topic("t").id().toBytes()))
                .setPartition(partition)
                .setClaim(CLAIM.toBuilder()
                        .setSequence(++sequence)
                        .setLockMs(30_000)
                        .addSuspectHolders(WORKER))
                .build();
        var decision = new StoreShareState(state, topics, 0).decide(image, nowMs);
        decision.records().forEach(this::apply);
        return decision.reply().getShare().getRefusedHoldersList();
    }

    private void apply(StateRecord record) {
        image = new GroupStateMachine().apply(image, record, 0);
    }
}
