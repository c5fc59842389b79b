package io.lograft.server.options;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.features.api.option.Option;
import io.lograft.metadata.image.TestImages;
import io.lograft.metadata.op.ConfigKey;
import io.lograft.metadata.op.NodeConfigs;
import io.lograft.proto.metadata.v1.ConfigRecord;
import io.lograft.proto.metadata.v1.MetadataRecord;
import io.lograft.proto.metadata.v1.Setting;
import io.lograft.proto.v1.ConfigEntry;
import io.lograft.proto.v1.ConfigSource;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LiveOptionsTest {
    @TempDir
    private Path directory;

    private final TestImages images = new TestImages();
    private int changes;

    private LiveOptions started(String... lines) throws Exception {
        Path file = directory.resolve("node.properties");
        Files.writeString(file, "node.id=2\n" + String.join("\n", lines) + "\n");
        NodeOptions options =
                NodeOptions.read(file, Map.of("LOGRAFT_RACK", "r7"), List.of("scrub.rate.bytes=2MiB"), directory);
        return new LiveOptions(options, () -> changes++);
    }

    private void set(LiveOptions live, ConfigRecord.Builder owner, String key, String value) {
        live.apply(images.step(MetadataRecord.newBuilder()
                        .setConfig(owner.addSet(Setting.newBuilder().setKey(key).setValue(value)))
                        .build())
                .to());
    }

    private static ConfigRecord.Builder broker(int id) {
        return ConfigRecord.newBuilder().setBrokerId(id);
    }

    private static ConfigRecord.Builder cluster() {
        return ConfigRecord.newBuilder().setCluster(true);
    }

    @Test
    void whatIsSetForTheBrokerGoesBeforeTheClusterBeforeTheStart() throws Exception {
        LiveOptions live = started("connections.max=300");
        assertEquals(300, live.get(LimitOptions.CONNECTIONS_MAX));
        set(live, cluster(), "connections.max", "400");
        assertEquals(400, live.get(LimitOptions.CONNECTIONS_MAX));
        set(live, broker(2), "connections.max", "500");
        assertEquals(500, live.get(LimitOptions.CONNECTIONS_MAX));
        assertEquals(2, changes);

        live.apply(images.step(MetadataRecord.newBuilder()
                        .setConfig(broker(2).addRemove("connections.max"))
                        .build())
                .to());
        assertEquals(400, live.get(LimitOptions.CONNECTIONS_MAX));
    }

    @Test
    void whatConcernsOthersChangesNothing() throws Exception {
        LiveOptions live = started();
        set(live, broker(3), "connections.max", "400");
        set(live, cluster(), "num.partitions", "4");
        assertEquals(Integer.MAX_VALUE, live.get(LimitOptions.CONNECTIONS_MAX));
        assertEquals(0, changes);
    }

    /** The controller may run a release with another range. */
    @Test
    void aValueThatThisReleaseDoesNotAllowIsPassedOver() throws Exception {
        LiveOptions live = started("connections.max=300");
        set(live, broker(2), "connections.max", "0");
        assertEquals(300, live.get(LimitOptions.CONNECTIONS_MAX));
    }

    @Test
    void everyOptionIsShownWithItsSource() throws Exception {
        Map<String, ConfigEntry> entries = started("connections.max=300").startedWith().stream()
                .collect(Collectors.toMap(ConfigEntry::getName, entry -> entry));
        assertEquals(
                NodeOptions.TABLE.options().size()
                        - ClusterOptions.SECTION.options().size(),
                entries.size());
        assertEquals(
                ConfigSource.CONFIG_SOURCE_FILE, entries.get("connections.max").getSource());
        assertTrue(entries.get("connections.max").getSourceDetail().endsWith("node.properties, line 2"));
        assertFalse(entries.get("connections.max").getReadOnly());
        assertEquals(ConfigSource.CONFIG_SOURCE_ENVIRONMENT, entries.get("rack").getSource());
        assertTrue(entries.get("rack").getReadOnly());
        assertEquals(
                ConfigSource.CONFIG_SOURCE_COMMAND_LINE,
                entries.get("scrub.rate.bytes").getSource());
        assertEquals("2MiB", entries.get("scrub.rate.bytes").getValue());
        assertEquals(
                ConfigSource.CONFIG_SOURCE_DEFAULT, entries.get("http.port").getSource());
    }

    @Test
    void allThatCanBeSetInTheMetadataAreDynamicOptions() {
        assertEquals(
                NodeConfigs.ALL.stream().map(ConfigKey::name).sorted().toList(),
                NodeOptions.TABLE.options().stream()
                        .filter(Option::dynamic)
                        .map(Option::name)
                        .sorted()
                        .toList());
    }

    @Test
    void aPoolGrowsOnlyAsFarAsTheHeapAllows() throws Exception {
        NodeOptions options =
                NodeOptions.read(null, Map.of(), List.of(), directory, new Machine(256 << 20, 256 << 20, 256 << 20, 2));
        LiveOptions live = new LiveOptions(options, () -> changes++);
        assertEquals(25 << 20, live.get(LimitOptions.IN_FLIGHT_BYTES_MAX));

        set(live, cluster(), "in.flight.bytes.max", "1073741824");

        assertEquals(28 << 20, live.get(LimitOptions.IN_FLIGHT_BYTES_MAX));
    }
}
