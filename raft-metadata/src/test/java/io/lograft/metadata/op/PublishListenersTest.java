package io.lograft.metadata.op;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.base.ErrorCode;
import io.lograft.metadata.image.SnapshotReader;
import io.lograft.metadata.image.SnapshotWriter;
import io.lograft.metadata.sim.TestCluster;
import io.lograft.proto.internal.v1.PublishListenersRequest;
import io.lograft.proto.v1.Address;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class PublishListenersTest {
    private final TestCluster cluster = TestCluster.ofBrokers(1);

    @Test
    void listenersSurviveARestartAndASnapshotAndIgnoreTheOldProcess() throws IOException {
        BrokerRequest old = cluster.current(1);
        assertEquals(ErrorCode.NONE, publish(old, 1));
        cluster.start(1);
        assertEquals(ErrorCode.STALE_BROKER_EPOCH, publish(old, 2));
        assertEquals(ErrorCode.INVALID_REQUEST, publish(cluster.current(1), 0));

        ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
        SnapshotWriter.write(cluster.image(), snapshot);
        assertEquals(
                "{OUT=a:1}",
                SnapshotReader.read(new ByteArrayInputStream(snapshot.toByteArray()))
                        .broker(1)
                        .listeners()
                        .toString());
    }

    private ErrorCode publish(BrokerRequest broker, int port) {
        PublishListenersRequest request = PublishListenersRequest.newBuilder()
                .putListeners(
                        "OUT", Address.newBuilder().setHost("a").setPort(port).build())
                .build();
        return cluster.run((image, asked, nowMs) -> PublishListeners.decide(image, broker, asked), request)
                .code();
    }
}
