package io.lograft.bench.tier;

import io.lograft.testkit.ChildProcess;
import io.lograft.testkit.Commands;
import io.lograft.testkit.FreePorts;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Pattern;

/** SeaweedFS on loopback, with one bucket that anybody may read. */
final class LocalStore implements AutoCloseable {

    private static final String BUCKET = "bench";
    private static final Pattern DATA_KEY = Pattern.compile("<Key>([^<]*/data/[^<]*)</Key>");

    private static final String IDENTITIES = """
            {"identities": [
              {"name": "bench", "credentials": [{"accessKey": "bench", "secretKey": "bench-only"}], "actions": ["Admin"]},
              {"name": "anonymous", "actions": ["Read", "List"]}]}
            """;

    private final Path program;
    private final int firstPort = FreePorts.base(1);
    private final String endpoint = "http://127.0.0.1:" + firstPort;
    private final ChildProcess process;

    LocalStore(Path program, Path directory) throws IOException {
        this.program = program;
        List<String> command = new ArrayList<>(List.of(
                program.toString(),
                "server",
                "-dir=" + Files.createDirectories(directory),
                "-ip=127.0.0.1",
                "-ip.bind=127.0.0.1",
                "-s3",
                "-s3.config=" + Files.writeString(directory.resolve("s3.json"), IDENTITIES),
                "-s3.port.iceberg=0",
                "-master.telemetry=false",
                "-master.volumeSizeLimitMB=1024",
                "-volume.max=64"));
        int port = firstPort;
        for (String service : List.of("s3", "master", "volume", "filer")) {
            command.add("-" + service + ".port=" + port++);
            command.add("-" + service + ".port.grpc=" + port++);
        }
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().keySet().removeIf(name -> name.startsWith("AWS_"));
        process = new ChildProcess(builder, directory.resolve("log"));
    }

    /** False while the store is starting. */
    boolean createBucket() throws IOException {
        if (!process.isAlive()) {
            throw new IOException(program + " has ended with status " + process.exitCode());
        }
        try {
            open("").getResponseCode();
        } catch (IOException starting) {
            return false;
        }
        try {
            Commands.run(
                    new ProcessBuilder(
                            program.toString(),
                            "shell",
                            "-master=127.0.0.1:" + (firstPort + 2) + "." + (firstPort + 3)),
                    "s3.bucket.create -name " + BUCKET + "\n");
            return true;
        } catch (IOException starting) {
            return false;
        }
    }

    ProcessHandle process() {
        return process.handle();
    }

    Map<String, String> nodeOptions() {
        return Map.of(
                "remote.storage.url",
                "s3://" + BUCKET + "/cluster",
                "remote.storage.endpoint",
                endpoint,
                "remote.storage.region",
                "us-east-1");
    }

    private HttpURLConnection open(String path) throws IOException {
        return (HttpURLConnection)
                URI.create(endpoint + "/" + BUCKET + path).toURL().openConnection();
    }

    /** Downloads up to 1,000 data objects of a topic, and returns their bytes. */
    long download(String topicFolder, int threads) throws Exception {
        List<Callable<Long>> downloads;
        try (InputStream list =
                open("?list-type=2&prefix=cluster/topics/" + topicFolder).getInputStream()) {
            downloads = DATA_KEY.matcher(new String(list.readAllBytes(), StandardCharsets.UTF_8))
                    .results()
                    .map(key -> key.group(1))
                    .<Callable<Long>>map(key -> () -> {
                        try (InputStream body = open("/" + key).getInputStream()) {
                            return body.transferTo(OutputStream.nullOutputStream());
                        }
                    })
                    .toList();
        }
        ExecutorService pool = Executors.newFixedThreadPool(threads);
        try {
            long bytes = 0;
            for (Future<Long> download : pool.invokeAll(downloads)) {
                bytes += download.get();
            }
            return bytes;
        } finally {
            pool.shutdownNow();
        }
    }

    @Override
    public void close() {
        process.close();
    }
}
