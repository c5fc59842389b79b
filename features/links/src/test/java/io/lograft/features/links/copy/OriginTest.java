package io.lograft.features.links.copy;

import static io.lograft.base.sim.Refusals.assertRefused;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import io.lograft.base.ErrorCode;
import io.lograft.base.TopicId;
import io.lograft.proto.internal.v1.CommonLog;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class OriginTest {
    private final LinkedCluster cluster = new LinkedCluster();
    private final TopicId orders = cluster.mirror("orders", 7);

    private Map<String, String> shown(String topic, List<String> keys) {
        return Origin.settings(cluster.image(), topic, keys);
    }

    @Test
    void onlyAPromotedTopicHasAnOriginAndOnlyByName() {
        assertEquals(Map.of(), shown("orders", Origin.keys(1)));
        assertEquals(Map.of(), shown("absent", Origin.keys(1)));
        assertEquals(Optional.empty(), Origin.parse(Map.of()));
        cluster.promote(orders, 7);
        assertEquals(
                Map.of("link.origin.0", "00000000000000630000000000000001:1:1000:7:source-cluster"),
                shown("orders", Origin.keys(1)));
        assertEquals(Map.of(), shown("orders", List.of("retention.ms")));
    }

    @Test
    void eachKeyHoldsAThousandPartitions() {
        assertEquals(List.of("link.origin.0"), Origin.keys(1_000));
        assertEquals(List.of("link.origin.0", "link.origin.1"), Origin.keys(1_001));
    }

    @Test
    void theEndsOfAllKeysAreJoined() {
        CommonLog expected = CommonLog.newBuilder()
                .setTopicId(ByteString.fromHex("ab"))
                .setGeneration(2)
                .setPromotedAtMs(30)
                .addAllEnds(List.of(4L, 5L, 6L))
                .setClusterId("a:b")
                .build();
        assertEquals(
                Optional.of(expected),
                Origin.parse(Map.of("link.origin.0", "ab:2:30:4,5:a:b", "link.origin.1", "ab:2:30:6:a:b")));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "ab",
                "ab:1:2:3",
                "xy:1:2:3:c",
                "abc:1:2:3:c",
                "ab:one:2:3:c",
                "ab:1::3:c",
                "ab:1:2::c",
                "ab:1:2:3,,4:c"
            })
    void aMalformedOriginIsARefusalAndNoDefect(String value) {
        assertRefused(ErrorCode.LINK_REFUSED, "malformed", () -> Origin.parse(Map.of("link.origin.0", value)));
    }
}
