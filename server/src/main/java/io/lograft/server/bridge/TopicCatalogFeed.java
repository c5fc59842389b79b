package io.lograft.server.bridge;

import io.lograft.base.TopicId;
import io.lograft.broker.metadata.MetadataWatcher;
import io.lograft.dataplane.api.group.TopicCatalog;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.ImageDelta;
import io.lograft.metadata.image.TopicImage;
import java.util.function.Consumer;

/**
 * Tells consumer groups which topics there are, whenever there are others or one has more partitions; a change of leader
 * needs no new catalog. Watches before {@link DataPlaneFeed} does, so that no coordinator begins with older topics than the one
 * before it had. Owned by the intake loop.
 */
public final class TopicCatalogFeed implements MetadataWatcher {
    private final Consumer<TopicCatalog> groups;
    private volatile ClusterImage newest = ClusterImage.EMPTY;

    public TopicCatalogFeed(Consumer<TopicCatalog> groups) {
        this.groups = groups;
    }

    /** Takes the image that there is when the feed begins. */
    public void begin(ClusterImage image) {
        newest = image;
        groups.accept(new ImageTopics(image, () -> newest));
    }

    @Override
    public void onImage(ImageDelta delta) {
        newest = delta.to();
        if (!delta.removedTopics().isEmpty()
                || !delta.from().level().equals(delta.to().level())
                || delta.changedTopics().stream().anyMatch(id -> hasGrown(id, delta) || hasOtherLink(id, delta))) {
            groups.accept(new ImageTopics(delta.to(), () -> newest));
        }
    }

    private static boolean hasOtherLink(TopicId id, ImageDelta delta) {
        return !delta.from()
                .links()
                .of(id)
                .getLink()
                .equals(delta.to().links().of(id).getLink());
    }

    private static boolean hasGrown(TopicId id, ImageDelta delta) {
        TopicImage before = delta.from().topic(id);
        return before == null
                || before.partitions().size()
                        != delta.to().topic(id).partitions().size();
    }
}
