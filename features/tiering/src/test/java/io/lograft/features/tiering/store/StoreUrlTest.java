package io.lograft.features.tiering.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StoreUrlTest {
    @Test
    void spellingsOfOnePlaceAreEqual() {
        assertEquals(new StoreUrl("backups", "a/b/"), StoreUrl.parse("s3://backups/a/b"));
        assertEquals(new StoreUrl("backups", "a/b/"), StoreUrl.parse(" S3://backups/a/b/ "));
        assertEquals(new StoreUrl("backups", ""), StoreUrl.parse("s3://backups/"));
        assertEquals(new StoreUrl("", "/mnt/my store"), StoreUrl.parse("file:///mnt/my store/"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "/mnt/store",
                "file://host/store",
                "s3://",
                "s3://key:secret@backups",
                "s3://backups/../a",
                "s3://backups/a?b"
            })
    void anythingElseIsRefused(String url) {
        assertThrows(IllegalArgumentException.class, () -> StoreUrl.parse(url));
    }
}
