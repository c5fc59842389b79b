package io.lograft.dataplane.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.lograft.base.TopicIdPartition;
import io.lograft.dataplane.coordinator.Operation;
import io.lograft.dataplane.coordinator.StateRecord;
import io.lograft.dataplane.group.image.GroupRecords;
import io.lograft.dataplane.group.image.GroupStateMachine;
import io.lograft.dataplane.group.image.GroupsImage;
import io.lograft.dataplane.group.op.ForgetPages;
import io.lograft.dataplane.group.op.StoreShareState;
import io.lograft.proto.group.v1.ShareClaim;
import io.lograft.proto.group.v1.SharePage;
import io.lograft.proto.internal.v1.ShareState;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@NullMarked
class SharePagesTest {
    private final TestTopics topics = TestTopics.none().with("t", 1);
    private final TopicIdPartition id = topics.partition("t", 0);
    private GroupsImage image = GroupsImage.EMPTY;

    @BeforeEach
    void storeThreePages() {
        apply(GroupRecords.share(
                "q", id, 0, 1, ShareClaim.newBuilder().setToken(1).build()));
        ShareClaim.Builder write = ShareClaim.newBuilder().setToken(1).setSequence(1);
        for (int page = 0; page < 3; page++) {
            write.addPagesBuilder().setId(page).setCount(1).setRecords(ByteString.copyFrom(new byte[200_000]));
        }
        run(operation(ShareState.newBuilder().setClaim(write)));
    }

    @Test
    void pagesAreReadInPartsAndAreNoPartOfTheOffset() {
        assertEquals(List.of(0L, 1L), pagesFrom(0));
        assertEquals(List.of(2L), pagesFrom(2));
        assertEquals(List.of(), pagesFrom(3));
        assertEquals(0, image.group("q").offsets().claim(id).getPagesCount());
    }

    @Test
    void pagesAreForgottenOnlyWithoutAClaim() {
        assertTrue(run(new ForgetPages()));
        assertEquals(3, image.group("q").claimWithPages(id).getPagesCount());
        apply(GroupRecords.noOffset("q", id));
        assertEquals(0, image.group("q").claimWithPages(id).getPagesCount());
        assertFalse(run(new ForgetPages()));
        assertEquals(0, image.bytes());
        assertEquals(Map.of(), image.groups());
    }

    @Test
    void aWriteSaysThatPagesAreFullLongBeforeItWouldBeRefused() {
        StoreShareState check = operation(
                ShareState.newBuilder().setClaim(ShareClaim.newBuilder().setToken(1)));
        assertFalse(run(new StateBudget(59, 100).shareState(check)).getShare().getPagesFull());
        assertTrue(run(new StateBudget(60, 100).shareState(check)).getShare().getPagesFull());
    }

    private List<Long> pagesFrom(long page) {
        ShareState.Builder read =
                ShareState.newBuilder().setClaim(ShareClaim.newBuilder().setToken(1));
        return run(operation(read.setPagesFrom(page))).getShare().getClaim().getPagesList().stream()
                .map(SharePage::getId)
                .toList();
    }

    private StoreShareState operation(ShareState.Builder state) {
        return new StoreShareState(
                state.setGroup("q")
                        .setTopicId(ByteString.copyFrom(id.topicId().toBytes()))
                        .build(),
                topics,
                0);
    }

    private <T> T run(Operation<GroupsImage, T> operation) {
        var decision = operation.decide(image, 0);
        decision.records().forEach(this::apply);
        return decision.reply();
    }

    private void apply(StateRecord record) {
        image = new GroupStateMachine().apply(image, record, 0);
    }
}
