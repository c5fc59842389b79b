package io.lograft.gateway;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.TopicPartition;
import io.lograft.broker.request.RequestKind;
import io.lograft.client.core.ConsumerCore;
import io.lograft.client.core.Fetched;
import io.lograft.client.core.RecordMatcher;
import io.lograft.client.core.WaitListener;
import io.lograft.proto.batch.BatchSizes;
import io.lograft.proto.v1.ReceivedRecord;
import io.lograft.proto.v1.Records;
import io.lograft.proto.v1.RecordsSkipped;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * From fetched batches to the records that a subscriber gets. Nothing is fetched before it can be delivered for the
 * first time. What has come and cannot be delivered counts against the node's budget; when that is used up, it is
 * dropped, and read again when it can be delivered. A partition that has caught up comes from {@link SharedTails} if
 * others read it too. Records that the filter skips are reported in sums. Owned by its connection's loop.
 */
final class Delivery implements SharedTails.Subscriber {
    /** The conversation. */
    interface Owner extends WaitListener {
        /** Whether the caller takes messages. */
        boolean canSend();

        boolean isReadCommitted();

        /** Empty if the subscriber names none. */
        String rack();

        RecordMatcher filter();

        long messageBytesMax();

        void onRecords(RecordsMessage records);

        void onSkipped(RecordsSkipped skipped);

        /** @param why null if it reached its stop position */
        void onEnded(TopicPartition partition, long nextOffset, LograftException why);

        /** All that could be delivered is. */
        void onPumped();
    }

    /** Of a message, with what each record takes beside its bytes: records without any must not make it endless. */
    private static final int MESSAGE_BYTES = 256 << 10;

    /** More than the fields of a message take beside its records. */
    private static final long ENVELOPE_BYTES = 1 << 10;

    /** After skipping this much, a subscription lets the loop's other tasks run: no full connection would stop it. */
    private static final long SKIPPED_BYTES_PER_TURN = 512 << 10;

    /** A subscriber that has more of the shared tails undelivered leaves them. */
    private static final long BEHIND_BYTES_MAX = 2 << 20;

    /** What a shared piece takes for each of its subscribers. */
    private static final long SHARE_BYTES = 128;

    /** @param shared null if the subscriber's own consumer fetched it */
    private record Piece(Fetched fetched, SharedPiece shared) {
        long bytes() {
            return fetched.batches() == null ? 0 : fetched.batches().remaining();
        }
    }

    private final Gateway gateway;
    private final LoopGateway here;
    private final Credit credit;
    private final Owner owner;
    private final SendPermit permit;
    private final Map<TopicPartition, PartitionReading> open = new LinkedHashMap<>();
    private final ArrayDeque<Piece> pieces = new ArrayDeque<>();
    private ConsumerCore consumer;
    /** By topic, once one of its partitions could join a tail. */
    private final Map<String, SharedTails> tails = new HashMap<>();

    private final Skips skips;
    private long skippedInTurn;

    /** Where reading goes on in the first piece; -1 at its beginning. */
    private int resumeAt = -1;

    private long heldBytes;
    private long behindBytes;
    private long chargedBytes;
    private long seeks;
    private boolean suspended;
    private boolean pumpPlanned;
    private boolean closed;

    Delivery(Gateway gateway, LoopGateway here, Credit credit, List<PartitionReading> readings, Owner owner) {
        this.gateway = gateway;
        this.here = here;
        this.credit = credit;
        this.owner = owner;
        this.permit = new SendPermit(gateway.responses(), here.loop(), this::pump);
        this.skips = new Skips(here.loop(), this::pump);
        readings.forEach(reading -> open.put(reading.partition(), reading));
    }

    /** Whether every partition has ended. */
    boolean isOver() {
        return open.isEmpty();
    }

    /** Delivers one more partition, or goes on elsewhere in it. */
    void begin(PartitionReading reading) {
        leaveTail(reading.partition());
        skips.forget(open.put(reading.partition(), reading));
        if (consumer != null) {
            consumer.assign(open.keySet());
            resume(reading);
        }
    }

    /** Delivers nothing more of a partition. */
    void drop(TopicPartition partition) {
        leaveTail(partition);
        skips.forget(open.get(partition));
        if (open.remove(partition) != null && consumer != null) {
            consumer.assign(open.keySet());
        }
    }

