package io.lograft.dataplane.transaction;

import com.google.protobuf.InvalidProtocolBufferException;
import io.lograft.dataplane.api.transaction.ReservationSlots;
import io.lograft.dataplane.coordinator.StateMachine;
import io.lograft.dataplane.coordinator.StateRecord;
import io.lograft.proto.transaction.v1.ProducerReservations;
import io.lograft.proto.transaction.v1.TransactionRecord;
import io.lograft.proto.v1.TransactionState;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/** The transactional ids and reservations of one partition of the internal topic, and the ids' estimated heap use. Immutable. */
public final class TransactionsImage {
    static final StateMachine<TransactionsImage> MACHINE = new StateMachine<>() {
        @Override
        public TransactionsImage empty() {
            return new TransactionsImage(TreePMap.empty(), TreePMap.empty(), 0);
        }

        @Override
        public TransactionsImage apply(TransactionsImage image, StateRecord record, long timestampMs) {
            return image.with(record, timestampMs);
        }
    };

    private final PSortedMap<String, Transaction> byId;
    /** By slot. They stay serialized, which takes less heap. */
    private final PSortedMap<Integer, byte[]> reservations;

    private final long bytes;

    private TransactionsImage(
            PSortedMap<String, Transaction> byId, PSortedMap<Integer, byte[]> reservations, long bytes) {
        this.byId = byId;
        this.reservations = reservations;
        this.bytes = bytes;
    }

    @Nullable
    Transaction get(String id) {
        return byId.get(id);
    }

    /** Those whose id sorts after this one, in order. */
    Stream<Transaction> after(String id) {
        return byId.tailMap(id, false).values().stream();
    }

    /** Empty if no producer has used the slot. */
    ProducerReservations reservations(int slot) {
        try {
            return ProducerReservations.parseFrom(reservations.getOrDefault(slot, new byte[0]));
        } catch (InvalidProtocolBufferException unreadable) {
            throw new IllegalStateException("the reservations in slot " + slot + " cannot be parsed", unreadable);
        }
    }

    long bytes() {
        return bytes;
    }

    private TransactionsImage with(StateRecord record, long timestampMs) {
        if (ReservationSlots.isKey(record.key())) {
            return new TransactionsImage(
                    byId,
                    reservations.plus(ReservationSlots.ofKey(record.key()), Objects.requireNonNull(record.value())),
                    bytes);
        }
        String id = new String(record.key(), StandardCharsets.UTF_8);
        Transaction before = byId.get(id);
        long others = bytes - (before == null ? 0 : before.bytes());
        if (record.value() == null) {
            return new TransactionsImage(byId.minus(id), reservations, others);
        }
        Transaction after = new Transaction(id, parse(record.value()), timestampMs);
        return new TransactionsImage(byId.plus(id, after), reservations, others + after.bytes());
    }

    private static TransactionRecord parse(byte[] value) {
        try {
            TransactionRecord record = TransactionRecord.parseFrom(value);
            if (record.getState() == TransactionState.UNRECOGNIZED) {
                throw new IllegalStateException("a transaction has the unknown state " + record.getStateValue()
                        + "; run the newer version that wrote it");
            }
            return record;
        } catch (InvalidProtocolBufferException unreadable) {
            throw new IllegalStateException("a transaction record cannot be parsed", unreadable);
        }
    }
}
