package io.lograft.server.grpc;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DirectFramesTest {
    private final UnpooledByteBufAllocator allocator = new UnpooledByteBufAllocator(true);
    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final List<ByteBuf> queued = new ArrayList<>();
    private final List<ChannelPromise> writes = new ArrayList<>();
    private final List<String> events = new ArrayList<>();
    private final List<Runnable> untilFlushed = new ArrayList<>();
    private final DirectFrames frames = new DirectFrames(
            allocator,
            buffers -> {
                queued.addAll(buffers);
                writes.add(channel.newPromise());
                return writes.get(writes.size() - 1);
            },
            untilFlushed::add,
            () -> events.add("drained"));

    @Test
    void partsFollowGrpcsPrefixInOrderAndOnlyArraysAreCopied() {
        ByteBuffer array = ByteBuffer.wrap(new byte[] {9, 1, 2}).position(1);
        ByteBuffer direct = ByteBuffer.allocateDirect(1);
        frames.write(List.of(array, direct, direct, array));
        array.put(1, (byte) 8);
        direct.put(0, (byte) 7);
        assertArrayEquals(new byte[] {0, 0, 0, 0, 6, 1, 2, 7, 7, 1, 2}, takeBytes());
        assertEquals(0, allocator.metric().usedDirectMemory());
    }

    @Test
    void aBufferIsFreeOnceItsWriteHasSucceededOrAfterAFailureOnceTheSocketIsFlushed() {
        for (String name : List.of("first", "second", "third")) {
            frames.write(List.of(ByteBuffer.allocateDirect(10)));
            frames.afterSent(() -> events.add(name));
        }
        assertEquals(List.of(), events);
        writes.get(0).setSuccess();
        writes.get(1).setFailure(new IOException("the stream was reset"));
        assertEquals(List.of("first"), events);
        writes.get(2).setSuccess();
        assertEquals(List.of("first", "drained", "third"), events);
        untilFlushed.forEach(Runnable::run);
        assertEquals(List.of("first", "drained", "third", "second"), events);
        assertEquals(45, takeBytes().length);
    }

    private byte[] takeBytes() {
        ByteBuf wire = Unpooled.wrappedBuffer(queued.toArray(ByteBuf[]::new));
        byte[] bytes = ByteBufUtil.getBytes(wire);
        wire.release();
        return bytes;
    }
}
