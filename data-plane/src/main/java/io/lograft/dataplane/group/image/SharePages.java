package io.lograft.dataplane.group.image;

import io.lograft.base.TopicIdPartition;
import io.lograft.proto.group.v1.SharePage;
import java.util.Comparator;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/** The pages of a share group, by partition and ID. The coordinator does not look into them. Immutable. */
@NullMarked
public final class SharePages {
    static final SharePages NONE = new SharePages(
            TreePMap.empty(
                    Comparator.comparing(TopicIdPartition::topicId).thenComparingInt(TopicIdPartition::partition)),
            0);

    private static final int PAGE_BYTES = 240;

    private final PSortedMap<TopicIdPartition, PSortedMap<Long, SharePage>> byPartition;
    private final long bytes;

    private SharePages(PSortedMap<TopicIdPartition, PSortedMap<Long, SharePage>> byPartition, long bytes) {
        this.byPartition = byPartition;
        this.bytes = bytes;
    }

    /** Those with a page. */
    public Set<TopicIdPartition> partitions() {
        return byPartition.keySet();
    }

    public PSortedMap<Long, SharePage> of(TopicIdPartition id) {
        return byPartition.getOrDefault(id, TreePMap.empty());
    }

    long bytes() {
        return bytes;
    }

    /** Null deletes the page. */
    SharePages with(TopicIdPartition id, long pageId, @Nullable SharePage page) {
        PSortedMap<Long, SharePage> pages = page == null ? of(id).minus(pageId) : of(id).plus(pageId, page);
        return new SharePages(
                pages.isEmpty() ? byPartition.minus(id) : byPartition.plus(id, pages),
                bytes + bytes(page) - bytes(of(id).get(pageId)));
    }

    private static long bytes(@Nullable SharePage page) {
        return page == null ? 0 : PAGE_BYTES + page.getSerializedSize();
    }
}
