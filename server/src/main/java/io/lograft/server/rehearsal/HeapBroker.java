package io.lograft.server.rehearsal;

import com.google.protobuf.ByteString;
import io.lograft.base.Address;
import io.lograft.base.Clock;
import io.lograft.base.EventLoop;
import io.lograft.base.real.SystemRng;
import io.lograft.broker.memory.NodeMemory;
import io.lograft.broker.metadata.MetadataView;
import io.lograft.broker.request.Authorizer;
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
import io.lograft.server.assembly.BrokerAssembly;
import io.lograft.server.assembly.BrokerPlatform;
import io.lograft.server.assembly.BrokerSettings;
import io.lograft.server.assembly.Membership;
import io.lograft.server.assembly.OpenBroker;
import io.lograft.server.options.LiveOptions;
import io.lograft.server.options.Machine;
import io.lograft.server.options.NodeOptions;
import io.lograft.server.options.OptionsException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.UnaryOperator;

/** A broker without features, on one loop, with a disk and a network that are in memory. */
final class HeapBroker {
    private static final Path DIRECTORY = Path.of("/rehearsal");
    private static final int PORT = 1;
    private static final long TAIL_BYTES = 1 << 20;
    private static final long POOL_BYTES = 1 << 20;
    private static final long HEAP_BYTES = 256 << 20;

    private final int id;
    private final Address address;
    private final UUID directoryId;
    private final ByteString incarnation;
    private final MetadataView view;
    private final OpenBroker broker;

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
        logs.begin(incarnation.toByteArray(), 1);
        NodeOptions options = options(id);
        BrokerAssembly assembly = new BrokerAssembly(
                new BrokerSettings(options, DataPlaneOptions.of(id), 0),
                new BrokerPlatform(
                        BrokerPlatform.Loops.all(loop),
                        BrokerPlatform.Nets.all(net),
                        new SystemRng(),
                        new NodeMemory(POOL_BYTES, POOL_BYTES, POOL_BYTES, POOL_BYTES),
                        Authorizer.ALLOW_ALL,
                        UnaryOperator.identity(),
                        BrokerPlatform.Observers.NONE),
                List.of());
        assembly.serve(net.port(address));
        view = assembly.view();
        broker = assembly.open(
                new Member(id, RegisterBroker.incarnationText(incarnation), loop.clock(), controller),
                logs,
                List.of(logs),
                new LiveOptions(options, () -> {}));
    }

    private static NodeOptions options(int id) {
        try {
            return NodeOptions.read(
                    null,
                    Map.of(),
                    List.of("node.id=" + id),
                    DIRECTORY,
                    new Machine(HEAP_BYTES, HEAP_BYTES, HEAP_BYTES, 1));
        } catch (OptionsException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /** Stands in for the session, whose time limits would make the warm-up slow. */
    private record Member(int id, String incarnation, Clock clock, Controller controller) implements Membership {
        @Override
        public void ask(ControlRequest request, long timeoutMs, EventLoop loop, ControlHandler handler) {
            controller.ask(id, request, handler);
        }

        @Override
        public long lastContactMs() {
            return clock.monotonicMs();
        }

        @Override
        public List<Integer> voterIds() {
            return List.of(id);
        }

        @Override
        public void onReplicasReady() {}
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

    OpenBroker parts() {
        return broker;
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
        view.publish(delta);
    }
}
