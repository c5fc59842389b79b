package io.lograft.metadata.ratis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.lograft.base.Address;
import io.lograft.base.Disk;
import io.lograft.base.real.RealDisk;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.log.AppendOutcome;
import io.lograft.metadata.log.TestEntries;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.GroupListRequestProto;
import org.apache.ratis.proto.grpc.AdminProtocolServiceGrpc;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.apache.ratis.util.SizeInBytes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Where Ratis' defaults give less than the metadata log promises. */
@Tag("integration")
class RatisAssumptionsTest {
    private static final RaftOptions PATIENT =
            new RaftOptions("127.0.0.1", 1, 3_000, 6_000, 1_000, 1_000, 600_000, 5_000);
    private static final String APPEND_ENTRIES = "RaftServerImpl.appendEntries";

    @TempDir
    Path directory;

    @AfterEach
    void heal() {
        CodeInjectionForTesting.remove(APPEND_ENTRIES);
    }

    @Test
    void aLeaderThatLostItsMajorityPassesNoBarrier() {
        try (RatisTestQuorum quorum = RatisTestQuorum.of(directory, 3)) {
            int leader = TestEntries.applied(quorum, quorum.ids(), "k", "v");

            dropAppendsTo(quorum.ids());

            assertFalse(TestEntries.barrier(quorum, leader));
            heal();
        }
    }

    @Test
    void aSurvivorThatIsBehindDoesNotSpoilTheElection() {
        try (RatisTestQuorum quorum = new RatisTestQuorum(directory, 3, PATIENT)) {
            int leader = TestEntries.applied(quorum, quorum.ids(), "k", "v");
            List<Integer> survivors =
                    quorum.ids().stream().filter(id -> id != leader).toList();
            quorum.await(
                    "all to have the entry",
                    () -> survivors.stream()
                            .allMatch(id ->
                                    quorum.heard(id).image().clusterConfigs().containsKey("k")));
            dropAppendsTo(survivors.subList(0, 1));
            assertEquals(
                    AppendOutcome.Kind.APPLIED,
                    TestEntries.append(quorum, leader, "k", "w").kind());
            long term = quorum.log(leader).leadership().term();

            quorum.ratis(leader).abandon();
            heal();
            survivors.forEach(id -> quorum.ratis(id).processGone(leader));

            assertEquals(survivors.get(1), quorum.awaitLeader(survivors));
            assertEquals(term + 1, quorum.log(survivors.get(1)).leadership().term());
        }
    }

    @Test
    void theRaftPortServesOnlyVotersAndLimitsConnections() throws IOException {
        List<Socket> sockets = new ArrayList<>();
        try (RatisTestQuorum quorum = RatisTestQuorum.of(directory, 1)) {
            InetSocketAddress port = new InetSocketAddress(
                    InetAddress.getLoopbackAddress(),
                    quorum.voters().all().get(0).raft().port());
            ManagedChannel channel =
                    NettyChannelBuilder.forAddress(port).usePlaintext().build();
            AdminProtocolServiceGrpc.AdminProtocolServiceBlockingStub admin =
                    AdminProtocolServiceGrpc.newBlockingStub(channel);
            StatusRuntimeException refused = assertThrows(
                    StatusRuntimeException.class, () -> admin.groupList(GroupListRequestProto.getDefaultInstance()));
            assertEquals(Status.Code.PERMISSION_DENIED, refused.getStatus().getCode());

            for (int i = 1; i <= RaftPortGuard.CONNECTIONS_PER_IP_MAX; i++) {
                Socket socket = new Socket(port.getAddress(), port.getPort());
                sockets.add(socket);
                assertEquals(
                        i == RaftPortGuard.CONNECTIONS_PER_IP_MAX,
                        socket.getInputStream().read() < 0,
                        "connection " + i);
            }
            channel.shutdownNow();
            for (Socket socket : sockets) {
                socket.close();
            }
        }
    }

    @Test
    void aReceivedSnapshotIsSyncedBeforeItReplacesTheOldOnes() throws IOException {
        RealDisk disk = new RealDisk();
        try (RaftStorage storage = newStorage()) {
            RaftSnapshots snapshots = new RaftSnapshots(disk);
            snapshots.init(storage);
            Path received = Files.createDirectories(
                    storage.getStorageDir().getTmpDir().toPath().resolve("snapshot-request"));
            Files.writeString(received.resolve("snapshot.1_9"), "image");
            Files.writeString(received.resolve("snapshot.1_9.md5"), "sum");

            snapshots.syncReceived();

            assertEquals(2, disk.syncs());
        }
    }

    /** Windows cannot open a directory, and only {@link Disk} knows what to do there. */
    @Test
    void snapshotDirectoriesAreSyncedThroughTheDisk() throws IOException {
        List<String> calls = new ArrayList<>();
        Disk recording = (Disk) Proxy.newProxyInstance(
                Disk.class.getClassLoader(),
                new Class<?>[] {Disk.class},
                (proxy, method, arguments) -> calls.add(method.getName() + " " + arguments[0]));
        try (RaftStorage storage = newStorage()) {
            RaftSnapshots snapshots = new RaftSnapshots(recording);
            snapshots.init(storage);

            snapshots.write(ClusterImage.EMPTY, TermIndex.valueOf(1, 9));
            snapshots.syncInstalled();

            assertEquals(List.of("syncDirectory " + directory.resolve("sm"), "syncDirectory " + directory), calls);
        }
    }

    @Test
    void onlyHostNamesThatGrpcRefusesAreStoredDifferently() {
        for (String plain : List.of("node-1.example:9094", "127.0.0.1:9094", "[::1]:9094")) {
            assertEquals(plain, PeerNames.target(Address.parse(plain)));
        }
        Address swarm = new Address("stack_node1", 9094);
        assertEquals("lograft+host:///stack_node1:9094", PeerNames.target(swarm));
        assertEquals(swarm, PeerNames.address(PeerNames.target(swarm)));
    }

    private RaftStorage newStorage() throws IOException {
        RaftStorage storage = RaftStorage.newBuilder()
                .setDirectory(directory.toFile())
                .setOption(RaftStorage.StartupOption.FORMAT)
                .setStorageFreeSpaceMin(SizeInBytes.ZERO)
                .build();
        storage.initialize();
        return storage;
    }

    private static void dropAppendsTo(List<Integer> ids) {
        CodeInjectionForTesting.put(APPEND_ENTRIES, (local, remote, arguments) -> {
            if (ids.contains(RatisVoters.nodeIdOf((RaftPeerId) local))) {
                throw new IllegalStateException("partitioned (injected)");
            }
            return false;
        });
    }
}
