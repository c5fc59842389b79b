package io.lograft.server.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.embedded.EmbeddedChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The letter R stands for a reset. */
class ResetLimiterTest {
    private static final String BURST = "R".repeat(ResetLimiter.RESETS_PER_TURN);
    private static final String SLICE = "R".repeat(ResetLimiter.SLICE_BYTES);
    private static final String DATA = "d".repeat(10 * ResetLimiter.SLICE_BYTES);

    private final ResetLimiter throttler = new ResetLimiter();
    private final List<String> decoded = new ArrayList<>();
    private final EmbeddedChannel channel = new EmbeddedChannel(throttler, new SimpleChannelInboundHandler<ByteBuf>() {
        @Override
        protected void channelRead0(ChannelHandlerContext context, ByteBuf bytes) {
            String text = bytes.toString(StandardCharsets.US_ASCII);
            text.chars().filter(letter -> letter == 'R').forEach(letter -> throttler.onReset());
            decoded.add(text);
        }
    });

    @BeforeEach
    void freezeTime() {
        channel.freezeTime();
    }

    @Test
    void readsWithFewResetsAreNeitherSplitNorDelayed() {
        receive("R" + DATA);
        receive(DATA);

        assertEquals(List.of("R" + DATA, DATA), decoded);
        assertTrue(channel.config().isAutoRead());
    }

    @Test
    void aFloodIsDecodedOneSlicePerTurnUntilItEnds() {
        receive(BURST);
        receive(SLICE + SLICE + DATA);
        assertEquals(List.of(BURST), decoded);

        nextTurn();
        assertEquals(List.of(BURST, SLICE), decoded);
        assertFalse(channel.config().isAutoRead());

        nextTurn();
        nextTurn();
        assertEquals(BURST + SLICE + SLICE + DATA, String.join("", decoded));
        assertTrue(channel.config().isAutoRead());
    }

    @Test
    void resetsAreCountedAcrossTheBuffersOfATurn() {
        channel.writeInbound(Stream.generate(() -> Unpooled.copiedBuffer("R", StandardCharsets.US_ASCII))
                .limit(2 * ResetLimiter.RESETS_PER_TURN)
                .toArray());
        assertEquals(BURST, String.join("", decoded));

        nextTurn();
        assertEquals(BURST + BURST, String.join("", decoded));
    }

    @Test
    void aQuietSliceDoesNotEndTheSlicing() {
        receive(BURST);
        receive(DATA + SLICE + SLICE);

        nextTurn();

        assertEquals(BURST + DATA + SLICE, String.join("", decoded));
    }

    @Test
    void closingReleasesWhatWaits() {
        receive(BURST);
        ByteBuf waiting = receive(DATA);

        channel.close().syncUninterruptibly();

        assertEquals(0, waiting.refCnt());
        assertEquals(List.of(BURST), decoded);
    }

    private ByteBuf receive(String text) {
        ByteBuf bytes = Unpooled.copiedBuffer(text, StandardCharsets.US_ASCII);
        channel.writeInbound(bytes);
        return bytes;
    }

    private void nextTurn() {
        channel.advanceTimeBy(1, TimeUnit.MILLISECONDS);
        channel.runScheduledPendingTasks();
    }
}
