package io.lograft.dataplane.transaction;

import static io.lograft.base.ErrorCode.DUPLICATE_SEQUENCE;
import static io.lograft.base.ErrorCode.NONE;
import static io.lograft.base.ErrorCode.OUT_OF_ORDER_SEQUENCE;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import io.lograft.base.ErrorCode;
import io.lograft.dataplane.api.transaction.TransactionResponses;
import io.lograft.dataplane.coordinator.StateRecord;
import io.lograft.proto.internal.v1.StateReservation;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ReserveStateTest {
    private final Set<ByteString> keys = new HashSet<>();
    private TransactionsImage image = TransactionsImage.MACHINE.empty();

    @Test
    void aStateBelongsToItsFirstRequest() {
        assertEquals(NONE, reserve(7, 0, 100));
        assertEquals(OUT_OF_ORDER_SEQUENCE, reserve(7, 0, 101));
        assertEquals(NONE, reserve(7, 0, 100));
        assertEquals(NONE, reserve(8, 0, 101));
        assertEquals(0, image.after("").count(), "a reservation is no transaction");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, Integer.MAX_VALUE - 25, Integer.MAX_VALUE - 75})
    void anOldStateStaysUsedAlsoWhenSequencesWrap(int first) {
        for (int request = 0; request < 10; request++) {
            assertEquals(NONE, reserve(7, (first + 10 * request) & Integer.MAX_VALUE, request));
        }
        for (int request = 0; request < 10; request++) {
            int position = (first + 10 * request) & Integer.MAX_VALUE;
            assertEquals(request < 5 ? DUPLICATE_SEQUENCE : OUT_OF_ORDER_SEQUENCE, reserve(7, position, -1));
            assertEquals(request < 5 ? DUPLICATE_SEQUENCE : NONE, reserve(7, position, request));
        }
    }

    @Test
    void aMuchLaterProducerTakesTheSlotWithoutInheritingReservations() {
        assertEquals(NONE, reserve(7, 0, 100));
        assertEquals(NONE, reserve(7 + 65_536, 0, 101));
        assertEquals(OUT_OF_ORDER_SEQUENCE, reserve(7 + 65_536, 0, 100));
        assertEquals(1, keys.size());
    }

    private ErrorCode reserve(long producer, int position, long digest) {
        var decision = ReserveState.decide(
                image,
                StateReservation.newBuilder()
                        .setProducerId(producer)
                        .setPosition(position)
                        .setDigest(digest)
                        .build());
        for (StateRecord record : decision.records()) {
            keys.add(ByteString.copyFrom(record.key()));
            image = TransactionsImage.MACHINE.apply(image, record, 0);
        }
        return TransactionResponses.code(decision.reply());
    }
}
