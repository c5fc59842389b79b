package io.lograft.features.links.copy;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.LoopFutures;
import io.lograft.base.TopicIdPartition;
import io.lograft.broker.request.Messages;
import io.lograft.proto.internal.v1.LinkChange;
import io.lograft.proto.internal.v1.PartitionNotes;
import io.lograft.proto.metadata.v1.PartitionMirror;
import io.lograft.proto.metadata.v1.PartitionNote;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Stores what a link's partitions on this broker report, with one request to the controller at a time. */
final class NoteWriter {
    private static final int NOTES_MAX = 5_000;

    private record Waiting(PartitionNote note, CompletableFuture<Void> stored) {}

    private final LocalCluster cluster;
    private final String link;
    private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();
    private boolean sending;

    NoteWriter(LocalCluster cluster, String link) {
        this.cluster = cluster;
        this.link = link;
    }

    CompletableFuture<Void> store(TopicIdPartition id, int leaderEpoch, PartitionMirror state) {
        Waiting next = new Waiting(
                PartitionNote.newBuilder()
                        .setTopicId(Messages.bytes(id.topicId()))
                        .setPartition(id.partition())
                        .setLeaderEpoch(leaderEpoch)
                        .setState(state)
                        .build(),
                new CompletableFuture<>());
        waiting.add(next);
        if (!sending) {
            sending = true;
            cluster.loop().execute(this::send);
        }
        return next.stored();
    }

    private void send() {
        List<Waiting> sent = Stream.generate(waiting::remove)
                .limit(Math.min(waiting.size(), NOTES_MAX))
                .toList();
        sending = !sent.isEmpty();
        if (!sending) {
            return;
        }
        PartitionNotes.Builder notes = PartitionNotes.newBuilder()
                .addAllNotes(sent.stream().map(Waiting::note).toList());
        LoopFutures.finish(
                cluster.loop(),
                cluster.change(LinkChange.newBuilder().setName(link).setNotes(notes))
                        .whenComplete((response, failure) -> cluster.loop().execute(this::send)),
                response -> {
                    response.getLinkChange()
                            .getRefusedNotesList()
                            .forEach(position -> sent.get(position)
                                    .stored()
                                    .completeExceptionally(new LograftException(
                                            ErrorCode.NOT_LEADER, "the partition's leader epoch has changed")));
                    sent.forEach(one -> one.stored().complete(null));
                },
                why -> sent.forEach(one -> one.stored().completeExceptionally(why)));
    }
}
