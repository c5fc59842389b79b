package io.lograft.features.links.kafka;

import static io.lograft.base.sim.Refusals.assertRefused;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import io.lograft.base.Address;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.TopicPartition;
import io.lograft.base.sim.TestLoop;
import io.lograft.features.links.copy.Source;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.DescribeAclsResponseData;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a link makes of the errors in Kafka's responses. */
final class SourceErrorsTest {
    private static final Address FIRST = new Address("first", 9092);
    private static final Address SECOND = new Address("second", 9092);
    private static final Source.Partition ORDERS =
            new Source.Partition(new TopicPartition("orders", 0), ByteString.EMPTY, FIRST, 3);

    /** A broker without a response is unreachable. */
    private record Responses(Map<Address, ApiMessage> byBroker) implements Wire {
        @Override
        public CompletableFuture<ApiMessage> send(
                Address broker, ApiMessage request, int oldestVersion, int newestVersion, boolean waits) {
            return byBroker.containsKey(broker)
                    ? completedFuture(byBroker.get(broker))
                    : failedFuture(new LograftException(ErrorCode.NOT_READY, broker + " is unreachable"));
        }

        @Override
        public void close() {
            byBroker.clear();
        }
    }

    private final TestLoop test = new TestLoop();
    private final Map<Address, ApiMessage> responses = new HashMap<>();
    private final Source source = new KafkaSource(new Responses(responses), List.of(FIRST, SECOND));

    private Source.Fetched fetch(FetchResponseData response) {
        responses.put(FIRST, response);
        return test.await(() -> source.fetch(List.of(new Source.Read(ORDERS, 0, 1)), 1, 0))
                .get(0);
    }

    @ParameterizedTest
    @CsvSource({
        "NONE,NONE",
        "OFFSET_OUT_OF_RANGE,OFFSET_OUT_OF_RANGE",
        "FENCED_LEADER_EPOCH,NOT_READY",
        "TOPIC_AUTHORIZATION_FAILED,NOT_READY"
    })
    void anErrorOfAPartitionFailsOnlyItsRead(Errors theirs, ErrorCode ours) {
        var topic = new FetchResponseData.FetchableTopicResponse()
                .setTopic("orders")
                .setPartitions(List.of(new FetchResponseData.PartitionData().setErrorCode(theirs.code())));
        Source.Fetched fetched = fetch(new FetchResponseData().setResponses(List.of(topic)));
        assertEquals(ours, fetched.error());
        assertEquals(theirs != Errors.NONE, fetched.message().contains(theirs.name()));
    }

    @Test
    void aThrottledFetchSaysNothingAboutThePartition() {
        assertEquals(-1, fetch(new FetchResponseData()).highWatermark());
    }

    @Test
    void anErrorOfTheWholeFetchFailsIt() {
        assertRefused(
                ErrorCode.NOT_READY,
                "UNKNOWN_TOPIC_ID",
                () -> fetch(new FetchResponseData().setErrorCode(Errors.UNKNOWN_TOPIC_ID.code())));
    }

    @Test
    void aRefusedOffsetIsNoOffset() {
        var partition = new ListOffsetsResponseData.ListOffsetsPartitionResponse()
                .setErrorCode(Errors.OFFSET_NOT_AVAILABLE.code());
        responses.put(
                FIRST,
                new ListOffsetsResponseData()
                        .setTopics(List.of(new ListOffsetsResponseData.ListOffsetsTopicResponse()
                                .setName("orders")
                                .setPartitions(List.of(partition)))));
        assertRefused(
                ErrorCode.NOT_READY,
                "OFFSET_NOT_AVAILABLE for the offsets of orders-0",
                () -> test.await(() -> source.offsets(List.of(ORDERS), Source.Bound.START)));
    }

    @Test
    void anAddressOfAnotherClusterCountsAsUnreachable() {
        source.expect("ours");
        responses.put(FIRST, new MetadataResponseData().setClusterId("theirs"));
        assertRefused(
                ErrorCode.LINK_REFUSED,
                "belongs to cluster 'theirs'",
                () -> test.await(() -> source.describeAt(FIRST, List.of())));
        responses.put(SECOND, new MetadataResponseData().setClusterId("ours"));
        assertEquals("ours", test.await(() -> source.describe(null)).id());
        responses.put(SECOND, new DescribeAclsResponseData());
        assertEquals(List.of(), test.await(source::acls), "later requests go to the broker that responded");
    }

    @Test
    void aSourceWithoutAnAuthorizerHasNoAclsButOneThatRefusesMayHaveSome() {
        responses.put(FIRST, new DescribeAclsResponseData().setErrorCode(Errors.SECURITY_DISABLED.code()));
        assertEquals(List.of(), test.await(source::acls));
        responses.put(FIRST, new DescribeAclsResponseData().setErrorCode(Errors.CLUSTER_AUTHORIZATION_FAILED.code()));
        assertRefused(ErrorCode.NOT_READY, "CLUSTER_AUTHORIZATION_FAILED", () -> test.await(source::acls));
    }

    private Map<String, Source.Settings> settings(Errors error) {
        responses.put(
                FIRST,
                new DescribeConfigsResponseData()
                        .setResults(List.of(new DescribeConfigsResponseData.DescribeConfigsResult()
                                .setResourceName("orders")
                                .setErrorCode(error.code()))));
        return test.await(() -> source.settings(List.of("orders"), List.of()));
    }

    @Test
    void refusedSettingsAreLeftOutAndNotTakenForDefaults() {
        assertEquals(Set.of("orders"), settings(Errors.NONE).keySet());
        assertEquals(Map.of(), settings(Errors.TOPIC_AUTHORIZATION_FAILED));
        assertEquals(Map.of(), settings(Errors.UNKNOWN_TOPIC_OR_PARTITION));
        assertRefused(ErrorCode.NOT_READY, "settings of topic 'orders'", () -> settings(Errors.REQUEST_TIMED_OUT));
    }

    @Test
    void quotasThatCannotBeListedAreUnknown() {
        assertEquals(-1, test.await(source::accounts).quotas());
    }
}
