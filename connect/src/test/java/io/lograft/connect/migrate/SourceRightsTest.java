package io.lograft.connect.migrate;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class SourceRightsTest {
    private static final Pattern ALL = Pattern.compile(".*");
    private static final Pattern NAMED = Pattern.compile("a|b");

    @Test
    void describeOnTheClusterVouchesOnlyForGroups() {
        String why = assertThrows(IOException.class, () -> SourceRights.requireNames("Kafka", ALL, ALL, true))
                .getMessage();

        assertTrue(why.contains("may hide topics") && why.contains("--topics"), why);
        assertDoesNotThrow(() -> SourceRights.requireNames("Kafka", NAMED, ALL, true));
        assertThrows(IOException.class, () -> SourceRights.requireNames("Kafka", NAMED, ALL, false));
    }

    @Test
    void thousandsOfTopicsCanBeNamed() {
        Pattern many = Pattern.compile("orders\\.eu-1|".repeat(5_000) + "last");

        assertDoesNotThrow(() -> SourceRights.requireNames("Kafka", many, NAMED, false));
    }
}
