package io.lograft.features.links.copy;

import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.FeatureLevel;
import io.lograft.metadata.op.InternalTopics;
import io.lograft.proto.v1.ClusterLink;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Which of a source's topics a link copies, and why it leaves out others that its pattern covers. Pure. */
record TopicChoice(String pattern, Predicate<String> matches, int level) {
    static TopicChoice of(ClusterImage image, ClusterLink link) {
        return new TopicChoice(
                link.getTopics(),
                Definition.topics(link.getTopics()),
                image.level().number());
    }

    boolean copies(String topic) {
        return matches.test(topic)
                && !InternalTopics.isReserved(topic)
                && omission(topic).isEmpty();
    }

    /** One message for each topic that is left out. Kafka's internal topics get one only if the pattern names them. */
    List<String> omissions(Collection<String> topics) {
        return topics.stream()
                .filter(matches)
                .flatMap(topic -> omission(topic).map(why -> "topic '" + topic + "' is left out: " + why).stream())
                .toList();
    }

    private Optional<String> omission(String topic) {
        if (InternalTopics.isReserved(topic)) {
            return Optional.of("it is internal, and group offsets and transactions are copied without it")
                    .filter(why -> pattern.contains(topic));
        }
        if (!topic.startsWith("__")) {
            return Optional.empty();
        }
        if (!pattern.contains("__")) {
            // A provider's own topics, such as a canary, are written for ever, and would refuse every promotion.
            return Optional.of(
                    "its name begins with __; to copy it, match it with a --topics pattern that contains __");
        }
        return Optional.of("a name that begins with __ needs feature level " + FeatureLevel.LINK_DELETIONS
                        + "; once all nodes are upgraded, run: lograft feature upgrade")
                .filter(why -> level < FeatureLevel.LINK_DELETIONS);
    }
}
