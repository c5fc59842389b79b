package io.lograft.proto.batch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.github.luben.zstd.Zstd;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.StreamSupport;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.xerial.snappy.Snappy;

/** The block-wise reader, rewriter and converter agree with those that hold a whole batch. */
class StreamedRecordsTest {
    private static final int RECORDS = 200;

    private final Random random = new Random(1);

    @ParameterizedTest
    @EnumSource(Compression.class)
    void readsWhatTheCursorReads(Compression compression) throws Exception {
        RecordBatch batch = batch(compression);
        try (StreamedRecords streamed = new StreamedRecords(batch)) {
            assertEquals(keys(new RecordCursor().reset(batch)), keys(streamed));
        }
    }

    @ParameterizedTest
    @EnumSource(Compression.class)
    void rewritesAsTheRewriterDoes(Compression compression) {
        RecordBatch batch = batch(compression);
        for (long horizon : new long[] {BatchRewriter.SAME_HORIZON, 1L << 41}) {
            for (int every : new int[] {1, 3, RECORDS + 1}) {
                BitSet kept = new BitSet();
                IntStream.range(0, RECORDS).filter(i -> (i + 1) % every == 0).forEach(kept::set);
                try (BatchRewriter rewriter = new BatchRewriter(1 << 24)) {
                    assertEquals(
                            uncompressed(rewriter.rewrite(batch, kept, horizon)),
                            uncompressed(StreamedRecords.rewrite(batch, kept, horizon, 1 << 24)));
                }
            }
        }
    }

    @ParameterizedTest
    @EnumSource(Compression.class)
    void convertsToEveryCodecWithinTheLimit(Compression source) {
        RecordBatch batch = batch(source);
        for (Compression target : Compression.values()) {
            ByteBuffer converted = Recompression.convertInBlocks(batch, target, 1 << 24);
            assertEquals(target, RecordBatch.of(converted).compression());
            assertEquals(uncompressed(batch.buffer()), uncompressed(converted));
            assertEquals(
                    RECORDS,
                    StreamSupport.stream(
                                    MemoryRecords.readableRecords(converted)
                                            .records()
                                            .spliterator(),
                                    false)
                            .count());
            assertNull(Recompression.convertInBlocks(batch, target, converted.remaining() - 1));
        }
    }

    @Test
    void theFramingTellsTheLargestBlock() throws IOException {
        byte[] records = new byte[5 << 20];
        assertEquals(records.length, BlockSizes.largest(withBody(Compression.SNAPPY, Snappy.compress(records))));
        assertEquals(32 << 10, BlockSizes.largest(batch(Compression.SNAPPY)));
        assertEquals(records.length, BlockSizes.largest(withBody(Compression.ZSTD, Zstd.compress(records, 19))));
        assertEquals(2 << 20, BlockSizes.largest(withBody(Compression.ZSTD, Zstd.compress(records, 3))));
        for (int i = 0; i < 1_000; i++) {
            byte[] noise = new byte[random.nextInt(40)];
            random.nextBytes(noise);
            assertTrue(BlockSizes.largest(withBody(i % 2 == 0 ? Compression.SNAPPY : Compression.ZSTD, noise)) >= 0);
        }
    }

    private static RecordBatch withBody(Compression compression, byte[] body) {
        ByteBuffer bytes =
                ByteBuffer.allocate(BatchLayout.RECORDS + body.length).put(BatchLayout.RECORDS, body);
        return RecordBatch.of(bytes.putInt(BatchLayout.LENGTH, bytes.limit() - BatchLayout.LENGTH_OVERHEAD)
                .putShort(BatchLayout.ATTRIBUTES, (short) compression.number()));
    }

    private static ByteBuffer uncompressed(ByteBuffer bytes) {
        RecordBatch batch = RecordBatch.of(bytes);
        assertTrue(batch.crcMatches());
        return Recompression.convert(batch, Compression.NONE, 1 << 24);
    }

    private static List<String> keys(KeyedRecords records) throws Exception {
        List<String> keys = new ArrayList<>();
        MessageDigest digest = MessageDigest.getInstance("SHA-256");
        while (records.next()) {
            if (records.keyLength() >= 0 && records.offset() % 2 == 0) {
                records.digestKey(digest);
            }
            keys.add(records.offset() + " " + Arrays.toString(digest.digest()) + " " + records.valueLength());
        }
        return keys;
    }

    /** Keys and values cross block boundaries, and some are null. */
    private RecordBatch batch(Compression compression) {
        BatchBuilder builder = new BatchBuilder(64, Integer.MAX_VALUE);
        for (int i = 0; i < RECORDS; i++) {
            builder.tryAppend(random.nextInt(1_000_000), field(), field(), List.of(new RecordHeader("h", field())));
        }
        if (compression != Compression.NONE) {
            try (RecordCompressor compressor = RecordCompressor.of(compression)) {
                builder.compress(compressor);
            }
        }
        return RecordBatch.of(builder.build(7, (short) 1, 40));
    }

    private byte[] field() {
        byte[] bytes = new byte[random.nextInt(3_000)];
        Arrays.fill(bytes, (byte) random.nextInt());
        return random.nextInt(8) == 0 ? null : bytes;
    }
}
