package io.lograft.gateway;

import io.lograft.base.EventLoop;
import io.lograft.base.TopicId;
import io.lograft.broker.partition.ProduceCheck;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** This node's {@link ProduceCheck#check}, which tells what a leader would say about a batch. */
@NullMarked
public interface SchemaCheck {
    void check(TopicId topic, ByteBuffer batch, EventLoop loop, Consumer<ProduceCheck.Verdict> then);
}
