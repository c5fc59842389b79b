package io.lograft.server.grpc;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.RecvByteBufAllocator;
import io.netty.util.UncheckedBooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Netty's adaptive read sizes for one connection, until its protocol sets its own. Netty keeps the allocator of a channel's first read,
 * so it cannot be replaced once the protocol is known. Owned by the connection's loop.
 */
@NullMarked
public final class ReadSizes extends AdaptiveRecvByteBufAllocator {
    private @Nullable Supplier<ByteBuf> buffers;

    /** Each read fills at most the next of these buffers. */
    public void set(Supplier<ByteBuf> next) {
        buffers = next;
    }

    @Override
    public RecvByteBufAllocator.ExtendedHandle newHandle() {
        return new Sized((RecvByteBufAllocator.ExtendedHandle) super.newHandle());
    }

    private final class Sized extends RecvByteBufAllocator.DelegatingHandle
            implements RecvByteBufAllocator.ExtendedHandle {
        private final RecvByteBufAllocator.ExtendedHandle adaptive;

        Sized(RecvByteBufAllocator.ExtendedHandle adaptive) {
            super(adaptive);
            this.adaptive = adaptive;
        }

        @Override
        public ByteBuf allocate(ByteBufAllocator allocator) {
            return buffers == null ? adaptive.allocate(allocator) : buffers.get();
        }

        @Override
        public boolean continueReading(UncheckedBooleanSupplier maybeMore) {
            return adaptive.continueReading(maybeMore);
        }
    }
}
