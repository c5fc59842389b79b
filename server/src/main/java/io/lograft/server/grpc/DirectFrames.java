package io.lograft.server.grpc;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Writes the serialized responses of one stream in gRPC's framing. Their direct buffers go to the socket as they are, whereas protobuf
 * and gRPC would each copy them. Owned by the connection's loop.
 */
@NullMarked
final class DirectFrames {
    private static final int PREFIX_BYTES = 5;
    private static final int NOT_COMPRESSED = 0;

    private final ByteBufAllocator allocator;
    private final Function<List<ByteBuf>, ChannelFuture> socket;
    private final Consumer<Runnable> whenFlushed;
    private final Runnable onDrained;

    /** Null once it has succeeded. */
    private @Nullable ChannelFuture lastWrite;

    /**
     * @param socket queues the buffers in order, and releases them
     * @param whenFlushed runs a task once the socket holds nothing that was queued before
     * @param onDrained called when the socket has taken every response
     */
    DirectFrames(
            ByteBufAllocator allocator,
            Function<List<ByteBuf>, ChannelFuture> socket,
            Consumer<Runnable> whenFlushed,
            Runnable onDrained) {
        this.allocator = allocator;
        this.socket = socket;
        this.whenFlushed = whenFlushed;
        this.onDrained = onDrained;
    }

    boolean isDrained() {
        return lastWrite == null;
    }

    void write(List<ByteBuffer> parts) {
        ChannelFuture write = socket.apply(frame(parts));
        lastWrite = write;
        write.addListener(done -> {
            if (done.isSuccess() && write.equals(lastWrite)) {
                lastWrite = null;
                onDrained.run();
            }
        });
    }

    /** After a failed write, the first frames of a buffer may still wait for the socket. */
    void afterSent(Runnable task) {
        if (lastWrite == null) {
            task.run();
        } else {
            lastWrite.addListener(done -> {
                if (done.isSuccess()) {
                    task.run();
                } else {
                    whenFlushed.accept(task);
                }
            });
        }
    }

    /** Arrays are copied at once, because a slow consumer would otherwise keep the larger arrays that they are part of. */
    private List<ByteBuf> frame(List<ByteBuffer> parts) {
        int bytes = 0;
        int copiedBytes = PREFIX_BYTES;
        for (ByteBuffer part : parts) {
            bytes += part.remaining();
            copiedBytes += part.isDirect() ? 0 : part.remaining();
        }
        ByteBuf copied =
                allocator.directBuffer(copiedBytes).writeByte(NOT_COMPRESSED).writeInt(bytes);
        List<ByteBuf> buffers = new ArrayList<>();
        for (ByteBuffer part : parts) {
            if (part.isDirect()) {
                takeCopied(copied, buffers);
                buffers.add(Unpooled.wrappedBuffer(part));
            } else {
                copied.writeBytes(part.duplicate());
            }
        }
        takeCopied(copied, buffers);
        copied.release();
        return buffers;
    }

    private static void takeCopied(ByteBuf copied, List<ByteBuf> buffers) {
        if (copied.isReadable()) {
            buffers.add(copied.readRetainedSlice(copied.readableBytes()));
        }
    }
}