    void close() {
        closed = true;
        permit.release();
        drop();
        charge();
        skips.clear();
        tails.values().forEach(each -> each.release(this));
        if (consumer != null) {
            consumer.close();
        }
    }

    /** Delivers what there is, as far as credit and connection allow. */
    void pump() {
        endThoseAtTheirStop();
        reportSkipsIfDue();
        if (!closed && canDeliver() && !open.isEmpty()) {
            take();
            fetch();
            take();
            skippedInTurn = 0;
            while (!closed && canDeliver() && !pieces.isEmpty() && permit.acquire(messageBytes(pieces.peek()))) {
                deliver(pieces.peek());
                permit.release();
                reportSkipsIfDue();
                if (skippedInTurn >= SKIPPED_BYTES_PER_TURN) {
                    onNews();
                    break;
                }
            }
        }
        if (!closed) {
            take();
            charge();
            owner.onPumped();
        }
    }

    private void reportSkipsIfDue() {
        if (!closed && skips.isDue() && owner.canSend()) {
            reportSkips();
        }
    }

    /** Reports what was skipped since the last report, if anything. */
    void reportSkips() {
        if (!skips.isEmpty()) {
            owner.onSkipped(skips.take());
        }
    }

    private boolean canDeliver() {
        return credit.any() && owner.canSend() && !permit.isWaiting();
    }

    /** An estimate: a compressed record can be larger. The transport charges the real size. */
    private static long messageBytes(Piece piece) {
        return Math.max(MESSAGE_BYTES, piece.bytes());
    }

    private void endThoseAtTheirStop() {
        for (PartitionReading reading : new ArrayList<>(open.values())) {
            if (reading.atStop()) {
                end(reading, null);
            }
        }
    }

    /** Begins to fetch, or goes on after what was fetched had to be dropped. */
    private void fetch() {
        if (consumer == null) {
            consumer = here.newConsumer(owner.isReadCommitted(), owner.rack(), owner);
            consumer.queue().onAdded(this::onNews);
            consumer.assign(open.keySet());
            open.values().forEach(this::seek);
        } else if (suspended) {
            suspended = false;
            open.values().forEach(this::resume);
        }
    }

    private void resume(PartitionReading reading) {
        if (!reading.isDeleted()) {
            seek(reading);
            consumer.resume(reading.partition());
        }
    }

    /** Leaves the fetching to the partition's shared tail, if it can. The paused consumer still notices a deletion or a denial. */
    private boolean joinTail(PartitionReading reading, boolean caughtUp) {
        if (closed || suspended || reading.hasStop() || reading.isDeleted()) {
            return false;
        }
        SharedTails ofTopic = tails.computeIfAbsent(
                reading.partition().topic(),
                topic -> here.retainTails(
                        new SharedTails.Key(topic, owner.isReadCommitted(), owner.rack()), gateway.fetched()));
        if (!ofTopic.join(this, reading, caughtUp)) {
            return false;
        }
        consumer.pause(reading.partition());
        seek(reading); // What the consumer has fetched beyond the position is stale now.
        return true;
    }

    private void leaveTail(TopicPartition partition) {
        SharedTails ofTopic = tails.get(partition.topic());
        if (ofTopic != null) {
            ofTopic.leave(this, partition);
        }
    }

    @Override
    public boolean reads(TopicPartition partition) {
        return open.containsKey(partition);
    }

    @Override
    public void onPiece(TopicPartition partition, SharedPiece piece) {
        hold(new Piece(piece.forHolder(open.get(partition).generation()), piece));
        onNews();
    }

    @Override
    public void onTailFailed(TopicPartition partition) {
        take();
        resume(open.get(partition));
        onNews();
    }

    @Override
    public void onWaiting(TopicPartition partition, long waitedMs, String why) {
        owner.onWaiting(partition, waitedMs, why);
    }

    private void seek(PartitionReading reading) {
        reading.setGeneration(++seeks);
        consumer.seek(reading.partition(), reading.generation(), reading.next(), reading.lastEpoch());
    }

    /** Comes from within the consumer: what follows must not disturb it. */
    private void onNews() {
        if (!pumpPlanned) {
            pumpPlanned = true;
            here.loop().execute(() -> {
                pumpPlanned = false;
                if (!closed) {
                    pump();
                }
            });
        }
    }

