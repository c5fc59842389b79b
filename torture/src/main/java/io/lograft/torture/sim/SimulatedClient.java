package io.lograft.torture.sim;

import io.lograft.base.Backoff;
import io.lograft.base.Net;
import io.lograft.base.sim.SimLoop;
import io.lograft.base.sim.SimNode;
import io.lograft.base.sim.SimScheduler;
import io.lograft.client.core.AdminCalls;
import io.lograft.client.core.ClientCounters;
import io.lograft.client.core.ConsumerCore;
import io.lograft.client.core.ConsumerSettings;
import io.lograft.client.core.GroupMember;
import io.lograft.client.core.GroupSettings;
import io.lograft.client.core.MetadataSettings;
import io.lograft.client.core.MetadataWatch;
import io.lograft.client.core.OffsetLookup;
import io.lograft.client.core.ProducerCore;
import io.lograft.client.core.ProducerSettings;
import io.lograft.client.core.RecordDeletion;
import io.lograft.client.core.WaitListener;
import io.lograft.proto.batch.Compression;
import io.lograft.proto.v1.Acks;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** One application's client, on a node of its own. */
final class SimulatedClient {
    private static final Backoff BACKOFF = new Backoff(20, 500);
    private static final int SESSION_MS = 5_000;

    private final SimScheduler scheduler;
    private final SimNode node;
    private final SimLoop loop;
    private final Net net;
    private final String rack;
    private final MetadataWatch metadata;
    private final ClientCounters counters = new ClientCounters();

    SimulatedClient(SimulatedCluster cluster, String name) {
        this.scheduler = cluster.scheduler();
        this.rack = cluster.rackOfClient(name);
        this.node = cluster.newClient(name);
        this.loop = node.newDataLoop("client");
        this.net = cluster.network().net(node);
        this.metadata =
                new MetadataWatch(MetadataSettings.of(cluster.clientAddresses()), net, loop, node.rng("metadata"));
    }

    SimScheduler scheduler() {
        return scheduler;
    }

    SimLoop loop() {
        return loop;
    }

    MetadataWatch metadata() {
        return metadata;
    }

    Net net() {
        return net;
    }

    RecordDeletion recordDeletion() {
        return new RecordDeletion(net, loop, metadata, BACKOFF, node.rng("deletion"));
    }

    AdminCalls calls() {
        return new AdminCalls(net, loop, metadata, BACKOFF, node.rng("calls"));
    }

    /** Idempotent, waits for all in-sync replicas, and has a delivery timeout only if the profile says so. */
    ProducerCore producer() {
        long deliveryTimeoutMs = Profile.of(scheduler.seed()).deliveryTimeoutMs();
        boolean merges = Merging.isOn(scheduler.seed());
        ProducerSettings settings = new ProducerSettings(
                merges ? Merging.BATCH_BYTES : 2_000,
                4,
                1 << 20,
                1 << 20,
                deliveryTimeoutMs,
                3_000,
                5,
                Acks.ACKS_ALL,
                true,
                Compression.NONE,
                0,
                BACKOFF,
                merges ? Merging.MERGED_BYTES : 0);
        ProducerCore core = new ProducerCore(
                settings,
                net,
                loop,
                node.newPool("compress", 1),
                metadata,
                node.rng("producer"),
                WaitListener.NONE,
                counters);
        loop.execute(core::start);
        return core;
    }

    /** Continues in a task of its own, where a violation is not swallowed by the future. */
    <T> void whenDone(CompletableFuture<T> call, Consumer<T> then, Runnable onFailure) {
        var unused = call.whenComplete(
                (result, failure) -> loop.execute(failure == null ? () -> then.accept(result) : onFailure));
    }

    SimNode node() {
        return node;
    }

    /** @param onNews told when the group has something to say */
    GroupMember member(String group, Runnable onNews) {
        GroupSettings settings = new GroupSettings(group, "", node.name(), "", "", SESSION_MS, SESSION_MS, BACKOFF);
        return new GroupMember(settings, net, loop, metadata, node.rng("member"), counters, onNews);
    }

    /** Begins at the beginning, and is told when its position is gone. */
    ConsumerCore consumer() {
        return consumer(false);
    }

    ConsumerCore consumer(boolean readCommitted) {
        ConsumerCore core = new ConsumerCore(
                new ConsumerSettings(256 << 10, ConsumerSettings.Reset.NONE, BACKOFF, readCommitted, rack),
                net,
                loop,
                metadata,
                new OffsetLookup(net, loop, metadata, BACKOFF, node.rng("offsets"), WaitListener.NONE),
                node.rng("consumer"),
                WaitListener.NONE,
                counters);
        loop.execute(core::start);
        return core;
    }
}
