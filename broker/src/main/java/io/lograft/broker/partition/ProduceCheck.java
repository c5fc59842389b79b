package io.lograft.broker.partition;

import io.lograft.base.EventLoop;
import io.lograft.base.TopicId;
import io.lograft.dataplane.api.InvalidRecords;
import io.lograft.dataplane.api.ProduceReply;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Checks the records of produced batches before they reach their partitions. Thread-safe. */
public interface ProduceCheck {
    Verdict ACCEPTED = Optional::empty;

    /** Accepts every batch. */
    ProduceCheck NONE = new ProduceCheck() {
        @Override
        public Verdict withoutCheck(TopicId topic) {
            return ACCEPTED;
        }

        @Override
        public void check(TopicId topic, ByteBuffer batch, EventLoop loop, Consumer<Verdict> then) {
            then.accept(ACCEPTED);
        }
    };

    /** As {@link ProduceReply#refusedRecords}. */
    interface Verdict {
        Optional<InvalidRecords> refusedRecords();
    }

    /** The verdict on any batch for the topic; null if each needs a {@link #check}. */
    @Nullable
    Verdict withoutCheck(TopicId topic);

    /** On the loop, where it also answers, possibly at once. The batch must not change until then. */
    void check(TopicId topic, ByteBuffer batch, EventLoop loop, Consumer<Verdict> then);
}
