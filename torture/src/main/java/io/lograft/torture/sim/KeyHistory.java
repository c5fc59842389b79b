package io.lograft.torture.sim;

import com.google.protobuf.ByteString;
import com.google.protobuf.TextFormat;
import io.lograft.base.ErrorCode;
import io.lograft.base.sim.SimFailure;
import io.lograft.client.core.Failures;
import io.lograft.proto.v1.PublishRecord;
import io.lograft.proto.v1.PublishRequest;
import io.lograft.proto.v1.PublishResponse;
import io.lograft.proto.v1.PublishStatus;
import io.lograft.proto.v1.ReadKeyRequest;
import io.lograft.proto.v1.ReadKeyResponse;
import io.lograft.proto.v1.ReceivedRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Holds the requests and responses of {@link KeyStub}s against everything that their partitions have committed. */
@NullMarked
final class KeyHistory {
    private final Region region;
    private final long windowMs;
    private final Map<ByteString, Message> byValue = new LinkedHashMap<>();
    private final List<Partition> partitions = new ArrayList<>();
    private long written;
    private long read;

    KeyHistory(Region region, long windowMs) {
        this.region = region;
        this.windowMs = windowMs;
    }

    void watch(List<LogLedger> ledgers) {
        ledgers.forEach(ledger -> partitions.add(new Partition(ledger)));
    }

    long written() {
        return written;
    }

    long read() {
        return read;
    }

    long end(int partition) {
        return partitions.get(partition).ledger.end();
    }

    Message onSent(PublishRequest request) {
        Message message = byValue.computeIfAbsent(request.getRecords(0).getValue(), absent -> new Message(request));
        request.getRecordsList().forEach(record -> byValue.put(record.getValue(), message));
        return message;
    }

    /** After each event. */
    void checkCommits() {
        for (Partition partition : partitions) {
            if (partition.checked < partition.ledger.end()) {
                partition
                        .ledger
                        .between(partition.checked, partition.ledger.end())
                        .forEach(partition::add);
                partition.checked = partition.ledger.end();
            }
        }
    }

    /** At the end. */
    void checkRefusals() {
        for (Message message : byValue.values()) {
            if (!message.offsets.isEmpty() && !message.mayBeWritten) {
                throw violated("RefusedIsNotInLog", message + " was refused every time");
            }
        }
    }

    /** The response must be a scan of the log up to some offset from {@code committedEnd} on, which is where it stood at the request. */
    void onRead(ReadKeyRequest query, long committedEnd, ReadKeyResponse response) {
        Partition partition = partitions.get(query.getPartition());
        List<Long> returned = response.getRecordsList().stream()
                .map(ReceivedRecord::getOffset)
                .toList();
        read += returned.size();
        long previous = query.getFromOffset() - 1;
        for (ReceivedRecord record : response.getRecordsList()) {
            boolean right = record.getOffset() > previous
                    && partition
                            .ledger
                            .at(record.getOffset())
                            .filter(entry -> partition.ledger.isVisible(entry)
                                    && entry.key().equals(query.getKey())
                                    && entry.value().equals(record.getValue()))
                            .isPresent();
            if (!right) {
                throw violated(
                        "ReadKeyEqualsScan",
                        "offset " + record.getOffset() + " of " + returned + " is not a committed record of " + query);
            }
            previous = record.getOffset();
        }
        long from = query.getLatestOnly() ? Math.max(previous, query.getFromOffset()) : query.getFromOffset();
        long to = response.hasNextOffset() ? response.getNextOffset() : Math.max(committedEnd, previous);
        for (LogLedger.Entry entry : partition.committed(query.getKey())) {
            boolean compacted = TransactionWorkload.isCompacted(region.cluster().profile())
                    && (response.hasNextOffset() || entry.offset() < previous)
                    && partition.ledger.isObsolete(entry);
            if (entry.offset() >= Math.max(from, partition.ledger.start())
                    && entry.offset() < to
                    && !compacted
                    && !returned.contains(entry.offset())) {
                throw violated("ReadKeyEqualsScan", returned + " lacks " + entry + " for " + query);
            }
        }
    }

    private SimFailure violated(String invariant, String what) {
        return region.cluster().violated(invariant, what);
    }

    private long nowMs() {
        return region.cluster().scheduler().nowMs();
    }

    private final class Partition {
        final LogLedger ledger;
        private final Map<ByteString, List<LogLedger.Entry>> byKey = new HashMap<>();
        long checked;

        Partition(LogLedger ledger) {
            this.ledger = ledger;
        }

        List<LogLedger.Entry> committed(ByteString key) {
            return byKey.getOrDefault(key, List.of()).stream()
                    .filter(ledger::isVisible)
                    .toList();
        }

