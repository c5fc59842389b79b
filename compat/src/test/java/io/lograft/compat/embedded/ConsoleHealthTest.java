package io.lograft.compat.embedded;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.client.Producer;
import io.lograft.client.ProducerConfig;
import io.lograft.client.ProducerRecord;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class ConsoleHealthTest extends TransactionFixture {
    private static final int OPEN = 3;
    private static final Pattern KIND = Pattern.compile("\"kind\":\"(transaction[a-z-]+)\"");

    @Test
    void everyNodeFindsTheCoordinatorsOfOpenTransactions() {
        cluster.createTopic("open", OPEN);
        List<Producer> producers = new ArrayList<>();
        try {
            for (int i = 0; i < OPEN; i++) {
                Producer producer = cluster.client()
                        .producer(ProducerConfig.defaults()
                                .with(ProducerConfig.TRANSACTIONAL_ID, "open-" + i)
                                .with(ProducerConfig.TRANSACTION_TIMEOUT_MS, 600_000));
                producers.add(producer);
                producer.initTransactions();
                producer.beginTransaction();
                producer.send(new ProducerRecord("open", new byte[1]).withPartition(i))
                        .join();
            }
            HttpClient http = HttpClient.newHttpClient();
            for (int node = 1; node <= 3; node++) {
                HttpRequest overview = HttpRequest.newBuilder(
                                URI.create("http://" + cluster.httpAddress(node) + "/api/v1/overview"))
                        .build();
                await().atMost(LIMIT)
                        .untilAsserted(() -> assertEquals(
                                Collections.nCopies(OPEN, "transaction-open"),
                                KIND.matcher(http.send(overview, BodyHandlers.ofString())
                                                .body())
                                        .results()
                                        .map(found -> found.group(1))
                                        .toList()));
            }
        } finally {
            producers.forEach(Producer::close);
        }
    }
}
