package io.lograft.bench.compare;

import io.lograft.base.Clock;
import io.lograft.bench.kafka.KafkaCluster;
import io.lograft.bench.kafka.KafkaJava;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The clusters of all competitors, each started when the first of them needs it; ended together. */
final class Clusters implements AutoCloseable {
    private static final int NODES = 3;

    private final Path directory;
    private final Path distribution;
    private final Path kafkaLibraries;
    private final Clock clock;
    private final List<Closeable> open = new ArrayList<>();
    private LograftCluster lograft;
    private KafkaCluster kafka;

    Clusters(Path directory, Path distribution, Path kafkaLibraries, Clock clock) {
        this.directory = directory;
        this.distribution = distribution;
        this.kafkaLibraries = kafkaLibraries;
        this.clock = clock;
    }

    Contestant contestant(Competitor competitor) throws IOException {
        String name = competitor.toString();
        Contestant contestant = switch (competitor) {
            case LOGRAFT -> new LograftContestant(name, lograft(), "ack");
            case LOGRAFT_ASYNC -> new LograftContestant(name, lograft(), "async");
            case LOGRAFT_KAFKA_CLIENT -> new KafkaClientOnLograft(name, lograft());
            case LOGRAFT_BASELINE -> new LograftContestant(name, baseline(), "ack");
            case LOGRAFT_BASELINE_KAFKA_CLIENT -> new KafkaClientOnLograft(name, baseline());
            case KAFKA -> new KafkaContestant(name, kafka(), Map.of());
            case KAFKA_FSYNC -> new KafkaContestant(name, kafka(), Map.of("flush.messages", "1"));
            case KAFKA_SERIAL -> new KafkaContestant(name, startKafka(name, KafkaJava.SERIAL), Map.of());
        };
        open.add(contestant);
        return contestant;
    }

    private LograftCluster lograft() throws IOException {
        if (lograft == null) {
            lograft = new LograftCluster(directory.resolve("lograft"), distribution, clock);
            open.add(lograft);
        }
        return lograft;
    }

    private LograftCluster baseline() throws IOException {
        String other = System.getenv("LOGRAFT_BASELINE");
        if (other == null) {
            throw new IOException(
                    "LOGRAFT_BASELINE is not set; set it to a distribution, such as the output of `torture/release COMMIT`");
        }
        LograftCluster cluster = new LograftCluster(directory.resolve("baseline"), Path.of(other), clock);
        open.add(cluster);
        return cluster;
    }

    private KafkaCluster kafka() throws IOException {
        if (kafka == null) {
            kafka = startKafka("kafka", KafkaJava.AS_SHIPPED);
        }
        return kafka;
    }

    private KafkaCluster startKafka(String name, List<String> jvmOptions) throws IOException {
        KafkaJava java = new KafkaJava(kafkaLibraries, jvmOptions);
        KafkaCluster cluster = new KafkaCluster(directory.resolve(name), NODES, java, Map.of());
        open.add(cluster);
        cluster.start();
        return cluster;
    }

    @Override
    public void close() throws IOException {
        for (int i = open.size() - 1; i >= 0; i--) {
            open.get(i).close();
        }
    }
}
