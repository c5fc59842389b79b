package io.lograft.proto.batch;

import org.jspecify.annotations.NullMarked;

/** The headers of a dead letter, as in Kafka 4.4. Their values are UTF-8 text. */
@NullMarked
public final class DeadLetterHeaders {
    public static final String PREFIX = "__dlq.errors.";
    public static final String TOPIC = PREFIX + "topic";
    public static final String PARTITION = PREFIX + "partition";
    public static final String OFFSET = PREFIX + "offset";
    public static final String GROUP = PREFIX + "group";
    public static final String DELIVERY_COUNT = PREFIX + "delivery.count";
    public static final String MESSAGE = PREFIX + "message";

    /** Only if the decision that made the record dead gave a reason. Kafka lacks this header. */
    public static final String REASON = PREFIX + "reason";

    /** Only if the dead record was a dead letter itself: the earlier topics, separated by commas. */
    public static final String ORIGINS = PREFIX + "origins";

    /** Only if the letter has neither key nor value, and the dead record could be read: its timestamp. Kafka lacks this header. */
    public static final String TIMESTAMP = PREFIX + "timestamp";

    /** Only if the dead record is part of a transaction: {@code true}. Kafka lacks this header. */
    public static final String TRANSACTIONAL = PREFIX + "transactional";

    /** With a queue's name, the group that remembers which of its letters were redriven. It does not expire. */
    public static final String REDRIVE_GROUP_PREFIX = "lograft-redrive-";

    private DeadLetterHeaders() {}
}
