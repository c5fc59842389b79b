package io.lograft.gateway;

import io.lograft.base.Clock;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.TopicPartition;
import io.lograft.client.core.ProducerCore;
import io.lograft.client.core.RecordCallback;
import io.lograft.client.core.TopicView;
import io.lograft.metadata.op.TopicSettings;
import io.lograft.proto.v1.PublishRecord;
import java.util.List;

/** Gives the records of one request to a producer, each on its own: one that is refused does not hold up the others. */
final class RecordSender {
    private final ProducerCore producer;
    private final TopicView topic;
    private final TopicSettings settings;
    private final Clock clock;
    private final int defaultPartition;

    RecordSender(ProducerCore producer, TopicView topic, Clock clock) {
        this(producer, topic, clock, -1);
    }

    /** @param defaultPartition for records that name none; -1 lets the producer choose */
    RecordSender(ProducerCore producer, TopicView topic, Clock clock, int defaultPartition) {
        this.defaultPartition = defaultPartition;
        this.producer = producer;
        this.topic = topic;
        this.settings = TopicSettings.of(topic.configs());
        this.clock = clock;
    }

    void send(List<PublishRecord> records, Statuses statuses) {
        for (int i = 0; i < records.size(); i++) {
            send(records.get(i), i, statuses);
        }
    }

    private void send(PublishRecord record, int index, Statuses statuses) {
        long nowMs = clock.wallMs();
        OutgoingRecord outgoing = OutgoingRecord.of(record, nowMs);
        LograftException problem = RecordRules.problem(record, outgoing, topic);
        if (problem == null) {
            problem = RecordRules.topicRuleProblem(outgoing, settings, nowMs);
        }
        if (problem != null) {
            statuses.failed(index, problem);
            return;
        }
        int partition = record.hasPartition() ? outgoing.partition() : defaultPartition;
        statuses.chosen(index, partition);
        try {
            boolean taken = producer.accumulator()
                    .tryAppend(
                            topic,
                            partition,
                            outgoing.timestampMs(),
                            outgoing.key(),
                            outgoing.value(),
                            outgoing.headers(),
                            new Outcome(index, statuses));
            if (!taken) {
                statuses.failed(
                        index,
                        new LograftException(
                                ErrorCode.THROTTLED,
                                "the node's producer holds "
                                        + producer.accumulator().usedBytes()
                                        + " bytes that leaders have not acknowledged yet, which is its limit; retry later"));
            }
        } catch (LograftException refused) {
            statuses.failed(index, refused);
        }
    }

    private record Outcome(int index, Statuses statuses) implements RecordCallback {
        @Override
        public void onAcknowledged(TopicPartition partition, long offset) {
            statuses.written(index, partition.partition(), offset);
        }

        @Override
        public void onFailed(LograftException why) {
            statuses.failed(index, why);
        }
    }
}
