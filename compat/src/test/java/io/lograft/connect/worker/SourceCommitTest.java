package io.lograft.connect.worker;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.compat.service.Topics;
import io.lograft.junit.LograftCluster;
import io.lograft.junit.LograftTest;
import io.lograft.service.connect.ConnectClient;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.management.ObjectName;
import org.apache.commons.lang3.reflect.FieldUtils;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.file.FileStreamSourceConnector;
import org.apache.kafka.connect.file.FileStreamSourceTask;
import org.apache.kafka.connect.runtime.Connect;
import org.apache.kafka.connect.runtime.Herder;
import org.apache.kafka.connect.runtime.rest.entities.ConnectorInfo;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.storage.StringConverter;
import org.apache.kafka.connect.util.ConnectorTaskId;
import org.apache.kafka.connect.util.FutureCallback;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;

/** A worker in this process, so that the test can pause its producer's network thread. */
@Tag("integration")
@LograftTest
@Tag("long")
final class SourceCommitTest {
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

    /** Emits records with a null offset, which deletes the offset of their source partition. */
    public static final class NullOffsets extends FileStreamSourceConnector {
        @Override
        public Class<? extends Task> taskClass() {
            return NullOffsetsTask.class;
        }
    }

    public static final class NullOffsetsTask extends FileStreamSourceTask {
        @Override
        public List<SourceRecord> poll() throws InterruptedException {
            List<SourceRecord> records = super.poll();
            return records == null
                    ? null
                    : records.stream()
                            .map(line -> new SourceRecord(
                                    line.sourcePartition(), null, line.topic(), line.valueSchema(), line.value()))
                            .toList();
        }
    }

    private final PausingBatches batches = new PausingBatches();
    private final ClassLoader loader = Thread.currentThread().getContextClassLoader();
    private LograftCluster cluster;
    private Connect<?> connect;
    private ConnectClient client;
    private String name;
    private Path file;

    @BeforeEach
    void start(LograftCluster started, TestInfo test, @TempDir Path directory) throws Exception {
        cluster = started;
        name = test.getTestMethod().orElseThrow().getName();
        cluster.createTopic(name, 1);
        file = Files.writeString(directory.resolve(name), "one\n");
        connect = Worker.start(Map.of(
                "bootstrap.servers",
                cluster.bootstrapServers(),
                "group.id",
                name,
                "plugin.discovery",
                "only_scan",
                "listeners",
                "http://127.0.0.1:0"));
        client = new ConnectClient(connect.rest().serverUrl().toString());
        eventually().ignoreExceptions().until(() -> client.names().isEmpty());
    }

    @AfterEach
    void stop() {
        batches.resume();
        connect.stop();
        Thread.currentThread().setContextClassLoader(loader);
    }

    @Test
    void aCommitDoesNotOvertakeItsRecords() throws Exception {
        client.put(name, config(FileStreamSourceConnector.class));
        awaitValues(List.of("one"));
        Map<?, ?> tasks = (Map<?, ?>) read(read(connect.herder(), "worker"), "tasks");
        pause(read(tasks.get(new ConnectorTaskId(name, 0)), "producer"));

        Files.writeString(file, "two\n", APPEND);
        eventually().until(SourceCommitTest::isCommitting);
        batches.resume();

        awaitValues(List.of("one", "two"));
        assertEquals("RUNNING", client.status(name).tasks().get(0).state());
        assertEquals(
                1.0,
                ManagementFactory.getPlatformMBeanServer()
                        .getAttribute(new ObjectName("kafka.connect:type=connect-worker-metrics"), "task-count"));
    }

    @Test
    void aCommitDoesNotOvertakeAConfiguration() throws Exception {
        Map<String, String> config = config(FileStreamSourceConnector.class);
        client.put(name, config);
        awaitValues(List.of("one"));
        pause(read(target(read(connect.herder(), "configBackingStore")), "fencableProducer"));

        config.put("batch.size", "1");
        FutureCallback<Herder.Created<ConnectorInfo>> changed = new FutureCallback<>();
        connect.herder().putConnectorConfig(name, config, true, changed);
        eventually().until(SourceCommitTest::isCommitting);
        batches.resume();

        assertEquals(config, changed.get(1, TimeUnit.MINUTES).result().config());
    }

    @Test
    void aCommitIncludesNullOffsetsForTheConnectorsOwnTopic() throws Exception {
        Map<String, String> config = config(NullOffsets.class);
        config.put("offsets.storage.topic", "own-offsets");
        client.put(name, config);
        awaitValues(List.of("one"));

        Files.writeString(file, "two\n", APPEND);

        awaitValues(List.of("one", "two"));
        assertEquals("RUNNING", client.status(name).tasks().get(0).state());
    }

    @Test
    void offsetsInTheConnectorsOwnTopicCanBeReset() throws Exception {
        Map<String, String> config = config(FileStreamSourceConnector.class);
        config.put("offsets.storage.topic", "reset-offsets");
        client.put(name, config);
        awaitValues(List.of("one"));
        client.call("PUT", ConnectClient.path(name) + "/stop");
        eventually().until(() -> client.status(name).tasks().isEmpty());

        client.resetOffsets(name, client.mask(config));
        client.call("PUT", ConnectClient.path(name) + "/resume");

        awaitValues(List.of("one", "one"));
    }

    private Map<String, String> config(Class<?> connector) {
        return new HashMap<>(Map.of(
                "name", name,
                "connector.class", connector.getName(),
                "file", file.toString(),
                "topic", name,
                "value.converter", StringConverter.class.getName()));
    }

    private void pause(Object decorated) throws IllegalAccessException {
        eventually().until(() -> !isCommitting());
        Producer<?, ?> producer = (Producer<?, ?>) target(decorated);
        Object incomplete = read(read(producer, "accumulator"), "incomplete");
        FieldUtils.writeField(incomplete, "incomplete", batches, true);
        eventually().until(() -> {
            producer.flush(); // Wakes the network thread.
            return batches.paused;
        });
    }

    private static Object target(Object object) throws IllegalAccessException {
        return object instanceof Proxy ? read(Proxy.getInvocationHandler(object), "target") : object;
    }

    private static Object read(Object owner, String name) throws IllegalAccessException {
        return FieldUtils.readField(owner, name, true);
    }

    /** Whether a thread waits inside a commit or a write to the config topic. */
    private static boolean isCommitting() {
        return Thread.getAllStackTraces().values().stream()
                .map(stack ->
                        Stream.of(stack).map(StackTraceElement::getMethodName).toList())
                .anyMatch(methods -> (methods.contains("commitTransaction") || methods.contains("sendPrivileged"))
                        && methods.contains("await"));
    }

    private void awaitValues(List<String> expected) {
        eventually().untilAsserted(() -> assertEquals(expected, Topics.values(cluster.bootstrapServers(), name)));
    }

    private static ConditionFactory eventually() {
        return Awaitility.await().atMost(Duration.ofMinutes(1));
    }
}
