package io.lograft.features.links.copy;

import io.lograft.base.LoopFutures;
import io.lograft.base.TopicIdPartition;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.LinksImage;
import io.lograft.metadata.image.PartitionImage;
import io.lograft.metadata.image.RecordIds;
import io.lograft.metadata.image.TopicImage;
import io.lograft.proto.Rpc;
import io.lograft.proto.internal.v1.LeaderProgress;
import io.lograft.proto.internal.v1.LinkProgressRequest;
import io.lograft.proto.internal.v1.LinkProgressResponse;
import io.lograft.proto.metadata.v1.TopicMirror;
import io.lograft.proto.v1.MirrorPartition;
import io.lograft.proto.v1.MirrorState;
import io.lograft.proto.v1.MirrorTopic;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * What the brokers have said about one link.
 *
 * @param problems those of its coordinator
 */
record Progress(ClusterImage image, Map<TopicIdPartition, LeaderProgress> partitions, List<String> problems) {
    /** Leaves out brokers that do not respond, and what they say about another leader epoch than this node knows. */
    static CompletableFuture<Progress> gather(LocalCluster cluster, String link) {
        ClusterImage image = cluster.image();
        Progress progress = new Progress(image, new HashMap<>(), new ArrayList<>());
        LinkProgressRequest request = LinkProgressRequest.newBuilder()
                .setLink(link)
                .setMetadataVersion(image.version())
                .build();
        return LoopFutures.each(
                        cluster.brokers(),
                        100,
                        broker -> LoopFutures.reporting(
                                progress.problems::add,
                                () -> cluster.ask(broker, Rpc.LINK_PROGRESS, request)
                                        .thenAccept(progress::add)))
                .thenApply(nothing -> progress);
    }

    private void add(LinkProgressResponse response) {
        problems.addAll(response.getProblemsList());
        for (LeaderProgress one : response.getPartitionsList()) {
            TopicIdPartition id = new TopicIdPartition(
                    RecordIds.topicId(one.getTopicId()), one.getState().getPartition());
            PartitionImage partition = image.partition(id);
            if (partition != null && partition.leaderEpoch() == one.getLeaderEpoch() && one.getLogEndOffset() >= 0) {
                partitions.put(id, one);
            }
        }
    }

    Optional<LeaderProgress> of(TopicImage topic, int index) {
        return Optional.ofNullable(partitions.get(new TopicIdPartition(topic.id(), index)));
    }

    /** With its partitions. */
    MirrorTopic describe(TopicImage topic) {
        TopicMirror mirror = image.links().of(topic.id());
        MirrorTopic.Builder described = MirrorTopic.newBuilder()
                .setName(topic.name())
                .setState(
                        mirror.getLink().isEmpty()
                                ? MirrorState.MIRROR_STATE_ADOPTING
                                : MirrorState.MIRROR_STATE_MIRRORING);
        for (int index = 0; index < topic.partitions().size(); index++) {
            MirrorPartition.Builder partition = of(topic, index)
                    .map(known -> known.getState().toBuilder())
                    .orElse(MirrorPartition.newBuilder()
                            .setPartition(index)
                            .setSourceEndOffset(-1)
                            .setLagUnknown(true)
                            .setProblem("its leader has not reported"));
            String stopped = LinksImage.partition(mirror, index).getStopped();
            if (!stopped.isEmpty()) {
                described.setState(MirrorState.MIRROR_STATE_STOPPED);
                partition.setProblem(stopped);
            }
            if (!partition.getProblem().isEmpty() && (described.getProblem().isEmpty() || !stopped.isEmpty())) {
                described.setProblem("partition " + index + ": " + partition.getProblem());
            }
            described
                    .addPartitions(partition)
                    .setLagUnknown(described.getLagUnknown() || partition.getLagUnknown())
                    .setLagRecords(described.getLagRecords()
                            + Math.max(0, partition.getSourceEndOffset() - partition.getEndOffset()))
                    .setLagMs(Math.max(described.getLagMs(), partition.getLagMs()));
        }
        return described.build();
    }
}
