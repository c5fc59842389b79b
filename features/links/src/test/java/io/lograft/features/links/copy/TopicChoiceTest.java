package io.lograft.features.links.copy;

import static io.lograft.base.sim.Refusals.assertMentions;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TopicChoiceTest {
    private static TopicChoice choice(String pattern, int level) {
        return new TopicChoice(pattern, Definition.topics(pattern), level);
    }

    @ParameterizedTest
    @CsvSource({
        "'',10,orders,true",
        "orders,10,orders-eu,false",
        "orders.*,10,orders-eu,true",
        "'',10,_schemas,true",
        "'',10,__canary,false",
        ".*,10,__canary,false",
        "__can.*,10,__canary,true",
        "__can.*,9,__canary,false",
        "__.*,10,__consumer_offsets,false",
        "__transaction_state,10,__transaction_state,false"
    })
    void copiesWhatThePatternMatchesButNoInternalTopic(String pattern, int level, String topic, boolean copied) {
        assertEquals(copied, choice(pattern, level).copies(topic));
    }

    @Test
    void aTopicThatIsLeftOutIsExplained() {
        assertMentions("pattern that contains __", choice("", 10).omissions(List.of("__canary")));
        assertMentions("lograft feature upgrade", choice("__.*", 9).omissions(List.of("__canary")));
        assertEquals(List.of(), choice("orders", 10).omissions(List.of("orders", "__canary")));
    }

    @Test
    void anInternalTopicIsMentionedOnlyIfThePatternNamesIt() {
        List<String> internal = List.of("__consumer_offsets");
        assertEquals(List.of(), choice("", 10).omissions(internal));
        assertMentions("it is internal", choice("__consumer_offsets", 10).omissions(internal));
    }
}
