package io.lograft.cli.consume;

import io.lograft.base.TopicPartition;
import io.lograft.client.ConsumerInterceptor;
import io.lograft.client.ConsumerRecord;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** Reports to the user that a consumer could not continue at its position. */
@NullMarked
public record GapNotices(Consumer<String> say) implements ConsumerInterceptor {
    @Override
    public List<ConsumerRecord> onPoll(List<ConsumerRecord> records) {
        return records;
    }

    @Override
    public void onPositionLost(TopicPartition partition, long position, long resumesAt) {
        String cause = resumesAt > position
                ? "records deleted before they were read: " + (resumesAt - position)
                : "offset " + position + " is beyond the log, which may have been truncated";
        say.accept(partition + ": " + cause + "; resuming at offset " + resumesAt);
    }
}
