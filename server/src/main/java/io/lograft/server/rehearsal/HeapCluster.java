package io.lograft.server.rehearsal;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.lograft.base.Decision;
import io.lograft.base.EventLoop;
import io.lograft.dataplane.NodeDataPlane;
import io.lograft.metadata.image.BrokerImage;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.FeatureLevel;
import io.lograft.metadata.image.ImageDelta;
import io.lograft.metadata.op.AlterPartition;
import io.lograft.metadata.op.BrokerRequest;
import io.lograft.metadata.op.Operation;
import io.lograft.metadata.session.ControlHandler;
import io.lograft.proto.internal.v1.ControlRequest;
import io.lograft.proto.internal.v1.ControlResponse;
import io.lograft.proto.internal.v1.ReportReplicasResponse;
import io.lograft.proto.metadata.v1.MetadataRecord;
import io.lograft.server.assembly.OpenBroker;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Brokers and what a controller would do for them: its operations decide on an image, and every broker learns what came
 * of it. On one loop, in memory.
 */
final class HeapCluster {
    private final EventLoop loop;
    private final HeapNet net = new HeapNet();
    private final List<HeapBroker> brokers = new ArrayList<>();
    private final Runnable onChange;
    private ClusterImage image = ClusterImage.EMPTY;

    /**
     * @param onChange called after each change of the metadata
     */
    HeapCluster(EventLoop loop, Runnable onChange) {
        this.loop = loop;
        this.onChange = onChange;
    }

    ClusterImage image() {
        return image;
    }

    void start(List<Integer> ids) throws IOException {
        for (int id : ids) {
            brokers.add(new HeapBroker(id, loop, net, this::ask));
        }
        brokers.forEach(broker -> broker.register(this));
    }

    NodeDataPlane broker(int id) {
        return parts(id).dataPlane();
    }

    OpenBroker parts(int id) {
        return brokers.stream()
                .filter(broker -> broker.id() == id)
                .findFirst()
                .orElseThrow()
                .parts();
    }

    /** Names a broker as it is registered now. */
    BrokerRequest registered(int id) {
        return new BrokerRequest(id, image.broker(id).epoch());
    }

    /** Decides, and tells the brokers. */
    <Q, R> R decide(Operation<Q, R> operation, Q request) {
        Decision<MetadataRecord, R> decision =
                operation.decide(image, request, loop.clock().wallMs());
        if (!decision.records().isEmpty()) {
            // As the controller does; the first such check reflects on every record type.
            if (!decision.records().stream().allMatch(FeatureLevel.NEWEST::allows)) {
                throw new IllegalStateException("no feature level allows " + decision.records());
            }
            long term = 1;
            ImageDelta delta = image.step(throughTheLog(decision.records()), image.version() + 1, term);
            image = delta.to();
            brokers.forEach(broker -> broker.onImage(delta));
            onChange.run();
        }
        return decision.reply();
    }

    private static List<MetadataRecord> throughTheLog(List<MetadataRecord> records) {
        List<MetadataRecord> read = new ArrayList<>();
        for (MetadataRecord record : records) {
            try {
                read.add(MetadataRecord.parseFrom(ByteString.copyFrom(record.toByteArray())));
            } catch (InvalidProtocolBufferException impossible) {
                throw new IllegalStateException(impossible);
            }
        }
        return read;
    }

    /** What a broker asks of the controller. Only the requests about replicas are answered. */
    private void ask(int broker, ControlRequest request, ControlHandler handler) {
        if (request.hasAlterPartitions() || request.hasReportReplicas()) {
            loop.execute(() -> handler.onReply(answer(broker, request)));
        }
    }

    private ControlResponse answer(int broker, ControlRequest request) {
        BrokerImage asking = image.broker(broker);
        if (asking == null || !request.hasAlterPartitions()) {
            return ControlResponse.newBuilder()
                    .setReportReplicas(ReportReplicasResponse.getDefaultInstance())
                    .build();
        }
        AlterPartition.Reply reply = decide(
                AlterPartition::decide, new AlterPartition.Request(registered(broker), request.getAlterPartitions()));
        return ControlResponse.newBuilder().setAlterPartitions(reply.body()).build();
    }
}
