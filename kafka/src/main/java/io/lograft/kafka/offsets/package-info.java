/** ListOffsets, OffsetForLeaderEpoch and DeleteRecords. */
@NullMarked
package io.lograft.kafka.offsets;

import org.jspecify.annotations.NullMarked;
