package io.lograft.features.tiering;

import static io.lograft.base.sim.Refusals.assertMentions;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.lograft.features.api.option.Option;
import io.lograft.features.api.option.Options;
import io.lograft.metadata.op.TierConfigs;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class TieringDefinitionTest {
    private record Given(Map<String, String> options, Map<String, String> clusterSettings) implements Options {
        @Override
        public <T> T get(Option<T> option) {
            return find(option).orElseThrow();
        }

        @Override
        public <T> Optional<T> find(Option<T> option) {
            return Optional.ofNullable(options.get(option.name())).map(option.type()::parse);
        }
    }

    private static List<String> check(String byDefault, Map<String, String> options) {
        return new TieringDefinition().checkOptions(new Given(options, Map.of(TierConfigs.DEFAULT_ENABLE, byDefault)));
    }

    @Test
    void tieringByDefaultNeedsAStore() {
        assertMentions("set remote.storage.url", check("true", Map.of()));
        assertEquals(List.of(), check("true", Map.of("remote.storage.url", "s3://bucket/prefix")));
        assertEquals(List.of(), check("false", Map.of()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"store:9000", "ftp://store", "http://user:secret@store", "http:///path"})
    void anEndpointIsAnHttpAddressWithoutCredentials(String text) {
        assertThrows(
                IllegalArgumentException.class,
                () -> TierOptions.ENDPOINT.type().parse(text));
    }
}
