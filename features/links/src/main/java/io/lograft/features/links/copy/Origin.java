package io.lograft.features.links.copy;

import com.google.protobuf.ByteString;
import io.lograft.base.Chunks;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.text.Values;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.TopicImage;
import io.lograft.proto.internal.v1.CommonLog;
import io.lograft.proto.metadata.v1.PartitionMirror;
import io.lograft.proto.metadata.v1.TopicMirror;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * How a promoted topic shows a link in the other direction what the two clusters have in common: as read-only settings, which are
 * returned only by name. Each is {@code TOPIC_ID:GENERATION:TIME:END,END,...:CLUSTER_ID}, for up to 1,000 partitions. Pure.
 */
final class Origin {
    private static final String PREFIX = "link.origin.";
    private static final int FIELDS = 5;
    private static final int PARTITIONS_PER_KEY = 1_000;

    private Origin() {}

    static List<String> keys(int partitions) {
        return IntStream.rangeClosed(0, (partitions - 1) / PARTITIONS_PER_KEY)
                .mapToObj(part -> PREFIX + part)
                .toList();
    }

    /** Those of the keys that the topic has. */
    static Map<String, String> settings(ClusterImage image, String name, List<String> keys) {
        TopicImage topic = image.topic(name);
        TopicMirror mirror =
                topic == null ? TopicMirror.getDefaultInstance() : image.links().of(topic.id());
        Map<String, String> settings = new TreeMap<>();
        if (mirror.getPromotedAtMs() != 0) {
            String head = HexFormat.of().formatHex(mirror.getSourceTopicId().toByteArray()) + ":"
                    + mirror.getGeneration() + ":" + mirror.getPromotedAtMs() + ":";
            for (List<PartitionMirror> part : Chunks.of(mirror.getPartitionsList(), PARTITIONS_PER_KEY)) {
                settings.put(
                        PREFIX + settings.size(),
                        part.stream()
                                .map(one -> Long.toString(one.getCommonEnd()))
                                .collect(Collectors.joining(",", head, ":" + mirror.getSourceClusterId())));
            }
        }
        settings.keySet().retainAll(keys);
        return settings;
    }

    /** Empty for a topic that was never promoted. */
    static Optional<CommonLog> parse(Map<String, String> settings) {
        try {
            return read(settings);
        } catch (IllegalArgumentException | IndexOutOfBoundsException malformed) {
            throw new LograftException(
                    ErrorCode.LINK_REFUSED,
                    "the source's setting " + PREFIX + "0 is " + Values.shown(settings.getOrDefault(PREFIX + 0, ""))
                            + ", which is malformed; only a Lograft cluster should report that setting",
                    malformed);
        }
    }

    private static Optional<CommonLog> read(Map<String, String> settings) {
        CommonLog.Builder origin = CommonLog.newBuilder();
        for (int part = 0; settings.containsKey(PREFIX + part); part++) {
            String[] fields = settings.getOrDefault(PREFIX + part, "").split(":", FIELDS);
            origin.setTopicId(ByteString.fromHex(fields[0]))
                    .setGeneration(Integer.parseInt(fields[1]))
                    .setPromotedAtMs(Long.parseLong(fields[2]))
                    .setClusterId(fields[4]);
            Stream.of(fields[3].split(",")).map(Long::valueOf).forEach(origin::addEnds);
        }
        return Optional.of(origin.build()).filter(found -> found.getEndsCount() > 0);
    }
}
