package io.lograft.testkit.kafka;

import io.lograft.testkit.ChildProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The JVM in which Kafka runs.
 *
 * @param libraries the directory of Kafka's jars, from {@code bench/kafka}
 * @param serverOptions heap and collector of a node
 */
public record KafkaJava(Path libraries, List<String> serverOptions) {
    /** The heap limit that Kafka's start scripts set. */
    public static final String HEAP_LIMIT = "-Xmx1g";

    /** What Kafka's own start scripts set. */
    public static final List<String> AS_SHIPPED = List.of(
            "-Xms1g",
            HEAP_LIMIT,
            "-server",
            "-XX:+UseG1GC",
            "-XX:MaxGCPauseMillis=20",
            "-XX:InitiatingHeapOccupancyPercent=35",
            "-XX:+ExplicitGCInvokesConcurrent",
            "-XX:MaxInlineLevel=15",
            "-Djava.awt.headless=true");

    /** The same heap with the collector that Lograft's nodes use. */
    public static final List<String> SERIAL =
            List.of("-Xms1g", HEAP_LIMIT, "-server", "-XX:+UseSerialGC", "-XX:MaxInlineLevel=15");

    public KafkaJava {
        serverOptions = List.copyOf(serverOptions);
        if (!Files.isDirectory(libraries)) {
            throw new IllegalArgumentException(
                    "no Kafka in " + libraries + "; fetch it: mvn -f bench/kafka/pom.xml dependency:copy-dependencies");
        }
    }

    /** What starts a node, up to and without the name of its configuration. */
    public List<String> serverCommand() {
        return command(serverOptions, List.of("kafka.Kafka"));
    }

    /** What starts one of Kafka's programs. Log4j has no configuration there, and prints what is at least a warning. */
    List<String> command(List<String> options, List<String> mainAndArguments) {
        List<String> command = new ArrayList<>();
        command.add(ChildProcess.JAVA);
        command.addAll(options);
        command.add("-Dorg.apache.logging.log4j.level=WARN");
        command.addAll(List.of("-cp", libraries.toAbsolutePath() + "/*"));
        command.addAll(mainAndArguments);
        return command;
    }
}
