package io.lograft.features.registry.calls;

import static io.lograft.base.sim.Refusals.assertRefused;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.base.ErrorCode;
import io.lograft.base.TopicId;
import io.lograft.broker.partition.ProduceCheck;
import io.lograft.dataplane.api.InvalidRecords;
import io.lograft.proto.batch.BatchBuilder;
import io.lograft.schema.Frame;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Schema 1 is an integer under {@code t-value}, and schema 2 belongs to another topic. */
final class SchemaValidationTest {
    private final TestRegistry registry = new TestRegistry();

    private final SchemaValidation validation = registry.calls.validation();

    @BeforeEach
    void register() {
        registry.register("t-value", TestRegistry.json("{'type':'integer'}"));
        registry.register("other-value", TestRegistry.json("{'type':'string'}"));
    }

    private TopicId topic(String level) {
        return registry.createTopic("t", Map.of("value.schema.validation", level));
    }

    private static byte[] framed(int id, String json) {
        return Frame.write(id, List.of(), json.getBytes(UTF_8));
    }

    /** Returns the indexes of the refused records. */
    private List<Integer> check(TopicId topic, byte[]... values) {
        BatchBuilder batch = new BatchBuilder(128, 1 << 12);
        Stream.of(values).forEach(value -> batch.tryAppend(0, new byte[] {9}, value, List.of()));
        return registry.test
                .await(() -> {
                    CompletableFuture<ProduceCheck.Verdict> verdict = new CompletableFuture<>();
                    validation.check(topic, batch.build(-1, (short) -1, -1), registry.test.loop, verdict::complete);
                    return verdict;
                })
                .refusedRecords()
                .map(InvalidRecords::indexes)
                .orElse(List.of());
    }

    @Test
    void idValidationNeedsASchemaOfTheTopicsSubjectAndPassesNull() {
        assertEquals(
                List.of(1, 2, 4),
                check(topic("id"), framed(1, "true"), framed(2, "1"), framed(99, "1"), null, new byte[] {7}));
    }

    @Test
    void contentValidationChecksEveryRecord() {
        assertEquals(List.of(1), check(topic("content"), framed(1, "1"), framed(1, "true"), framed(1, "2")));
    }

    @Test
    void aDeletedVersionNoLongerPasses() {
        registry.delete("t-value");
        assertEquals(List.of(0), check(topic("id"), framed(1, "1")));
    }

    @Test
    void withoutAControllerAnUnknownSchemaIsRetriable() {
        TopicId topic = topic("id");
        registry.hasController = false;
        assertEquals(List.of(), check(topic, framed(1, "1")));
        assertRefused(ErrorCode.THROTTLED, "no controller confirms", () -> check(topic, framed(99, "1")));
    }

    @Test
    void aBatchThatArrivedBeforeItsTopicIsNotAcceptedUnchecked() {
        ProduceCheck.Verdict early = validation.withoutCheck(new TopicId(7, 1));
        assertEquals(new TopicId(7, 1), topic("id"));
        assertRefused(ErrorCode.THROTTLED, "not known yet", early::refusedRecords);
    }
}
