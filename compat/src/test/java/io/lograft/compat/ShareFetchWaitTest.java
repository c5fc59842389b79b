package io.lograft.compat;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.client.NewTopic;
import io.lograft.client.ProducerRecord;
import io.lograft.junit.LograftCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestPartition;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchRequestData.AcknowledgementBatch;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.junit.jupiter.api.Test;

/** Every fetch here may wait for longer than the socket's timeout. */
class ShareFetchWaitTest {
    private static final String JOBS = "jobs";

    @Test
    void aFetchDoesNotBlockTheAcknowledgementOfTheLastRecords() throws IOException {
        try (LograftCluster cluster = LograftCluster.start();
                var producer = cluster.client().producer();
                WireClient worker = new WireClient(cluster.bootstrapServers())) {
            cluster.admin().createTopic(new NewTopic(JOBS, 1, 1)).join();
            ProducerRecord job = new ProducerRecord(JOBS, new byte[1], new byte[1]);
            producer.send(job).join();
            Uuid topic = worker.call(new MetadataRequestData().setTopics(null), 12, MetadataResponseData.class)
                    .topics()
                    .find(JOBS)
                    .topicId();
            var create = new AlterShareGroupOffsetsRequestData().setGroupId(JOBS);
            create.topics()
                    .add(new AlterShareGroupOffsetsRequestTopic()
                            .setTopicName(JOBS)
                            .setPartitions(List.of(new AlterShareGroupOffsetsRequestPartition())));
            await().atMost(Duration.ofMinutes(1)).until(() -> {
                worker.call(new FindCoordinatorRequestData().setKey(JOBS), 3, FindCoordinatorResponseData.class);
                return worker.call(create, 0, AlterShareGroupOffsetsResponseData.class)
                                .errorCode()
                        == 0;
            });
            worker.send(fetch(topic, 0), 1);
            assertEquals(List.of(0L), receive(worker));

            worker.send(fetch(topic, 1), 1);
            assertEquals(List.of(), receive(worker));

            worker.send(fetch(topic, 2, new AcknowledgementBatch().setAcknowledgeTypes(List.of((byte) 1))), 1);
            producer.send(job).join();
            assertEquals(List.of(1L), receive(worker));
        }
    }

    private static ShareFetchRequestData fetch(Uuid topic, int epoch, AcknowledgementBatch... acknowledged) {
        var wanted = new ShareFetchRequestData.FetchTopic().setTopicId(topic);
        wanted.partitions()
                .add(new ShareFetchRequestData.FetchPartition().setAcknowledgementBatches(List.of(acknowledged)));
        var request = new ShareFetchRequestData()
                .setGroupId(JOBS)
                .setMemberId(new Uuid(1, 1).toString())
                .setShareSessionEpoch(epoch)
                .setMaxWaitMs(600_000)
                .setMinBytes(1)
                .setMaxRecords(1)
                .setBatchSize(1);
        request.topics().add(wanted);
        return request;
    }

    private static List<Long> receive(WireClient worker) throws IOException {
        var response = worker.receive(ShareFetchResponseData.class);
        assertEquals(0, response.errorCode());
        return response.responses().stream()
                .flatMap(topic -> topic.partitions().stream())
                .flatMap(partition -> partition.acquiredRecords().stream())
                .map(ShareFetchResponseData.AcquiredRecords::firstOffset)
                .toList();
    }
}
