package io.lograft.cli.debug;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class BundleTest {
    @TempDir
    private Path directory;

    @Test
    void secretsStayAtHomeLogsAreCutAndWhatIsMissingIsNamed() throws IOException {
        Path options = Files.writeString(
                directory.resolve("node.properties"),
                "node.id=1\nssl.keystore.password=hunter2\n sasl.jaas.config = user x \\\n  password y\nsecret z\nrack=a\n");
        Path log = Files.writeString(directory.resolve("log"), "old\n" + "x".repeat(Bundle.TEXT_BYTES_MAX));
        Path talkative = Files.writeString(directory.resolve("talkative"), "login with password=hunter2 failed\n");
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (Bundle bundle = new Bundle(out)) {
            bundle.addOptions("node.properties", options);
            bundle.addTail("log", log);
            bundle.addTail("talkative", talkative);
            bundle.addTail("absent.log", directory.resolve("absent"));
            bundle.add("metrics.txt", () -> {
                throw new IOException("nobody answers");
            });
        }
        Map<String, String> texts = read(out.toByteArray());
        assertEquals(
                "node.id=1\nssl.keystore.password= (removed)\n sasl.jaas.config = (removed)\nsecret  (removed)\nrack=a\n",
                texts.get("node.properties"));
        assertEquals("x".repeat(Bundle.TEXT_BYTES_MAX), texts.get("log"));
        assertTrue(
                texts.get("missing.txt").contains("metrics.txt: java.io.IOException: nobody answers"), texts::toString);
        assertTrue(texts.get("missing.txt").contains("absent.log"));
        assertEquals("login with password=(removed) failed\n", texts.get("talkative"));
        assertEquals(4, texts.size());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "# sasl.jaas.config=Module required username=\"a\" user_a=\"hunter2\";",
                "ssl.keystore.key=-----BEGIN PRIVATE KEY-----\\n\\\n  hunter2\\n\\\n  -----END PRIVATE KEY-----",
                "-----BEGIN EC PRIVATE KEY-----\nhunter2\n-----END EC PRIVATE KEY-----",
                "login password=\"two \\\" words hunter2\";",
                "sent Authorization: Basic hunter2",
                "db.pwd=hunter2",
                "apiKey: hunter2",
                "url=jdbc:oracle:thin:u/hunter2@db",
                "url=jdbc:sqlserver://db;password={two hunter2};a=b",
                "url=https://alice:hunter2@example.org/",
                "\b\1\22\5alice\32\7hunter2"
            })
    void noFormOfASecretIsIncluded(String text) throws IOException {
        Path file = Files.writeString(directory.resolve("file"), text + "\n");
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (Bundle bundle = new Bundle(out)) {
            bundle.addOptions("options", file);
            bundle.addTail("log", file);
        }
        String all = read(out.toByteArray()).toString();
        assertFalse(all.contains("hunter2"), all);
    }

    private static Map<String, String> read(byte[] bytes) throws IOException {
        Map<String, String> texts = new LinkedHashMap<>();
        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(bytes))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                texts.put(entry.getName(), new String(zip.readAllBytes(), StandardCharsets.UTF_8));
            }
        }
        return texts;
    }
}
