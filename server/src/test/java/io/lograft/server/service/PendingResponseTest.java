package io.lograft.server.service;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.lograft.proto.v1.FetchData;
import io.lograft.proto.v1.FetchResponse;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class PendingResponseTest {
    @Test
    void theSerializedPartsParseAsTheMessage() throws InvalidProtocolBufferException {
        Random random = new Random(1);
        for (int round = 0; round < 300; round++) {
            PendingResponse response = new PendingResponse();
            for (int id = random.nextInt(4); id >= 0; id--) {
                List<ByteBuffer> batches = new ArrayList<>();
                for (int left = random.nextInt(3); left > 0; left--) {
                    byte[] bytes = new byte[random.nextInt(1 << random.nextInt(17))];
                    random.nextBytes(bytes);
                    batches.add(
                            random.nextBoolean()
                                    ? ByteBuffer.wrap(bytes)
                                    : ByteBuffer.allocateDirect(bytes.length)
                                            .put(bytes)
                                            .flip());
                }
                FetchData data = FetchData.newBuilder()
                        .setSubscriptionId(id)
                        .setDivergedEndOffset(-1)
                        .build();
                response.add(new PendingResponse.Read(
                        data,
                        batches,
                        batches.stream().mapToInt(ByteBuffer::remaining).sum()));
            }
            ByteString wire = ByteString.copyFrom(response.serialized().stream()
                    .map(part -> ByteString.copyFrom(part.duplicate()))
                    .toList());
            assertEquals(response.message(), FetchResponse.parseFrom(wire), "round " + round);
        }
    }
}
