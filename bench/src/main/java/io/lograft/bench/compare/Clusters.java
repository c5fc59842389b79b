package io.lograft.bench.compare;

import io.lograft.bench.BenchCommand;
import io.lograft.testkit.cluster.LocalCluster;
import io.lograft.testkit.kafka.KafkaCluster;
import io.lograft.testkit.kafka.KafkaJava;
import io.lograft.testkit.tls.ClientAccess;
import io.lograft.testkit.tls.ClusterKeys;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The clusters of all competitors, each started when the first of them needs it; ended together. */
final class Clusters implements AutoCloseable {
    private static final int NODES = 3;

    private final Path directory;

    private final @Nullable EqualTls tls;
    private final Map<String, String> adminLogin;
    private final Map<String, String> login;
    private final List<Closeable> open = new ArrayList<>();

    private LograftCluster lograft;
    private LograftCluster baseline;
    private LocalCluster kafka;

    Clusters(Path directory, @Nullable EqualTls tls) {
        this.directory = directory;

        this.tls = tls;
        this.adminLogin = tls == null ? Map.of() : tls.keys().certificateLogin(ClusterKeys.ADMIN);
        this.login = tls == null ? Map.of() : tls.load();
    }

    Contestant contestant(Competitor competitor) throws IOException {
        String name = competitor.toString();
        Contestant contestant = switch (competitor) {
            case LOGRAFT -> new LograftContestant(name, lograft(), "ack", login);
            case LOGRAFT_ASYNC -> new LograftContestant(name, lograft(), "async", login);
            case LOGRAFT_KAFKA_CLIENT -> new KafkaClientOnLograft(name, lograft(), login);
            case LOGRAFT_BASELINE -> new LograftContestant(name, baseline(), "ack", login);
            case LOGRAFT_BASELINE_KAFKA_CLIENT -> new KafkaClientOnLograft(name, baseline(), login);
            case KAFKA -> new KafkaContestant(name, kafka(), Map.of(), adminLogin, login);
            case KAFKA_FSYNC -> new KafkaContestant(name, kafka(), Map.of("flush.messages", "1"), adminLogin, login);
            case KAFKA_SERIAL ->
                new KafkaContestant(name, startKafka(name, KafkaJava.SERIAL), Map.of(), adminLogin, login);
        };
        open.add(contestant);
        return contestant;
    }

    private LograftCluster lograft() throws IOException {
        if (lograft == null) {
            lograft = startLograft("lograft", BenchCommand.distribution());
        }
        return lograft;
    }

    private LograftCluster baseline() throws IOException {
        String other = System.getenv("LOGRAFT_BASELINE");
        if (other == null) {
            throw new IOException(
                    "LOGRAFT_BASELINE is not set; set it to a distribution, such as the output of `torture/release COMMIT`");
        }
        if (baseline == null) {
            baseline = startLograft("baseline", Path.of(other));
        }
        return baseline;
    }

    private LograftCluster startLograft(String name, Path home) throws IOException {
        ClusterKeys keys = tls == null ? null : tls.keys();
        LograftCluster cluster =
                LograftCluster.withHeap(KafkaJava.HEAP_LIMIT, directory.resolve(name), home, keys, Map.of());
        open.add(cluster);
        if (tls != null) {
            tls.admitToLograft(cluster.admin(), cluster.firstNodePort());
        }
        return cluster;
    }

    private LocalCluster kafka() throws IOException {
        if (kafka == null) {
            kafka = startKafka("kafka", KafkaJava.AS_SHIPPED);
        }
        return kafka;
    }

    private LocalCluster startKafka(String name, List<String> jvmOptions) throws IOException {
        KafkaJava java = new KafkaJava(BenchCommand.kafkaLibraries(), jvmOptions);
        Map<String, String> options = new HashMap<>(tls == null ? Map.of() : tls.kafkaOptions());
        // The next round waits for the files of a deleted topic, which Kafka would keep for a minute.
        options.put("log.segment.delete.delay.ms", "1000");
        // As often as Lograft checks. At the default of five minutes, nothing would be deleted during a round.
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