    private void take() {
        if (consumer == null) {
            return;
        }
        for (Fetched piece = consumer.queue().poll();
                piece != null;
                piece = consumer.queue().poll()) {
            if (isStale(piece) || (piece.batches() == null && piece.failure() == null)) {
                piece.release().run();
            } else {
                hold(new Piece(piece, null));
            }
        }
    }

    private void hold(Piece piece) {
        pieces.add(piece);
        count(piece, 1);
        if (isDeletion(piece)) {
            open.get(piece.fetched().partition()).markDeleted();
            leaveTail(piece.fetched().partition());
        }
    }

    private void count(Piece piece, int sign) {
        heldBytes += sign * (piece.shared() == null ? piece.bytes() : SHARE_BYTES);
        behindBytes += piece.shared() == null ? 0 : sign * piece.shared().bytes();
    }

    private static boolean isDeletion(Piece piece) {
        LograftException failure = piece.fetched().failure();
        return failure != null && failure.code() == ErrorCode.UNKNOWN_TOPIC;
    }

    private boolean isStale(Fetched piece) {
        PartitionReading reading = open.get(piece.partition());
        return reading == null || piece.generation() != reading.generation();
    }

    private void deliver(Piece piece) {
        Fetched fetched = piece.fetched();
        PartitionReading reading = open.get(fetched.partition());
        if (isStale(fetched)) {
            done();
        } else if (fetched.failure() != null) {
            done();
            end(reading, fetched.failure());
        } else if (piece.shared() == null && joinTail(reading, false)) {
            done();
        } else if (!deliverEncoded(piece, reading)) {
            try {
                deliver(piece, reading);
            } catch (LograftException damaged) {
                done();
                end(reading, damaged);
            }
        }
    }

    /** Sends the message that another subscriber made from this position, if there is one and the credit covers it. */
    private boolean deliverEncoded(Piece piece, PartitionReading reading) {
        SharedPiece.Part part = sharesMessages(piece) ? piece.shared().partAt(reading.next()) : null;
        if (part == null
                || !fits(part.message().response().getSerializedSize())
                || !credit.covers(part.message().count(), part.message().payloadBytes())) {
            return false;
        }
        credit.spend(part.message().count(), part.message().payloadBytes());
        reading.moveTo(part.next(), part.lastEpoch());
        resumeAt = part.batchAt();
        if (!part.more()) {
            done();
        }
        send(part.message());
        return true;
    }

    /** A subscriber with a filter shares only the fetch. */
    private boolean sharesMessages(Piece piece) {
        return piece.shared() != null && owner.filter().matchesAll();
    }

    private void deliver(Piece piece, PartitionReading reading) {
        PieceReader reader = here.reader();
        reader.open(piece.fetched(), resumeAt);
        long from = reading.next();
        Records.Builder message = Records.newBuilder();
        int payloadBytes = 0;
        long messageBytes = 0;
        boolean more = true;
        boolean stop = false;
        try {
            while (credit.any() && messageBytes < MESSAGE_BYTES && !stop) {
                more = reader.next(reading);
                if (!more) {
                    break;
                }
                stop = reading.stopsBefore(reader.offset(), reader.timestampMs());
                if (!stop && !reader.matches(owner.filter())) {
                    skip(reader, reading);
                    // Within a batch, another subscriber's turn would make this one decompress it again.
                    if (skippedInTurn >= SKIPPED_BYTES_PER_TURN && reader.isLastOfBatch()) {
                        break;
                    }
                } else if (!stop && !fits(messageBytes + reader.sentBytesMax())) {
                    if (messageBytes == 0) {
                        throw tooLarge(reader, reading);
                    }
                    reader.close(piece.fetched()); // The next message begins with this record.
                    break;
                } else if (!stop) {
                    ReceivedRecord.Builder record = reader.record();
                    message.addRecords(record);
                    payloadBytes += reader.recordBytes();
                    messageBytes +=
                            reader.recordBytes() + GatewayLimits.RECORD_OVERHEAD_BYTES * (1 + record.getHeadersCount());
                    credit.spend(1, reader.recordBytes());
                    reading.moveTo(reader.offset() + 1, reader.leaderEpoch());
                }
            }
        } finally {
            // What was read before damage is good.
            if (message.getRecordsCount() > 0) {
                RecordsMessage made = complete(message, piece.fetched(), reading, payloadBytes);
                if (sharesMessages(piece) && (!more || messageBytes >= MESSAGE_BYTES)) {
                    var part = new SharedPiece.Part(made, reading.next(), reading.lastEpoch(), reader.batchAt(), more);
                    made = piece.shared().offer(from, part);
                }
                send(made);
            }
        }
        resumeAt = reader.batchAt();
        stop |= reading.atStop();
        if (!more || stop) {
            done();
        }
        if (stop) {
            end(reading, null);
        } else if (!more && piece.shared() == null) {
            joinTail(
                    reading,
                    reading.next() > from && reading.next() >= piece.fetched().highWatermark());
        }
    }

