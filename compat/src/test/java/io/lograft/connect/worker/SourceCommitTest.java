package io.lograft.connect.worker;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.compat.service.Topics;
import io.lograft.junit.LograftCluster;
import io.lograft.junit.LograftTest;
import io.lograft.service.connect.ConnectClient;
import java.lang.reflect.Field;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.connect.runtime.Connect;
import org.apache.kafka.connect.storage.StringConverter;
import org.apache.kafka.connect.util.ConnectorTaskId;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A worker in this process, so that the test can pause its producer's network thread. */
@Tag("integration")
@LograftTest
final class SourceCommitTest {
    private static final String NAME = "lines";

    /** Replaces the producer's set of unacknowledged batches. Pauses a thread that has found it empty, as a scheduler can. */
    private static final class PausingBatches extends HashSet<Object> {
        private static final long serialVersionUID = 1L;

        volatile boolean paused;
        private boolean resumed;

        @Override
        public synchronized boolean isEmpty() {
            boolean empty = super.isEmpty();
            while (empty && !resumed) {
                paused = true;
                try {
                    wait();
                } catch (InterruptedException interrupted) {
                    throw new IllegalStateException(interrupted);
                }
            }
            return empty;
        }

        synchronized void resume() {
            resumed = true;
            notifyAll();
        }
    }

    @Test
    void aCommitDoesNotOvertakeItsRecords(LograftCluster cluster, @TempDir Path directory) throws Exception {
        cluster.createTopic(NAME, 1);
        Path file = Files.writeString(directory.resolve(NAME), "one\n");
        PausingBatches batches = new PausingBatches();
        Connect<?> connect = Worker.start(
                Map.of("bootstrap.servers", cluster.bootstrapServers(), "listeners", "http://127.0.0.1:0"));
        try {
            ConnectClient client = new ConnectClient(connect.rest().serverUrl().toString());
            eventually().ignoreExceptions().until(() -> client.names().isEmpty());
            client.put(
                    NAME,
                    Map.of(
                            "connector.class",
                            "FileStreamSource",
                            "file",
                            file.toString(),
                            "topic",
                            NAME,
                            "value.converter",
                            StringConverter.class.getName()));
            awaitValues(cluster, List.of("one"));
            eventually().until(() -> !isCommitting());

            Producer<?, ?> producer = kafkaProducer(connect);
            Object incomplete = read(read(producer, "accumulator"), "incomplete");
            field(incomplete, "incomplete").set(incomplete, batches);
            eventually().until(() -> {
                producer.flush(); // Wakes the network thread.
                return batches.paused;
            });
            Files.writeString(file, "two\n", APPEND);
            eventually().until(SourceCommitTest::isCommitting);
            batches.resume();

            awaitValues(cluster, List.of("one", "two"));
            assertEquals("RUNNING", client.status(NAME).tasks().get(0).state());
        } finally {
            batches.resume();
            connect.stop();
        }
    }

    private static Producer<?, ?> kafkaProducer(Connect<?> connect) throws IllegalAccessException {
        Map<?, ?> tasks = (Map<?, ?>) read(read(connect.herder(), "worker"), "tasks");
        Object producer = read(tasks.get(new ConnectorTaskId(NAME, 0)), "producer");
        return (Producer<?, ?>)
                (producer instanceof Proxy ? read(Proxy.getInvocationHandler(producer), "producer") : producer);
    }

    private static Object read(Object owner, String name) throws IllegalAccessException {
        return field(owner, name).get(owner);
    }

    private static Field field(Object owner, String name) {
        Field field = Stream.<Class<?>>iterate(owner.getClass(), type -> type != null, Class::getSuperclass)
                .flatMap(type -> Stream.of(type.getDeclaredFields()))
                .filter(declared -> declared.getName().equals(name))
                .findFirst()
                .orElseThrow();
        field.setAccessible(true);
        return field;
    }

    /** Whether the task waits inside a commit. */
    private static boolean isCommitting() {
        return Thread.getAllStackTraces().values().stream()
                .map(stack ->
                        Stream.of(stack).map(StackTraceElement::getMethodName).toList())
                .anyMatch(methods -> methods.contains("commitTransaction") && methods.contains("await"));
    }

    private static void awaitValues(LograftCluster cluster, List<String> expected) {
        eventually().untilAsserted(() -> assertEquals(expected, Topics.values(cluster.bootstrapServers(), NAME)));
    }

    private static ConditionFactory eventually() {
        return Awaitility.await().atMost(Duration.ofMinutes(1));
    }
}
