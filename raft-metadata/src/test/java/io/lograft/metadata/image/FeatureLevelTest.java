package io.lograft.metadata.image;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.lograft.base.golden.GoldenFile;
import io.lograft.metadata.sim.RandomHistory;
import io.lograft.proto.metadata.v1.ConfigRecord;
import io.lograft.proto.metadata.v1.FeatureLevelRecord;
import io.lograft.proto.metadata.v1.LevelOptions;
import io.lograft.proto.metadata.v1.MetadataRecord;
import io.lograft.proto.metadata.v1.Setting;
import io.lograft.proto.metadata.v1.SnapshotItem;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FeatureLevelTest {
    private static final int PREFIX_BYTES = 12;

    /** The history's cluster fails on a record that its level does not allow. */
    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3, 4})
    void operationsAndSnapshotsKeepToTheLevelOfTheCluster(long seed) throws IOException {
        RandomHistory history = new RandomHistory(seed, FeatureLevel.OLDEST);
        for (int step = 0; step < 150; step++) {
            history.step();
        }
        ClusterImage image = history.cluster().image();
        assertEquals(FeatureLevel.OLDEST, image.level());
        for (SnapshotItem item : items(image)) {
            assertTrue(image.level().allows(item), () -> "in the snapshot of an older level: " + item);
        }
    }

    private static List<SnapshotItem> items(ClusterImage image) throws IOException {
        byte[] whole = SnapshotWriter.chunks(image, Integer.MAX_VALUE >> 4).get(0);
        ByteArrayInputStream in = new ByteArrayInputStream(whole, PREFIX_BYTES, whole.length);
        List<SnapshotItem> items = new ArrayList<>();
        SnapshotItem item = SnapshotItem.parseDelimitedFrom(in);
        while (item.getItemCase() != SnapshotItem.ItemCase.ITEM_NOT_SET) {
            items.add(item);
            item = SnapshotItem.parseDelimitedFrom(in);
        }
        return items;
    }

    /** Releases of level 1 pass over fields that they do not know: whoever adds one marks it with since_level. */
    @Test
    void allFieldsThatReleasesOfLevelOneDoNotKnowAreMarked() throws IOException {
        TreeSet<String> fields = new TreeSet<>();
        collect(MetadataRecord.getDescriptor(), fields);
        collect(SnapshotItem.getDescriptor(), fields);
        String now = String.join("\n", fields) + "\n";
        assertEquals(GoldenFile.read(Path.of("src", "test", "golden", "fields-of-level-1.txt"), () -> now), now);
    }

    private static void collect(Descriptor type, TreeSet<String> fields) {
        for (FieldDescriptor field : type.getFields()) {
            boolean marked = field.getOptions().getExtension(LevelOptions.sinceLevel) > FeatureLevel.OLDEST.number();
            boolean seen = !marked && !fields.add(type.getName() + "." + field.getName() + " = " + field.getNumber());
            if (!marked && !seen && field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
                collect(field.getMessageType(), fields);
            }
        }
    }

    @Test
    void aLevelOfALaterReleaseStopsTheNodeAndNamesThatRelease() {
        MetadataRecord later = MetadataRecord.newBuilder()
                .setFeatureLevel(FeatureLevelRecord.newBuilder().setLevel(99).setRelease("7.1.0"))
                .build();
        MetadataFormatException stop =
                assertThrows(MetadataFormatException.class, () -> ClusterImage.EMPTY.apply(List.of(later), 1, 1));
        assertTrue(stop.getMessage().contains("feature level 99"), stop.getMessage());
        assertTrue(stop.getMessage().endsWith("start Lograft 7.1.0 or newer"), stop.getMessage());
    }

    @Test
    void timestampSettingsWaitUntilEveryLeaderObeysThem() {
        MetadataRecord record = MetadataRecord.newBuilder()
                .setConfig(ConfigRecord.newBuilder()
                        .addSet(Setting.newBuilder()
                                .setKey("message.timestamp.type")
                                .setValue("LogAppendTime")))
                .build();

        assertFalse(new FeatureLevel(3, "0.1.0").allows(record));
        assertTrue(FeatureLevel.NEWEST.allows(record));
    }

    @Test
    void theLevelNeverGoesBack() {
        ClusterImage raised = ClusterImage.EMPTY.apply(List.of(newest()), 1, 1);
        assertEquals(FeatureLevel.NEWEST, raised.level());
        assertFalse(ClusterImage.EMPTY.level().allows(newest()));
        assertTrue(raised.level().allows(newest()));
        assertThrows(RecordRefusedException.class, () -> raised.apply(List.of(newest()), 2, 1));
    }

    private static MetadataRecord newest() {
        return MetadataRecord.newBuilder()
                .setFeatureLevel(LevelRecords.record(FeatureLevel.NEWEST))
                .build();
    }
}
