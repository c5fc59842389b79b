package io.lograft.features.tiering.partition;

import com.google.protobuf.MessageLite;
import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.base.sim.TestLoop;
import io.lograft.features.tiering.MemoryObjectStore;
import io.lograft.proto.tier.v1.Extent;
import io.lograft.proto.tier.v1.Manifest;
import java.nio.ByteBuffer;
import java.util.List;

/** A partition in a store. Each block has ten offsets, and is one second younger than the one before it. */
public final class UploadedPartition {
    public static final TopicIdPartition ID = new TopicIdPartition(new TopicId(1, 1), 0);

    public final TestLoop test;
    public final MemoryObjectStore store = new MemoryObjectStore();
    public final RemoteStorage storage;
    public final Bucket bucket;
    public final PartitionObjects objects;
    public final Manifest.Builder manifest = Manifest.newBuilder().setLeaderEpoch(3);

    public UploadedPartition(TestLoop test) {
        this.test = test;
        storage = new RemoteStorage(
                store,
                RemoteSettings.of(300_000, 8 << 20, 300_000),
                Runnable::run,
                Runnable::run,
                test.node.rng("objects"));
        storage.setBlocker("");
        bucket = storage.bucket(test.loop);
        objects = new PartitionObjects(bucket, ID);
    }

    /** Stores an object and adds its blocks to the manifest. Returns its key. */
    public String upload(int blocks, int blockBytes) {
        long start = manifest.getEndOffset();
        String name = objects.newName(start, start + 10L * blocks, 3);
        for (int index = 0; index < blocks; index++) {
            long offset = manifest.getEndOffset();
            manifest.setEndOffset(offset + 10).setEndPosition(manifest.getEndPosition() + blockBytes);
            manifest.addExtents(Extent.newBuilder()
                    .setObject(name)
                    .setStartOffset(offset)
                    .setEndOffset(offset + 10)
                    .setEndPosition(manifest.getEndPosition())
                    .setAgedFromMs(test.loop.clock().wallMs() - 100_000 + 100 * offset)
                    .setPosition(index * blockBytes)
                    .setLength(blockBytes)
                    .setBatchBytes(blockBytes)
                    .setCrc(Envelope.crc(List.of(ByteBuffer.allocate(blockBytes)))));
        }
        return put(name, blocks * blockBytes);
    }

    String put(String name, int bytes) {
        test.await(() -> bucket.put(objects.key(name), List.of(ByteBuffer.allocate(bytes))));
        return objects.key(name);
    }

    public void write(String key, MessageLite message) {
        test.await(() -> bucket.write(key, message));
    }
}
