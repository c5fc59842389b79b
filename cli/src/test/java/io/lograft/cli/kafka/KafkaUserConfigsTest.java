package io.lograft.cli.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.lograft.proto.v1.QuotaEntity;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class KafkaUserConfigsTest {
    @ParameterizedTest
    @CsvSource({
        "--entity-type users --entity-name a --entity-type clients --entity-name c, a, c",
        "--entity-type users --entity-default --entity-type clients --entity-name c, '', c",
        "--entity-type clients --entity-name c --entity-type users --entity-default, '', c",
        "--entity-type users --entity-default --entity-type clients --entity-default, '', ''",
        "--user a --client-defaults, a, ''"
    })
    void namesAndDefaultsPairWithTypesInOrder(String words, String user, String client) {
        Flags flags = Flags.parse(new KafkaConfigs().flags(), List.of(words.split(" ", -1)));
        assertEquals(
                QuotaEntity.newBuilder().setUser(user).setClientId(client).build(),
                new KafkaUserConfigs(flags).entity());
    }

    @ParameterizedTest
    @ValueSource(strings = {"SCRAM-SHA-256=[password=hunter2", "SCRAM-SHA-256=password=a,hunter2"})
    void aMalformedCredentialIsNotQuoted(String text) {
        assertFalse(assertThrows(IllegalArgumentException.class, () -> ConfigWords.parse(text))
                .getMessage()
                .contains("hunter2"));
    }
}
