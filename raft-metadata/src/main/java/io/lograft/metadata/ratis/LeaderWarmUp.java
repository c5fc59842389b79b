package io.lograft.metadata.ratis;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.FileUtils;
import org.jspecify.annotations.NullMarked;

/**
 * Elects a Raft leader and commits entries in a temporary group, because the JVM would otherwise load and link that code during the first
 * failover, with all clients waiting. The group has its log in memory and no network, and shares nothing with the quorum.
 */
@NullMarked
public final class LeaderWarmUp {
    private static final Logger LOG = LogManager.getLogger(LeaderWarmUp.class);
    private static final RaftPeerId SELF = RaftPeerId.valueOf("warm-up");
    private static final int ENTRIES = 3;
    private static final long LIMIT_MS = 30_000;

    private LeaderWarmUp() {}

    /** Runs on a thread of its own, in a directory below {@code parent} that it deletes. Completes with whether all entries were committed. */
    public static CompletableFuture<Boolean> begin(Path parent) {
        return CompletableFuture.supplyAsync(() -> run(parent), task -> {
            Thread thread = new Thread(task, "raft-warm-up");
            thread.setDaemon(true);
            thread.start();
        });
    }

    private static boolean run(Path parent) {
        RatisProcess.keepRatisFromExiting();
        try {
            Path directory = Files.createTempDirectory(parent, "lograft-warm-up-");
            try {
                lead(directory);
            } finally {
                FileUtils.deleteFully(directory);
            }
            return true;
        } catch (IOException | ExecutionException | TimeoutException | RuntimeException failed) {
            LOG.info(
                    "The election warm-up failed ({}); the first real election will take a little longer.",
                    failed.toString());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        return false;
    }

    private static void lead(Path directory)
            throws IOException, InterruptedException, ExecutionException, TimeoutException {
        RaftGroup group = RaftGroup.valueOf(
                RaftGroupId.randomId(),
                Stream.of(SELF.toString(), "warm-up-peer")
                        .map(id -> RaftPeer.newBuilder().setId(id).build())
                        .toList());
        CompletableFuture<Void> ready = new CompletableFuture<>();
        RaftServer server = RaftServer.newBuilder()
                .setServerId(SELF)
                .setGroup(group)
                .setProperties(properties(directory))
                .setOption(RaftStorage.StartupOption.RECOVER)
                .setThreadGroup(new RatisProcess.FatalThreads(
                        SELF.toString(), (what, why) -> ready.completeExceptionally(new IOException(what, why))))
                .setStateMachine(new BaseStateMachine() {
                    @Override
                    public void notifyLeaderReady() {
                        ready.complete(null);
                    }
                })
                .build();
        try {
            server.start();
            ready.get(LIMIT_MS, TimeUnit.MILLISECONDS);
            for (int entry = 0; entry < ENTRIES; entry++) {
                commit(server, group.getGroupId());
            }
            var unused = server.getDivision(group.getGroupId()).getInfo().getRoleInfoProto();
        } finally {
            RatisProcess.closeWithin(server, LIMIT_MS);
        }
    }

    private static RaftProperties properties(Path directory) {
        RaftProperties properties = RatisSettings.of(
                new RaftOptions("", 0, 5_000, 10_000, 1_000, 1_000, LIMIT_MS, LIMIT_MS), directory, true);
        RaftConfigKeys.Rpc.setType(properties, new AgreeingPeers.Rpc());
        RaftServerConfigKeys.Log.setUseMemory(properties, true);
        return properties;
    }

    private static void commit(RaftServer server, RaftGroupId group)
            throws IOException, InterruptedException, ExecutionException, TimeoutException {
        RaftClientReply reply = server.submitClientRequestAsync(RaftClientRequest.newBuilder()
                        .setClientId(ClientId.randomId())
                        .setServerId(SELF)
                        .setGroupId(group)
                        .setType(RaftClientRequest.writeRequestType())
                        .setMessage(Message.valueOf("warm-up"))
                        .build())
                .get(LIMIT_MS, TimeUnit.MILLISECONDS);
        if (!reply.isSuccess()) {
            throw new IOException("an entry was refused", reply.getException());
        }
    }
}
