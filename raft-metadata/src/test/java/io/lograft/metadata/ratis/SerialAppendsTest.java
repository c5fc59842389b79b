package io.lograft.metadata.ratis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.ProtoUtils;
import org.junit.jupiter.api.Test;

final class SerialAppendsTest {
    private final List<Object> received = new CopyOnWriteArrayList<>();
    private volatile CompletableFuture<?> write = new CompletableFuture<>();
    private final SerialAppends appends = new SerialAppends();
    private final RaftServer server = appends.around((RaftServer) Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {RaftServer.class}, (proxy, method, arguments) -> {
                if (!method.getName().equals("getDivision")) {
                    received.add(arguments[0]);
                }
                return arguments[0] instanceof AppendEntriesRequestProto ? write : null;
            }));

    @Test
    void aFullQueueRefusesAppendsUntilItIsEmpty() throws IOException {
        assertThrows(IOException.class, () -> {
            for (int i = 0; i < 1_000; i++) {
                CompletableFuture<?> reply = append();
                assertFalse(reply.isDone(), reply::toString);
            }
        });
        assertEquals(1, received.size());
        CompletableFuture<?> first = write;
        write = new CompletableFuture<>();
        first.completeExceptionally(new IOException("closed"));
        assertEquals(2, received.size());
        assertThrows(IOException.class, this::append);
        assertFalse(appends.isIdle());
        write.completeExceptionally(new IOException("closed"));
        assertTrue(appends.isIdle());
        int before = received.size();
        assertTrue(append().isDone());
        assertEquals(before + 1, received.size());
    }

    @Test
    void aHeartbeatCommitsNothingDuringAnAppend() throws IOException {
        var heartbeat = AppendEntriesRequestProto.newBuilder().setLeaderCommit(7);
        heartbeat.getPreviousLogBuilder().setIndex(7);
        var unused = List.of(
                server.appendEntriesAsync(heartbeat.build()), append(), server.appendEntriesAsync(heartbeat.build()));
        assertEquals(heartbeat.build(), received.get(0));
        assertEquals(heartbeat.clearPreviousLog().setLeaderCommit(-1).build(), received.get(2));
    }

    @Test
    void aSnapshotIsNotInstalledDuringAnAppend() throws Exception {
        assertFalse(append().isDone());
        var builder = InstallSnapshotRequestProto.newBuilder();
        builder.getSnapshotChunkBuilder().setDone(true);
        var lastChunk = builder.build();
        assertThrows(IOException.class, () -> server.installSnapshot(lastChunk));
        assertFalse(append().isDone());
        assertEquals(1, received.size());
        write.completeExceptionally(new IOException("closed"));
        server.installSnapshot(lastChunk);
        assertEquals(List.of(received.get(0), received.get(0), lastChunk), received);
        assertTrue(appends.isIdle());
    }

    private CompletableFuture<?> append() throws IOException {
        var request = AppendEntriesRequestProto.newBuilder();
        request.getServerRequestBuilder()
                .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(RaftGroupId.emptyGroupId()));
        request.addEntriesBuilder().setIndex(1);
        return server.appendEntriesAsync(request.build());
    }
}
