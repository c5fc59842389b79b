package io.lograft.broker.metadata;

import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.broker.request.Messages;
import io.lograft.proto.internal.v1.ControlRequest;
import io.lograft.proto.internal.v1.CreateInternalTopicRequest;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * Has the controller create an internal topic on first use. Thread-safe.
 *
 * @param expectedBrokers the IDs of brokers that belong to the cluster, even if they have never registered
 */
@NullMarked
public record InternalTopicCreation(ControllerChanges changes, Supplier<List<Integer>> expectedBrokers) {
    private static final long TIMEOUT_MS = 5_000;

    /** Calls back on the loop, once this node's metadata has the topic or has been waited for in vain. */
    public void create(String topic, EventLoop loop, Runnable onCreated, BiConsumer<ErrorCode, String> onFailed) {
        ControlRequest.Builder request = ControlRequest.newBuilder()
                .setCreateInternalTopic(CreateInternalTopicRequest.newBuilder()
                        .setName(topic)
                        .addAllExpectedBrokers(expectedBrokers.get()));
        changes.ask(request, TIMEOUT_MS, loop, created -> {
            if (created.hasError()) {
                onFailed.accept(
                        Messages.code(created.getError()), created.getError().getMessage());
            } else {
                onCreated.run();
            }
        });
    }
}
