package io.lograft.bench.compare;

import io.lograft.bench.BenchCommand;
import io.lograft.testkit.cluster.LocalCluster;
import io.lograft.testkit.kafka.KafkaCluster;
import io.lograft.testkit.kafka.KafkaJava;
import io.lograft.testkit.tls.ClientAccess;
import io.lograft.testkit.tls.ClusterKeys;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Starts a cluster for each competitor, and stops them all together. */
final class Clusters implements AutoCloseable {
    private static final int NODES = 3;

    private final Path directory;

    private final @Nullable EqualTls tls;
    private final Map<String, String> adminLogin;
    private final Map<String, String> login;
    private final List<Closeable> open = new ArrayList<>();

    Clusters(Path directory, @Nullable EqualTls tls) {
        this.directory = directory;

        this.tls = tls;
        this.adminLogin = tls == null ? Map.of() : tls.keys().certificateLogin(ClusterKeys.ADMIN);
        this.login = tls == null ? Map.of() : tls.load();
    }

    /** Starts a new cluster. The name begins with the competitor's, and is not used for another one. */
    Contestant start(Competitor competitor, String name) throws IOException {
        Contestant contestant = switch (competitor) {
            case LOGRAFT, LOGRAFT_BASELINE -> new LograftContestant(name, startLograft(name, competitor), "ack", login);
            case LOGRAFT_ASYNC -> new LograftContestant(name, startLograft(name, competitor), "async", login);
            case LOGRAFT_KAFKA_CLIENT, LOGRAFT_BASELINE_KAFKA_CLIENT ->
                new KafkaClientOnLograft(name, startLograft(name, competitor), login);
            case LOGRAFT_STUB, LOGRAFT_BASELINE_STUB -> new StubOnLograft(name, startLograft(name, competitor), login);
            case KAFKA ->
                new KafkaContestant(name, startKafka(name, KafkaJava.AS_SHIPPED), Map.of(), adminLogin, login);
            case KAFKA_FSYNC ->
                new KafkaContestant(
                        name, startKafka(name, KafkaJava.AS_SHIPPED), Map.of("flush.messages", "1"), adminLogin, login);
            case KAFKA_SERIAL ->
                new KafkaContestant(name, startKafka(name, KafkaJava.SERIAL), Map.of(), adminLogin, login);
        };
        open.add(contestant);
        return contestant;
    }

    /** The name of the distribution or of the broker's jar, which includes the version. */
    static String software(Competitor competitor) throws IOException {
        if (!competitor.isKafka()) {
            return distribution(competitor).toFile().getName();
        }
        try (Stream<Path> jars = Files.list(BenchCommand.kafkaLibraries())) {
            return jars.map(jar -> jar.toFile().getName())
                    .filter(name -> name.startsWith("kafka_"))
                    .collect(Collectors.joining(", "));
        }
    }

    private static Path distribution(Competitor competitor) throws IOException {
        if (!competitor.isBaseline()) {
            return BenchCommand.distribution();
        }
        String other = System.getenv("LOGRAFT_BASELINE");
        if (other == null) {
            throw new IOException(
                    "LOGRAFT_BASELINE is not set; set it to a distribution, such as the output of `torture/release COMMIT`");
        }
        return Path.of(other);
    }

    private LograftCluster startLograft(String name, Competitor competitor) throws IOException {
        ClusterKeys keys = tls == null ? null : tls.keys();
        LograftCluster cluster = LograftCluster.withHeap(
                KafkaJava.HEAP_LIMIT, directory.resolve(name), distribution(competitor), keys, Map.of());
        open.add(cluster);
        if (tls != null) {
            tls.admitToLograft(cluster.admin(), cluster.firstNodePort());
        }
        return cluster;
    }

    private LocalCluster startKafka(String name, List<String> jvmOptions) throws IOException {
        KafkaJava java = new KafkaJava(BenchCommand.kafkaLibraries(), jvmOptions);
        Map<String, String> options = new HashMap<>(tls == null ? Map.of() : tls.kafkaOptions());
        // The next slice waits for the files of a deleted topic, which Kafka would keep for a minute.
        options.put("log.segment.delete.delay.ms", "1000");
        // As often as Lograft checks. At the default of five minutes, nothing would be deleted during a slice.
        options.put("log.retention.check.interval.ms", "15000");
        options.put("log.initial.task.delay.ms", "1000");
        LocalCluster cluster = KafkaCluster.start(directory.resolve(name), NODES, java, options, adminLogin);
        open.add(cluster);
        if (tls != null) {
            tls.admitToKafka(new ClientAccess(cluster.bootstrapServers(), adminLogin));
        }
        return cluster;
    }

    @Override
    public void close() throws IOException {
        for (int i = open.size() - 1; i >= 0; i--) {
            open.get(i).close();
        }
    }
}