        long lastOffset(ByteString key) {
            return committed(key).stream()
                    .mapToLong(LogLedger.Entry::offset)
                    .max()
                    .orElse(-1);
        }

        void add(LogLedger.Entry entry) {
            Message message = byValue.get(entry.value());
            if (message != null && message.first.getValue().equals(entry.value())) {
                message.onCommitted(entry.offset());
            }
            byKey.computeIfAbsent(entry.key(), absent -> new ArrayList<>()).add(entry);
        }
    }

    /** One request, with all its attempts. Only its first record has a condition. */
    final class Message {
        private final PublishRequest request;
        private final PublishRecord first;
        private final Partition partition;
        private final long sentMs = nowMs();
        private final List<Long> offsets = new ArrayList<>(1);
        private boolean mayBeWritten;
        private boolean acknowledged;

        private Message(PublishRequest request) {
            this.request = request;
            this.first = request.getRecords(0);
            this.partition = partitions.get(first.getPartition());
        }

        /** Whether the log must still recognize a repeat. */
        private boolean isRemembered() {
            return !offsets.isEmpty()
                    && offsets.get(offsets.size() - 1) >= partition.ledger.start()
                    && nowMs() - sentMs < windowMs;
        }

        private void onCommitted(long offset) {
            if (isRemembered()) {
                throw violated("NoIdIsStoredTwice", this + " is stored again at " + offset);
            }
            if (!offsets.isEmpty()) {
                // Retention may have removed only the first of its records, and a repeat then writes only those again.
                offsets.add(offset);
                return;
            }
            offsets.add(offset);
            written++;
            for (int i = 0; i < request.getRecordsCount(); i++) {
                requireAt(offset + i, i, "TogetherOrNotAtAll");
            }
            long last = partition.lastOffset(first.getKey());
            boolean keyHolds = first.getExpectedKeyOffset() == last
                    || (first.getExpectedKeyOffset() < 0 && last < partition.ledger.start());
            if ((first.hasExpectedKeyOffset() && !keyHolds)
                    || (first.hasExpectedEndOffset() && first.getExpectedEndOffset() != offset)) {
                throw violated("OneWriterWins", this + " was written although its key's last offset was " + last);
            }
        }

        void onUnknown() {
            mayBeWritten = true;
        }

        void onResponse(PublishResponse response) {
            PublishStatus status = response.getStatuses(0);
            ErrorCode code = Failures.code(status.getError());
            if (code == ErrorCode.NONE) {
                onWritten(response);
            } else if (code == ErrorCode.CONFLICT) {
                onConflict(status.getActualOffset());
            } else if (!code.retriable()) {
                throw violated("ValidIsAccepted", this + " got " + status);
            }
        }

        private void onWritten(PublishResponse response) {
            for (int i = 0; i < request.getRecordsCount(); i++) {
                requireAt(response.getStatuses(i).getOffset(), i, "AcknowledgedOffset");
            }
            if (acknowledged && offsets.size() == 1 && !response.getStatuses(0).getDuplicate()) {
                throw violated("AcknowledgedOffset", "a repeat of " + this + " is not reported as a duplicate");
            }
            acknowledged = true;
            mayBeWritten = true;
        }

        private void onConflict(long actual) {
            if (acknowledged && isRemembered()) {
                throw violated("DuplicatesComeFirst", "a repeat of " + this + " is a conflict");
            }
            boolean justified = first.hasExpectedEndOffset()
                    ? actual != first.getExpectedEndOffset() && actual <= partition.ledger.end()
                    : actual != first.getExpectedKeyOffset()
                            && (actual < 0
                                    ? first.getExpectedKeyOffset() < partition.ledger.start()
                                    : actual > first.getExpectedKeyOffset()
                                            && partition.committed(first.getKey()).stream()
                                                    .anyMatch(entry -> entry.offset() == actual));
            if (!justified) {
                throw violated(
                        "OneWriterWins",
                        this + " got a conflict with offset " + actual + ", which the committed log does not have");
            }
        }

        private void requireAt(long offset, int record, String invariant) {
            Optional<LogLedger.Entry> entry = partition.ledger.at(offset);
            if (entry.filter(there ->
                            there.value().equals(request.getRecords(record).getValue()))
                    .isEmpty()) {
                throw violated(
                        invariant,
                        "record " + record + " of " + this + " should be at " + offset + ", where " + entry + " is");
            }
        }

        @Override
        public String toString() {
            return TextFormat.printer().emittingSingleLine(true).printToString(first) + " (at " + offsets + ")";
        }
    }
}
