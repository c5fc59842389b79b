package io.lograft.metadata.op;

import com.google.protobuf.ByteString;
import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.LinksImage;
import io.lograft.metadata.image.PartitionImage;
import io.lograft.metadata.image.RecordIds;
import io.lograft.metadata.image.TopicImage;
import io.lograft.proto.internal.v1.Adoption;
import io.lograft.proto.internal.v1.CommonLog;
import io.lograft.proto.internal.v1.LinkChangeResponse;
import io.lograft.proto.internal.v1.PartitionNotes;
import io.lograft.proto.internal.v1.Promotions;
import io.lograft.proto.internal.v1.SourceTopic;
import io.lograft.proto.metadata.v1.LinkRecord;
import io.lograft.proto.metadata.v1.MetadataRecord;
import io.lograft.proto.metadata.v1.PartitionMirror;
import io.lograft.proto.metadata.v1.PartitionNote;
import io.lograft.proto.metadata.v1.StoredLink;
import io.lograft.proto.metadata.v1.TopicMirror;
import io.lograft.proto.v1.AddPartitionsRequest;
import io.lograft.proto.v1.AddPartitionsResponse;
import io.lograft.proto.v1.AlterLinkRequest;
import io.lograft.proto.v1.CreateTopicResponse;
import io.lograft.proto.v1.DeleteTopicRequest;
import io.lograft.proto.v1.DeleteTopicResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** Decides one change of a link's topics. Whatever changes who may write to a partition also raises its leader epoch. Used once. */
@NullMarked
final class MirrorChanges {
    private final ClusterImage image;
    private final StoredLink link;
    private final String name;
    private final Brokers brokers;
    private final PartitionEdits epochs = new PartitionEdits();
    private final LinkRecord.Builder record = LinkRecord.newBuilder();
    private final List<MetadataRecord> others = new ArrayList<>();

    MirrorChanges(ClusterImage image, StoredLink link) {
        this.image = image;
        this.link = link;
        this.name = link.getLink().getName();
        this.brokers = Brokers.of(image);
    }

    List<MetadataRecord> alter(StoredLink next, AlterLinkRequest request) {
        if (!next.equals(link)) {
            record.addLinks(next);
        }
        if (request.hasPaused() && !request.getPaused()) {
            owned().forEach(topic -> resume(topic, request));
        }
        return records();
    }

    private void resume(TopicImage topic, AlterLinkRequest request) {
        boolean keepDeletedKeys = request.getKeepDeletedKeys();
        TopicMirror mirror = image.links().of(topic.id());
        for (int index = 0; index < mirror.getPartitionsCount(); index++) {
            PartitionMirror state = mirror.getPartitions(index);
            if (!state.getStopped().isEmpty() || keepDeletedKeys) {
                record.addNotesBuilder()
                        .setTopicId(mirror.getTopicId())
                        .setPartition(index)
                        .setLeaderEpoch(fence(topic, index))
                        .setState(state.toBuilder()
                                .clearStopped()
                                .setMaySkip(state.getMaySkip()
                                        || (request.getSkipDeletedRecords()
                                                && state.getStopped().endsWith(LinkChanges.SKIP_FLAG)))
                                .setCompleteAtMs(
                                        keepDeletedKeys ? LinkChanges.GAPS_ACCEPTED : state.getCompleteAtMs()));
            }
        }
    }

    List<MetadataRecord> deleteLink(boolean deleteTopics) {
        for (TopicImage topic : owned()) {
            TopicMirror mirror = image.links().of(topic.id());
            if (mirror.getLink().isEmpty()) {
                record.addTopics(mirror.toBuilder().clearAdoptingLink());
                fenceAll(topic);
            } else if (deleteTopics) {
                delete(topic);
            } else {
                throw LinkChanges.refused("link '" + name + "' still mirrors topic '" + topic.name()
                        + "'; promote its topics, or delete them with --delete-topics");
            }
        }
        record.addRemovedLinks(name);
        return records();
    }

