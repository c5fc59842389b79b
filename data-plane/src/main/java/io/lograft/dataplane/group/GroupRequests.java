package io.lograft.dataplane.group;

import io.lograft.base.ErrorCode;
import io.lograft.base.TopicIdPartition;
import io.lograft.dataplane.api.LeaderHint;
import io.lograft.dataplane.api.group.GroupDescription;
import io.lograft.dataplane.api.group.GroupLimits;
import io.lograft.dataplane.api.group.GroupOffset;
import io.lograft.dataplane.api.group.GroupReply;
import io.lograft.dataplane.api.group.GroupSummary;
import io.lograft.dataplane.api.group.RefusedOffset;
import io.lograft.dataplane.api.group.TopicCatalog;
import io.lograft.dataplane.coordinator.Operation;
import io.lograft.dataplane.coordinator.Shard;
import io.lograft.dataplane.group.image.Assignment;
import io.lograft.dataplane.group.image.GroupImage;
import io.lograft.dataplane.group.image.GroupsImage;
import io.lograft.dataplane.group.image.Offsets;
import io.lograft.dataplane.group.image.PartitionSet;
import io.lograft.dataplane.group.op.CommitReply;
import io.lograft.dataplane.group.op.DeleteGroup;
import io.lograft.dataplane.group.op.DeleteOffsets;
import io.lograft.dataplane.group.op.GroupErrors;
import io.lograft.dataplane.group.op.Outcome;
import io.lograft.dataplane.group.op.SetOffsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

/** What is asked of the groups of one partition, and changed in them from outside. Owned by the partition's loop. */
final class GroupRequests {
    private final GroupShard owner;
    private final Shard<GroupsImage> shard;

    GroupRequests(GroupShard owner) {
        this.owner = owner;
        this.shard = owner.shard();
    }

    List<GroupSummary> list() {
        List<GroupSummary> all = new ArrayList<>();
        shard.committed().groups().forEach((name, group) -> {
            if (group.exists()) {
                all.add(new GroupSummary(
                        name, group.state(), group.type(), group.members().size()));
            }
        });
        return all;
    }

    void describe(String name, GroupReply<GroupDescription> reply) {
        GroupImage group = shard.committed().group(name);
        if (!group.exists()) {
            reply.onError(ErrorCode.UNKNOWN_GROUP, GroupErrors.unknownGroup(name), LeaderHint.UNKNOWN);
            return;
        }
        List<GroupDescription.Member> members = new ArrayList<>();
        group.members().all().forEach(member -> {
            Assignment assignment = group.assignments().of(member.id());
            members.add(new GroupDescription.Member(
                    member.start(), List.copyOf(assignment.assigned()), List.copyOf(assignment.target())));
        });
        reply.onReply(new GroupDescription(
                name,
                group.state(),
                group.type(),
                group.record().getEpoch(),
                group.record().getAssignor(),
                members,
                offsets(name, List.of())));
    }

    List<GroupOffset> offsets(String group, List<TopicIdPartition> partitions) {
        Offsets offsets = shard.committed().group(group).offsets();
        TopicCatalog topics = owner.subscribedTopics().catalog();
        return partitions.isEmpty()
                ? StartOffsets.all(offsets, topics)
                : partitions.stream()
                        .distinct()
                        .map(id -> StartOffsets.recorded(offsets, id))
                        .filter(Objects::nonNull)
                        .toList();
    }

    void delete(String group, GroupReply<Void> reply) {
        shard.submit(new DeleteGroup(group), new OutcomeReply(reply) {
            @Override
            void onDone() {
                if (shard.speculative().group(group).exists()) {
                    delete(group, reply);
                } else {
                    super.onDone();
                }
            }
        });
    }

    void deleteOffsets(String group, List<TopicIdPartition> partitions, GroupReply<Void> reply) {
        shard.submit(new DeleteOffsets(group, PartitionSet.of(partitions)), new OutcomeReply(reply));
    }

    void setOffsets(String group, List<GroupOffset> offsets, GroupReply<List<RefusedOffset>> reply) {
        commit(
                offsets,
                reply,
                topics -> owner.budget().externalCommit(new SetOffsets(group, offsets, topics, owner.limits())));
    }

    /** Commits as the operation says that is made for the topics of now. */
    void commit(
            List<GroupOffset> offsets,
            GroupReply<List<RefusedOffset>> reply,
            Function<TopicCatalog, Operation<GroupsImage, CommitReply>> operation) {
        TopicCatalog topics = owner.subscribedTopics().catalog();
        if (topics == null) {
            reply.onError(ErrorCode.NOT_READY, "the node has no metadata yet; retry", LeaderHint.UNKNOWN);
        } else if (offsets.size() > GroupLimits.OFFSETS) {
            reply.onError(
                    ErrorCode.INVALID_REQUEST,
                    offsets.size() + " offsets in one commit, at most " + GroupLimits.OFFSETS + " are taken; split it",
                    LeaderHint.UNKNOWN);
        } else {
            shard.submit(operation.apply(topics), new CommitAnswer(owner, reply));
            owner.recount();
        }
    }

    private static class OutcomeReply implements GroupReply<Outcome> {
        private final GroupReply<Void> reply;

        OutcomeReply(GroupReply<Void> reply) {
            this.reply = reply;
        }

        void onDone() {
            reply.onReply(null);
        }

        @Override
        public void onReply(Outcome outcome) {
            if (outcome.done()) {
                onDone();
            } else {
                reply.onError(outcome.error(), outcome.message(), LeaderHint.UNKNOWN);
            }
        }

        @Override
        public void onError(ErrorCode error, String message, LeaderHint coordinator) {
            reply.onError(error, message, coordinator);
        }
    }

    private record CommitAnswer(GroupShard owner, GroupReply<List<RefusedOffset>> reply)
            implements GroupReply<CommitReply> {
        @Override
        public void onReply(CommitReply answer) {
            if (answer.error() == ErrorCode.NONE) {
                reply.onReply(answer.refused());
            } else {
                reply.onError(answer.error(), answer.message(), LeaderHint.UNKNOWN);
            }
        }

        @Override
        public void onError(ErrorCode error, String message, LeaderHint coordinator) {
            owner.recount();
            reply.onError(error, message, coordinator);
        }
    }
}
