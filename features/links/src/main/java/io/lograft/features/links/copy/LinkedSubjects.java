package io.lograft.features.links.copy;

import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.FeatureLevel;
import io.lograft.metadata.image.TopicImage;
import io.lograft.proto.metadata.v1.StoredLink;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.UUID;

/** Which cluster decides about a subject, judged by the topic whose {@code -key} or {@code -value} subject it is. Pure. */
public record LinkedSubjects(ClusterImage image, String link) {
    public boolean isOfMirror(String subject) {
        return topicOf(subject)
                .filter(topic -> image.links().ownerOf(topic.id()).equals(link))
                .isPresent();
    }

    /** Whether its topic is here, and is not this link's. */
    public boolean isLocal(String subject) {
        return topicOf(subject).isPresent() && !isOfMirror(subject);
    }

    /** Whether deletions and settings follow the source. After a promotion, applications here may need any subject that names no topic. */
    public boolean isFollowed(String subject) {
        return isOfMirror(subject)
                || (!isLocal(subject) && image.links().require(link).getPromotedCount() == 0);
    }

    /** Stands for the link and its source in the versions that it copies; 0 if the cluster cannot store that. */
    public long mark() {
        StoredLink stored = image.links().byName().get(link);
        return stored == null || image.level().number() < FeatureLevel.LINK_DELETIONS
                ? 0
                : UUID.nameUUIDFromBytes((link + "@" + stored.getSourceClusterId()).getBytes(StandardCharsets.UTF_8))
                        .getLeastSignificantBits();
    }

    private Optional<TopicImage> topicOf(String subject) {
        return subject.endsWith("-key") || subject.endsWith("-value")
                ? Optional.ofNullable(image.topic(subject.substring(0, subject.lastIndexOf('-'))))
                : Optional.empty();
    }
}
