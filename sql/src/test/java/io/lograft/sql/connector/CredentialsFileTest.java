package io.lograft.sql.connector;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CredentialsFileTest {
    @Test
    void aJobsPropertiesHoldNoSecretButItsClientsGetIt(@TempDir Path directory) throws IOException {
        String login = "Module required password=\"s3cret\\\\é\";";

        Map<String, String> job = CredentialsFile.write(
                directory.resolve("client.properties"), Map.of("bootstrap.servers", "a:1", "sasl.jaas.config", login));

        assertFalse(job.toString().contains("s3cret"), job.toString());
        assertEquals(
                login,
                new AdminClientConfig(job).getPassword("sasl.jaas.config").value());
    }
}
