package io.lograft.server.cluster;

import io.lograft.client.Consumer;
import io.lograft.client.ConsumerConfig;
import io.lograft.client.ConsumerRecord;
import io.lograft.client.LograftClient;
import io.lograft.testkit.ChildProcess;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** A member of a group in a process of its own, which writes down what it reads. */
final class MemberProcess implements AutoCloseable {
    private final Path output;
    private final ChildProcess process;

    MemberProcess(Path output, String bootstrap, String topic) {
        this.output = output;
        try {
            process = new ChildProcess(
                    ChildProcess.java(
                            List.of("-Xmx96m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"),
                            MemberProcess.class,
                            List.of(bootstrap, topic, output.toString())),
                    Path.of(output + ".log"));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** Reads as a member of the group {@code readers} until it is killed. */
    public static void main(String[] arguments) throws IOException {
        ConsumerConfig options = ConsumerConfig.of(
                Map.of(ConsumerConfig.GROUP_ID, "readers", ConsumerConfig.AUTO_OFFSET_RESET, "earliest"));
        try (LograftClient client = LograftClient.connect(arguments[0]);
                Consumer consumer = client.consumer(options);
                PrintStream out = new PrintStream(Files.newOutputStream(Path.of(arguments[2])), false)) {
            consumer.subscribe(List.of(arguments[1]));
            while (true) {
                for (ConsumerRecord record : consumer.poll(Duration.ofSeconds(1))) {
                    out.println(record.partition() + "@" + record.offset());
                }
                out.flush();
            }
        }
    }

    /** Partition and offset of each record that it read, in the order in which it did. */
    List<String> read() {
        try {
            return Files.exists(output) ? Files.readAllLines(output) : List.of();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    void kill() {
        process.close();
    }

    @Override
    public void close() {
        kill();
    }
}
