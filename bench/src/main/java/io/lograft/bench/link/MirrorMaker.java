package io.lograft.bench.link;

import io.lograft.testkit.ChildProcess;
import io.lograft.testkit.FreePorts;
import io.lograft.testkit.cluster.NodeCommand;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;

/** Kafka's MirrorSourceConnector on a Connect worker with a 1 GB heap, at least once, with its defaults otherwise. */
final class MirrorMaker implements AutoCloseable {
    private final HttpClient http = HttpClient.newHttpClient();
    private final String url;
    private final ChildProcess process;

    MirrorMaker(Path log, Path distribution, String target) throws IOException {
        int port = FreePorts.one();
        url = "http://127.0.0.1:" + port + "/connectors";
        List<String> arguments = List.of(
                "connect",
                "worker",
                "--bootstrap-server=" + target,
                "--port=" + port,
                "--set=exactly.once.source.support=disabled");
        process = new ChildProcess(
                NodeCommand.ofDistribution(distribution).withHeap("-Xmx1g").other(arguments), log);
    }

    ProcessHandle process() {
        return process.handle();
    }

    /** Copies the topic to {@code ALIAS.TOPIC}. False if the worker is not ready. */
    boolean start(String alias, String topic, String source, String target) throws InterruptedException {
        String config = """
{"connector.class": "org.apache.kafka.connect.mirror.MirrorSourceConnector", "tasks.max": "2", "topics": "%s", "replication.factor": "3",
"source.cluster.alias": "%s", "target.cluster.alias": "copy", "source.cluster.bootstrap.servers": "%s", "target.cluster.bootstrap.servers": "%s",
"key.converter": "org.apache.kafka.connect.converters.ByteArrayConverter", "value.converter": "org.apache.kafka.connect.converters.ByteArrayConverter"}""".formatted(topic, alias, source, target);
        return send(HttpRequest.newBuilder(URI.create(url + "/" + alias + "/config"))
                .PUT(HttpRequest.BodyPublishers.ofString(config)));
    }

    boolean stop(String alias) throws InterruptedException {
        return send(HttpRequest.newBuilder(URI.create(url + "/" + alias)).DELETE());
    }

    private boolean send(HttpRequest.Builder request) throws InterruptedException {
        try {
            return http.send(
                                    request.header("Content-Type", "application/json")
                                            .build(),
                                    HttpResponse.BodyHandlers.discarding())
                            .statusCode()
                    < 300;
        } catch (IOException notListening) {
            return false;
        }
    }

    @Override
    public void close() {
        process.close();
    }
}