    private boolean fits(long recordsBytes) {
        return recordsBytes + ENVELOPE_BYTES <= owner.messageBytesMax();
    }

    private LograftException tooLarge(PieceReader reader, PartitionReading reading) {
        return new LograftException(
                ErrorCode.RECORD_TOO_LARGE,
                "the record of " + reading.partition() + " at offset " + reader.offset() + " needs a message of "
                        + (reader.sentBytesMax() + ENVELOPE_BYTES)
                        + " bytes, and max_message_bytes is " + owner.messageBytesMax()
                        + "; raise it and your gRPC's limit on received messages, or resume at offset "
                        + (reader.offset() + 1));
    }

    private void skip(PieceReader reader, PartitionReading reading) {
        reading.moveTo(reader.offset() + 1, reader.leaderEpoch());
        skips.add(reading, reader.storedBytes());
        skippedInTurn += reader.storedBytes() + GatewayLimits.RECORD_OVERHEAD_BYTES;
    }

    private static RecordsMessage complete(
            Records.Builder message, Fetched piece, PartitionReading reading, int payloadBytes) {
        return RecordsMessage.of(
                message.setTopic(reading.partition().topic())
                        .setPartition(reading.partition().partition())
                        .setLeaderEpoch(reading.lastEpoch())
                        .setHighWatermark(piece.highWatermark())
                        .build(),
                payloadBytes);
    }

    private void send(RecordsMessage message) {
        gateway.listener().onBytes(RequestKind.SUBSCRIBE, message.payloadBytes());
        owner.onRecords(message);
    }

    /** The first piece is delivered, or useless. */
    private void done() {
        Piece piece = pieces.remove();
        here.reader().close(piece.fetched());
        resumeAt = -1;
        count(piece, -1);
        piece.fetched().release().run();
    }

    private void end(PartitionReading reading, LograftException why) {
        leaveTail(reading.partition());
        open.remove(reading.partition());
        skips.forget(reading);
        owner.onEnded(reading.partition(), reading.next(), why);
        if (consumer != null) {
            consumer.assign(open.keySet());
        }
    }

    /** Keeps the node's books; where they do not balance, what is held here is dropped. */
    private void charge() {
        if (behindBytes > BEHIND_BYTES_MAX
                || (behindBytes > 0
                        && gateway.fetchedBytes() > gateway.fetched().bytesMax())) {
            suspend();
            return;
        }
        if (heldBytes < chargedBytes) {
            gateway.fetched().release(chargedBytes - heldBytes);
        } else if (heldBytes > chargedBytes
                && !gateway.fetched().take(heldBytes - chargedBytes)
                && !holdsOneLargePiece()) {
            chargedBytes = heldBytes;
            suspend();
            return;
        }
        chargedBytes = heldBytes;
    }

    /** Such a piece may exceed a budget that others have not used up; dropped, it would be fetched again for every response. */
    private boolean holdsOneLargePiece() {
        return pieces.size() == 1
                && heldBytes > BatchSizes.BYTES_PORTABLE
                && gateway.fetched().bytesInFlight() - heldBytes
                        < gateway.fetched().bytesMax();
    }

    private void suspend() {
        suspended = true;
        open.keySet().forEach(consumer::pause);
        drop();
        charge();
    }

    private void drop() {
        open.keySet().forEach(this::leaveTail);
        // A deletion would not be reported again.
        List<Piece> deletions = pieces.stream().filter(Delivery::isDeletion).toList();
        while (!pieces.isEmpty()) {
            done();
        }
        pieces.addAll(deletions);
    }
}
