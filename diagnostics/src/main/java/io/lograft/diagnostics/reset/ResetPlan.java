package io.lograft.diagnostics.reset;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.TopicPartition;
import io.lograft.client.Admin;
import io.lograft.client.OffsetAndMetadata;
import io.lograft.client.OffsetAndTimestamp;
import io.lograft.diagnostics.lag.GroupPartition;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/** The offsets that a group would have after a reset, each within its log, in the order of the given partitions. */
public final class ResetPlan {
    private ResetPlan() {}

    /** Asks the leaders where their logs start and end. */
    public static CompletableFuture<List<OffsetMove>> of(
            Admin admin,
            Map<TopicPartition, OffsetAndMetadata> committed,
            Collection<TopicPartition> partitions,
            ResetTarget target) {
        return positions(admin, committed, partitions).thenCompose(positions -> of(admin, positions, target));
    }

    /** Each partition to its own offset, whatever is committed. */
    public static CompletableFuture<List<OffsetMove>> of(Admin admin, Map<TopicPartition, Long> offsets) {
        return positions(admin, Map.of(), offsets.keySet())
                .thenApply(positions -> positions.stream()
                        .map(position -> move(
                                position,
                                ResetTarget.offset(Objects.requireNonNull(offsets.get(position.partition()))),
                                Map.of()))
                        .toList());
    }

    /** Fails with {@link ErrorCode#NO_LEADER} if the end of a log is not known. */
    public static CompletableFuture<List<OffsetMove>> of(
            Admin admin, List<GroupPartition> positions, ResetTarget target) {
        Map<TopicPartition, Long> times = new HashMap<>();
        if (target.kind() == ResetTarget.Kind.TIME) {
            positions.forEach(position -> times.put(position.partition(), target.number()));
        }
        CompletableFuture<Map<TopicPartition, OffsetAndTimestamp>> atTime =
                times.isEmpty() ? CompletableFuture.completedFuture(Map.of()) : admin.offsetsForTimes(times);
        return atTime.thenApply(found -> positions.stream()
                .map(position -> move(position, target, found))
                .toList());
    }

    static OffsetMove move(
            GroupPartition position, ResetTarget target, Map<TopicPartition, OffsetAndTimestamp> atTime) {
        Long logEnd = position.logEnd();
        if (logEnd == null) {
            throw new LograftException(
                    ErrorCode.NO_LEADER, position.partition() + " has no leader; reset the group once it has one");
        }
        // Records may have been deleted between the responses for the start and the end.
        long end = Math.max(position.logStart(), logEnd);
        OffsetAndTimestamp first = atTime.get(position.partition());
        long wanted = switch (target.kind()) {
            case EARLIEST -> position.logStart();
            case LATEST -> end;
            case OFFSET -> target.number();
            case TIME -> first == null ? end : first.offset();
            case SHIFT -> saturatedSum(Objects.requireNonNull(position.committed()), target.number());
        };
        long offset = Math.max(position.logStart(), Math.min(end, wanted));
        return new OffsetMove(position.partition(), position.committed(), offset, end - offset, offset != wanted);
    }

    private static long saturatedSum(long offset, long shift) {
        try {
            return Math.addExact(offset, shift);
        } catch (ArithmeticException overflow) {
            return shift < 0 ? Long.MIN_VALUE : Long.MAX_VALUE;
        }
    }

    private static CompletableFuture<List<GroupPartition>> positions(
            Admin admin, Map<TopicPartition, OffsetAndMetadata> committed, Collection<TopicPartition> partitions) {
        return admin.beginningOffsets(partitions).thenCombine(admin.endOffsets(partitions), (starts, ends) -> {
            List<GroupPartition> positions = new ArrayList<>(partitions.size());
            for (TopicPartition partition : partitions) {
                OffsetAndMetadata offset = committed.get(partition);
                positions.add(new GroupPartition(
                        partition,
                        offset == null ? null : offset.offset(),
                        starts.getOrDefault(partition, 0L),
                        ends.get(partition),
                        null));
            }
            return positions;
        });
    }
}
