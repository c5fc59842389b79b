package io.lograft.broker.partition;

import io.lograft.base.CallReply;
import io.lograft.base.ErrorCode;
import io.lograft.base.TopicIdPartition;
import io.lograft.broker.metadata.ImageHints;
import io.lograft.broker.request.Handler;
import io.lograft.broker.request.Hints;
import io.lograft.broker.request.Messages;
import io.lograft.broker.request.Refusal;
import io.lograft.broker.request.Request;
import io.lograft.dataplane.DataPlane;
import io.lograft.dataplane.api.LeaderHint;
import io.lograft.dataplane.api.OffsetQuery;
import io.lograft.dataplane.api.OffsetReply;
import io.lograft.proto.v1.ListOffsetsPartition;
import io.lograft.proto.v1.ListOffsetsRequest;
import io.lograft.proto.v1.ListOffsetsResponse;
import io.lograft.proto.v1.ListOffsetsResult;
import java.util.function.Consumer;

/** Looks up offsets by position or time. Thread-safe. */
record ListOffsetsService(DataPlane dataPlane, ImageHints hints)
        implements Handler<ListOffsetsRequest, ListOffsetsResponse> {
    @Override
    public void handle(ListOffsetsRequest message, Request request, CallReply<ListOffsetsResponse> reply) {
        PartitionResults.collect(
                message.getPartitionsList(),
                (ListOffsetsPartition wanted, Consumer<ListOffsetsResult> done) ->
                        execute(wanted, message.getReadCommitted(), request, done),
                results ->
                        ListOffsetsResponse.newBuilder().addAllResults(results).build(),
                reply);
    }

    private void execute(
            ListOffsetsPartition wanted, boolean readCommitted, Request request, Consumer<ListOffsetsResult> done) {
        TopicIdPartition id = Messages.partition(wanted.getTopicId(), wanted.getPartition());
        ListOffsetsResult.Builder result =
                ListOffsetsResult.newBuilder().setTopicId(wanted.getTopicId()).setPartition(wanted.getPartition());
        OffsetReply reply = new OffsetReply() {
            @Override
            public void onOffset(long offset, long timestampMs, int leaderEpoch) {
                done.accept(result.setOffset(offset)
                        .setTimestampMs(timestampMs)
                        .setLeaderEpoch(leaderEpoch)
                        .build());
            }

            @Override
            public void onError(ErrorCode error, String message, LeaderHint reported) {
                if (error.refreshMetadata() && id != null) {
                    result.setLeader(Hints.message(
                            hints.best(id, reported, request.caller().listener())));
                }
                done.accept(result.setError(Messages.error(error, message))
                        .setOffset(-1)
                        .setTimestampMs(-1)
                        .setLeaderEpoch(-1)
                        .build());
            }
        };
        if (id == null) {
            reply.onError(ErrorCode.INVALID_REQUEST, PartitionResults.MALFORMED, LeaderHint.UNKNOWN);
            return;
        }
        Refusal refusal = request.refusal(id);
        if (refusal != null) {
            reply.onError(refusal.code(), refusal.message(), LeaderHint.UNKNOWN);
            return;
        }
        Consumer<OffsetQuery> lookUp = query ->
                dataPlane.listOffset(id, wanted.getLeaderEpoch(), query.withReadCommitted(readCommitted), reply);
        switch (wanted.getPositionCase()) {
            case EARLIEST -> lookUp.accept(OffsetQuery.EARLIEST);
            case EARLIEST_LOCAL -> lookUp.accept(new OffsetQuery(OffsetQuery.Kind.EARLIEST_LOCAL, -1, -1));
            case UPLOADED_END -> lookUp.accept(new OffsetQuery(OffsetQuery.Kind.UPLOADED_END, -1, -1));
            case TRAILING_MARKER -> lookUp.accept(new OffsetQuery(OffsetQuery.Kind.TRAILING_MARKER, -1, -1));
            case LATEST -> lookUp.accept(OffsetQuery.LATEST);
            case TIMESTAMP_MS -> lookUp.accept(OffsetQuery.atTimestamp(wanted.getTimestampMs()));
            case MAX_TIMESTAMP -> lookUp.accept(OffsetQuery.MAX_TIMESTAMP);
            case END_OF_EPOCH -> lookUp.accept(OffsetQuery.endOfEpoch(wanted.getEndOfEpoch()));
            case POSITION_NOT_SET -> reply.onError(ErrorCode.INVALID_REQUEST, "no position is set", LeaderHint.UNKNOWN);
        }
    }
}
