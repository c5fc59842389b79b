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
import io.lograft.dataplane.api.DeleteReply;
import io.lograft.dataplane.api.LeaderHint;
import io.lograft.proto.v1.DeleteRecordsPartition;
import io.lograft.proto.v1.DeleteRecordsRequest;
import io.lograft.proto.v1.DeleteRecordsResponse;
import io.lograft.proto.v1.DeleteRecordsResult;
import java.util.function.Consumer;

/** Deletes the records of partitions below an offset. Thread-safe. */
record DeleteRecordsService(DataPlane dataPlane, ImageHints hints)
        implements Handler<DeleteRecordsRequest, DeleteRecordsResponse> {
    @Override
    public void handle(DeleteRecordsRequest message, Request request, CallReply<DeleteRecordsResponse> reply) {
        PartitionResults.collect(
                message.getPartitionsList(),
                (DeleteRecordsPartition wanted, Consumer<DeleteRecordsResult> done) -> execute(wanted, request, done),
                results -> DeleteRecordsResponse.newBuilder()
                        .addAllResults(results)
                        .build(),
                reply);
    }

    private void execute(DeleteRecordsPartition wanted, Request request, Consumer<DeleteRecordsResult> done) {
        TopicIdPartition id = Messages.partition(wanted.getTopicId(), wanted.getPartition());
        DeleteRecordsResult.Builder result =
                DeleteRecordsResult.newBuilder().setTopicId(wanted.getTopicId()).setPartition(wanted.getPartition());
        DeleteReply reply = new DeleteReply() {
            @Override
            public void onDeleted(long logStartOffset) {
                done.accept(result.setLogStartOffset(logStartOffset).build());
            }

            @Override
            public void onError(ErrorCode error, String message, LeaderHint reported) {
                if (error.refreshMetadata() && id != null) {
                    result.setLeader(Hints.message(
                            hints.best(id, reported, request.caller().listener())));
                }
                done.accept(result.setError(Messages.error(error, message))
                        .setLogStartOffset(-1)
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
        dataPlane.deleteRecords(id, wanted.getLeaderEpoch(), wanted.getBeforeOffset(), reply);
    }
}
