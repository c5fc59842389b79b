package io.lograft.kafka.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import com.google.protobuf.InvalidProtocolBufferException;
import io.lograft.dataplane.api.transaction.ReservationSlots;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.proto.batch.BatchBuilder;
import io.lograft.proto.group.v1.GroupRecord;
import io.lograft.proto.group.v1.GroupRecordKey;
import io.lograft.proto.group.v1.GroupRecordKind;
import java.util.List;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;

class InternalBatchesTest {
    @Test
    void aReadCanEndBeforeTheFirstRecordOfAGroup() throws InvalidProtocolBufferException {
        BatchBuilder stored = new BatchBuilder(256, 1_024);
        for (String group : List.of("a", "a", "b", "a", "b")) {
            GroupRecordKey key = GroupRecordKey.newBuilder()
                    .setKind(GroupRecordKind.GROUP_RECORD_KIND_GROUP)
                    .setGroup(group)
                    .build();
            GroupRecord value =
                    GroupRecord.newBuilder().setEpoch(1).setTargetEpoch(1).build();
            stored.tryAppend(0, key.toByteArray(), value.toByteArray(), List.of());
        }
        InternalBatches batches = new InternalBatches(List.of(stored.build(-1, (short) -1, -1)), 0, 5);
        assertEquals(List.of("a", "b"), List.copyOf(batches.groupsToDescribe(32)));

        batches.endBefore("b");

        assertEquals(2, batches.translate(SimpleRecord::new, 1_024).nextOffset());
    }

    @Test
    void kafkaHasNoRecordForAProducersReservations() throws Exception {
        assertNull(new TransactionsTopic(ClusterImage.EMPTY).translate(0, ReservationSlots.key(7), new byte[0]));
    }
}
