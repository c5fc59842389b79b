package io.lograft.server.kafka;

import io.lograft.broker.memory.MemoryPool;
import io.lograft.broker.memory.StallTimer;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOutboundBuffer;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.List;

/** Writes one connection's responses, and charges them to a pool until the socket has taken them. Owned by the connection's loop. */
final class ResponseSender {
    private static final int CHUNK_BYTES = 256 << 10;
    private static final int CHUNK_OVERHEAD_BYTES = 256;

    /** The connection takes requests while less than this is queued. */
    private static final int READY_BYTES = 16 << 10;

    private final Channel channel;
    private final MemoryPool pool;
    private final MemoryPool.Reservation queued;
    private final StallTimer stall;
    private final Runnable onReady;
    private long writtenBytes;

    ResponseSender(Channel channel, MemoryPool pool, Runnable onReady) {
        this.channel = channel;
        this.pool = pool;
        this.queued = pool.newReservation();
        this.stall = new StallTimer(queued);
        this.onReady = onReady;
    }

    /** Queues a frame without flushing. Returns false if the pool is far over its limit, which fetches avoid by reserving first. */
    boolean write(List<ByteBuffer> parts) {
        long left = 0;
        for (ByteBuffer part : parts) {
            left += part.remaining();
        }
        if (left > READY_BYTES / 4 && pool.usedBytes() - left > pool.limitBytes() * 3 / 2) {
            return false;
        }
        Iterator<ByteBuffer> rest = parts.iterator();
        ByteBuffer part = rest.next();
        while (left > 0) {
            int size = (int) Math.min(left, CHUNK_BYTES);
            ByteBuf chunk = channel.alloc().ioBuffer(size, size);
            while (chunk.isWritable()) {
                if (!part.hasRemaining()) {
                    part = rest.next();
                }
                int count = Math.min(part.remaining(), chunk.writableBytes());
                chunk.writeBytes(part.slice(part.position(), count));
                part.position(part.position() + count);
            }
            left -= size;
            queued.charge((long) size + CHUNK_OVERHEAD_BYTES);
            channel.write(chunk).addListener(done -> onWritten(size));
        }
        return true;
    }

    private void onWritten(int size) {
        boolean wasReady = isReady();
        writtenBytes += size;
        stall.reset();
        queued.release((long) size + CHUNK_OVERHEAD_BYTES);
        if (!wasReady && isReady()) {
            onReady.run();
        }
    }

    boolean isReady() {
        return queued.bytes() < READY_BYTES;
    }

    boolean holdsMemory() {
        return queued.bytes() > 0;
    }

    /** Samples progress, and returns whether the connection must be closed to free its memory. */
    boolean checkStalled() {
        ChannelOutboundBuffer outbound = channel.unsafe().outboundBuffer();
        if (!holdsMemory() || outbound == null) {
            return false;
        }
        stall.check(writtenBytes + outbound.currentProgress());
        return stall.mustYield();
    }
}