    List<MetadataRecord> follow(SourceTopic source, TopicId newId, Set<Integer> fullBrokers, long nowMs) {
        TopicImage topic = image.topic(source.getName());
        if (topic == null) {
            return link.getPromotedList().contains(source.getName())
                    ? List.of()
                    : create(source, new CreateTopic.Request(MirroredSettings.creation(source), newId, fullBrokers));
        }
        TopicMirror mirror = image.links().of(topic.id());
        if (!mirror.getLink().equals(name)) {
            throw LinkChanges.refused(
                    "another topic of this name exists here; delete it, or leave it out of the link's topics");
        }
        if (!mirror.getSourceTopicId().isEmpty() && !mirror.getSourceTopicId().equals(source.getId())) {
            throw LinkChanges.refused("it was recreated at the source; delete the copy to mirror the new topic");
        }
        if (source.getPartitions() > topic.partitions().size()) {
            AddPartitionsRequest more = AddPartitionsRequest.newBuilder()
                    .setName(topic.name())
                    .setPartitions(source.getPartitions())
                    .build();
            return LinkChanges.recordsOf(
                    AddPartitions.grow(image, more, fullBrokers, nowMs), AddPartitionsResponse::getError);
        }
        return MirroredSettings.follow(image, topic, source);
    }

    private List<MetadataRecord> create(SourceTopic source, CreateTopic.Request request) {
        ClusterImage before = image.apply(others, ClusterImage.UNCOMMITTED, image.term());
        others.addAll(LinkChanges.recordsOf(CreateTopic.decide(before, request, 0), CreateTopicResponse::getError));
        record.addTopicsBuilder()
                .setTopicId(RecordIds.bytes(request.newId()))
                .setLink(name)
                .setSourceTopicId(source.getId())
                .setGeneration(source.getGeneration());
        return records();
    }

    List<MetadataRecord> hold(ByteString id) {
        TopicImage topic = topic(id);
        if (image.links().ownerOf(topic.id()).isEmpty()) {
            record.addTopics(
                    image.links().of(topic.id()).toBuilder().setTopicId(id).setAdoptingLink(name));
            fenceAll(topic);
        }
        return records();
    }

    List<MetadataRecord> adopt(Adoption adoption, TopicId newId, Set<Integer> fullBrokers) {
        CommonLog origin = adoption.getOrigin();
        TopicImage topic = topic(origin.getTopicId());
        if (!image.links().of(topic.id()).getAdoptingLink().equals(name)) {
            return List.of();
        }
        StoredLink next = link.toBuilder()
                .clearPromoted()
                .addAllPromoted(link.getPromotedList().stream()
                        .filter(other -> !other.equals(topic.name()))
                        .toList())
                .addAllAcls(MirroredAcls.adopted(image, link, topic.name()))
                .build();
        if (!next.equals(link)) {
            record.addLinks(next);
        }
        if (adoption.getDiscard()) {
            delete(topic);
            SourceTopic source = adoption.getSource().toBuilder()
                    .setGeneration(origin.getGeneration())
                    .build();
            return create(
                    source, new CreateTopic.Request(MirroredSettings.replacement(topic, source), newId, fullBrokers));
        }
        TopicMirror.Builder mirror = since(topic, origin)
                .setLink(name)
                .setSourceTopicId(adoption.getSourceTopicId())
                .setGeneration(origin.getGeneration());
        mirror.getPartitionsBuilderList().forEach(partition -> partition.setCompleteAtMs(origin.getPromotedAtMs()));
        record.addTopics(mirror);
        return records();
    }

