package io.lograft.features.links.copy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.dataplane.api.group.GroupCoordinator;
import io.lograft.dataplane.api.group.GroupPhase;
import io.lograft.dataplane.api.group.GroupReply;
import io.lograft.dataplane.api.group.GroupSummary;
import io.lograft.dataplane.api.group.GroupType;
import io.lograft.dataplane.api.group.OffsetCopy;
import io.lograft.metadata.image.TestImages;
import io.lograft.proto.internal.v1.CopiedOffsetsRequest;
import io.lograft.proto.internal.v1.CopiedOffsetsResponse;
import io.lograft.proto.internal.v1.LinkChange;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class CopiedOffsetsTest {
    private final LinkedCluster cluster = new LinkedCluster();
    private final TopicId orders = cluster.mirror("orders", 0);
    private final TopicId own = cluster.createLocal("own", Map.of());
    private final Map<String, TopicId> groups = new TreeMap<>();
    private final CopiedOffsets offsets = new CopiedOffsets(cluster.local, coordinator(), new PromotingTopics());

    @SuppressWarnings("unchecked") // The method decides the type of the reply.
    private GroupCoordinator coordinator() {
        return (GroupCoordinator) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {GroupCoordinator.class}, (self, method, arguments) -> {
                    ((GroupReply<Object>) arguments[arguments.length - 1])
                            .onReply(
                                    switch (method.getName()) {
                                        case "list" ->
                                            groups.keySet().stream()
                                                    .map(name -> new GroupSummary(
                                                            name,
                                                            GroupPhase.EMPTY,
                                                            name.equals("jobs") ? GroupType.SHARE : GroupType.CONSUMER,
                                                            "",
                                                            0))
                                                    .toList();
                                        case "copiedOffsets" ->
                                            List.of(new TopicIdPartition(groups.get((String) arguments[0]), 0));
                                        default -> throw new AssertionError(method);
                                    });
                    return null;
                });
    }

    private CopiedOffsetsResponse list(CopiedOffsetsRequest.Builder request) {
        return cluster.test.await(
                () -> offsets.copied(request.setLink(LinkedCluster.LINK).build()));
    }

    @Test
    void onlyCopiesInTheLinksTopicsAreListed() {
        groups.putAll(Map.of("jobs", orders, "local", own, "readers", orders));
        assertEquals(
                List.of("jobs true", "readers false"),
                list(CopiedOffsetsRequest.newBuilder()).getGroupsList().stream()
                        .map(group -> group.getGroup() + " " + group.getQueue())
                        .toList());
    }

    @Test
    void pagesListEveryGroupOnce() {
        IntStream.range(100, 400).forEach(index -> groups.put(index + "x".repeat(10_000), orders));
        CopiedOffsetsResponse first = list(CopiedOffsetsRequest.newBuilder());
        CopiedOffsetsResponse second = list(CopiedOffsetsRequest.newBuilder()
                .setAfter(first.getGroups(first.getGroupsCount() - 1).getGroup()));
        assertEquals(List.of(true, false), List.of(first.getMore(), second.getMore()));
        assertEquals(300, first.getGroupsCount() + second.getGroupsCount());
    }

    @Test
    void aLateCopyIsDroppedWhileAPromotionStoresTheLastOffsets() {
        assertTrue(offsets.accepts(orders, OffsetCopy.FOLLOW));
        list(CopiedOffsetsRequest.newBuilder().addPromoting("orders"));
        assertFalse(offsets.accepts(orders, OffsetCopy.FOLLOW));
        assertTrue(offsets.accepts(orders, OffsetCopy.LAST));
    }

    @Test
    void aPromotedTopicTakesNoCopiesUntilItIsAdopted() {
        cluster.promote(orders, 0);
        assertFalse(offsets.accepts(orders, OffsetCopy.LAST));
        cluster.change(LinkChange.newBuilder().setHold(TestImages.bytes(orders)));
        assertTrue(offsets.accepts(orders, OffsetCopy.LOWER));
    }
}
