package io.lograft.server.rehearsal;

import com.google.protobuf.ByteString;
import io.lograft.base.Address;
import io.lograft.base.BrokerId;
import io.lograft.base.EventLoop;
import io.lograft.base.real.SystemRng;
import io.lograft.dataplane.NodeDataPlane;
import io.lograft.dataplane.api.DataPlaneOptions;
import io.lograft.dataplane.log.CleanerOptions;
import io.lograft.dataplane.log.DiskThreads;
import io.lograft.dataplane.log.read.TailCache;
import io.lograft.dataplane.log.store.DiskLogs;
import io.lograft.dataplane.log.store.DiskLogsOptions;
import io.lograft.metadata.image.ImageDelta;
import io.lograft.metadata.op.RegisterBroker;
import io.lograft.metadata.op.UnfenceBroker;
import io.lograft.metadata.session.ControlHandler;
import io.lograft.proto.internal.v1.ControlRequest;
import io.lograft.proto.internal.v1.Register;
import io.lograft.server.bridge.ControllerMailbox;
import io.lograft.server.bridge.DataPlaneFeed;
import io.lograft.server.bridge.RecoveredReplicas;
import io.lograft.server.bridge.TopicCatalogFeed;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;

/** A broker as {@code Broker} wires it, but on one loop, and with a disk and a network that are in memory. */
final class HeapBroker {
    private static final Path DIRECTORY = Path.of("/rehearsal");
    private static final int PORT = 1;
    private static final long TAIL_BYTES = 1 << 20;

    private final int id;
    private final Address address;
    private final UUID directoryId;
    private final ByteString incarnation;
    private final NodeDataPlane dataPlane;
    private final TopicCatalogFeed topics;
    private final DataPlaneFeed feed;

    /** Takes what the broker asks of the controller. */
    interface Controller {
        void ask(int broker, ControlRequest request, ControlHandler handler);
    }

    HeapBroker(int id, EventLoop loop, HeapNet net, Controller controller) throws IOException {
        this.id = id;
        this.address = new Address("rehearsal-" + id, PORT);
        this.directoryId = new UUID(0, id);
        this.incarnation = ByteString.copyFrom(bytes(new UUID(1, id)));
        HeapDisk disk = new HeapDisk();
        disk.createDirectories(DIRECTORY);
        DiskLogs logs = DiskLogs.open(
                new DiskLogsOptions(DIRECTORY, directoryId, "", 0, 0, CleanerOptions.DEFAULT),
                disk,
                new DiskThreads(loop, loop::execute, loop::execute, loop::execute, loop),
                new TailCache(TAIL_BYTES),
                new SystemRng(),
                (directory, reason) -> {
                    throw new IllegalStateException(reason);
                });
        dataPlane = new NodeDataPlane(
                DataPlaneOptions.of(id),
                List.of(loop),
                logs,
                net,
                new ControllerMailbox(
                        (request, timeoutMs, answerOn, handler) -> controller.ask(id, request, handler),
                        new RecoveredReplicas(),
                        loop),
                loop.clock()::monotonicMs);
        dataPlane.serveReplication(net.port(address));
        topics = new TopicCatalogFeed(dataPlane.groups()::apply);
        feed = new DataPlaneFeed(new BrokerId(id), RegisterBroker.incarnationText(incarnation), dataPlane::apply);
    }

    private static byte[] bytes(UUID id) {
        return ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(id.getMostSignificantBits())
                .putLong(id.getLeastSignificantBits())
                .array();
    }

    int id() {
        return id;
    }

    NodeDataPlane dataPlane() {
        return dataPlane;
    }

    void register(HeapCluster cluster) {
        io.lograft.proto.v1.Address told = io.lograft.proto.v1.Address.newBuilder()
                .setHost(address.host())
                .setPort(address.port())
                .build();
        Register registration = Register.newBuilder()
                .setBrokerId(id)
                .setIncarnation(incarnation)
                .setClientAddress(told)
                .setNodeAddress(told)
                .addDirectories(ByteString.copyFrom(bytes(directoryId)))
                .build();
        cluster.decide(RegisterBroker::decide, new RegisterBroker.Request(registration, false));
        cluster.decide(UnfenceBroker::decide, cluster.registered(id));
    }

    void onImage(ImageDelta delta) {
        topics.onImage(delta);
        feed.onImage(delta);
    }
}