    List<MetadataRecord> promote(Promotions promotions, long nowMs) {
        Set<String> promoted = new TreeSet<>(link.getPromotedList());
        for (CommonLog common : promotions.getTopicsList()) {
            TopicImage topic = topic(common.getTopicId());
            TopicMirror mirror = image.links().of(topic.id());
            if (mirror.getLink().equals(name)
                    && common.getEndsCount() != topic.partitions().size()) {
                throw LinkChanges.refused(
                        "topic '" + topic.name() + "' has just been given more partitions; promote it again");
            }
            if (mirror.getLink().equals(name)) {
                promoted.add(topic.name());
                record.addTopics(since(topic, common)
                        .setSourceTopicId(mirror.getSourceTopicId())
                        .setSourceClusterId(link.getSourceClusterId())
                        .setGeneration(mirror.getGeneration() + 1)
                        .setPromotedAtMs(Math.max(1, nowMs)));
            }
        }
        if (record.getTopicsCount() > 0) {
            // Consent to truncate was given for the records of that time.
            record.addLinks(link.toBuilder()
                    .setLink(link.getLink().toBuilder().clearTruncate())
                    .clearPromoted()
                    .addAllPromoted(promoted));
        }
        return records();
    }

    /** A new state whose partitions begin a leader epoch with these common ends. */
    private TopicMirror.Builder since(TopicImage topic, CommonLog common) {
        TopicMirror.Builder mirror = TopicMirror.newBuilder().setTopicId(common.getTopicId());
        for (int index = 0; index < topic.partitions().size(); index++) {
            mirror.addPartitionsBuilder()
                    .setSinceEpoch(fence(topic, index))
                    .setCommonEnd(index < common.getEndsCount() ? common.getEnds(index) : 0);
        }
        return mirror;
    }

    List<MetadataRecord> note(PartitionNotes notes, LinkChangeResponse.Builder response) {
        for (int position = 0; position < notes.getNotesCount(); position++) {
            PartitionNote note = notes.getNotes(position);
            TopicId id = RecordIds.topicId(note.getTopicId());
            PartitionImage partition = image.partition(new TopicIdPartition(id, note.getPartition()));
            TopicMirror mirror = image.links().of(id);
            if (partition == null
                    || partition.leaderEpoch() != note.getLeaderEpoch()
                    || !mirror.getLink().equals(name)) {
                response.addRefusedNotes(position);
            } else if (!isStale(note.getState(), LinksImage.partition(mirror, note.getPartition()))) {
                record.addNotes(note);
            }
        }
        return records();
    }

    /** A repeated request can arrive after a later one. */
    private static boolean isStale(PartitionMirror note, PartitionMirror stored) {
        return !stored.getStopped().isEmpty()
                || (note.getStopped().isEmpty()
                        && stored.hasSourceEpoch()
                        && (!note.hasSourceEpoch() || note.getSourceEpoch() < stored.getSourceEpoch()));
    }

    private void delete(TopicImage topic) {
        others.addAll(LinkChanges.recordsOf(
                DeleteTopic.decide(
                        image,
                        DeleteTopicRequest.newBuilder().setName(topic.name()).build(),
                        0),
                DeleteTopicResponse::getError));
    }

    private List<TopicImage> owned() {
        return image.links().topics().keySet().stream()
                .filter(id -> image.links().ownerOf(id).equals(name))
                .map(image::topic)
                .toList();
    }

    private TopicImage topic(ByteString id) {
        TopicImage topic = image.topic(RecordIds.topicId(id));
        if (topic == null) {
            throw LinkChanges.refused("a topic of link '" + name + "' has just been deleted; retry");
        }
        return topic;
    }

    private void fenceAll(TopicImage topic) {
        IntStream.range(0, topic.partitions().size()).forEach(index -> fence(topic, index));
    }

    /** Returns the new leader epoch. */
    private int fence(TopicImage topic, int index) {
        Optional<PartitionImage> next = PartitionTransition.of(topic.partition(index), topic.configs(), brokers)
                .fenced()
                .next();
        epochs.add(topic, index, next);
        return next.orElseThrow().leaderEpoch();
    }

    private List<MetadataRecord> records() {
        if (!record.build().equals(LinkRecord.getDefaultInstance())) {
            others.add(LinkChanges.record(record));
        }
        others.addAll(epochs.records());
        return others;
    }
}
