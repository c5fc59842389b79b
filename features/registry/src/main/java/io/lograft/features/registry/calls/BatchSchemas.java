package io.lograft.features.registry.calls;

import io.lograft.dataplane.api.InvalidRecords;
import io.lograft.metadata.op.SchemaConfigs;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.batch.RecordDecompressor;
import io.lograft.proto.batch.RecordPart;
import io.lograft.proto.batch.RecordScanner;
import io.lograft.schema.model.RecordMismatch;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Runs the checks of keys and values over one batch. Used by one thread at a time. */
final class BatchSchemas {
    private final List<PartCheck> checks;
    private final Runnable checkpoint;
    private final List<Integer> invalid = new ArrayList<>();
    private String firstProblem = "";

    /** @param checkpoint runs between records and within them, and throws to stop the check */
    BatchSchemas(List<PartCheck> checks, Runnable checkpoint) {
        this.checks = checks;
        this.checkpoint = checkpoint;
    }

    boolean hasUnknownSchema() {
        return checks.stream().anyMatch(PartCheck::hasUnknownSchema);
    }

    Optional<InvalidRecords> scan(RecordScanner scanner, RecordBatch batch) {
        scanner.scan(
                batch,
                RecordDecompressor.DEFAULT_LIMIT_BYTES,
                part(SchemaConfigs.KEY),
                part(SchemaConfigs.VALUE),
                (offset, timestampMs, hasKey) -> visit((int) (offset - batch.baseOffset())));
        return invalid.isEmpty() ? Optional.empty() : Optional.of(new InvalidRecords(firstProblem, false, invalid));
    }

    private @Nullable RecordPart part(SchemaConfigs.Side side) {
        return checks.stream()
                .filter(check -> check.side().equals(side))
                .map(PartCheck::part)
                .findFirst()
                .orElse(null);
    }

    private boolean visit(int index) {
        checkpoint.run();
        for (PartCheck check : checks) {
            try {
                check.run(checkpoint);
            } catch (RecordMismatch mismatch) {
                if (invalid.isEmpty()) {
                    firstProblem = "the " + check.side().name() + " of record " + index
                            + " of the batch fails the topic's schema validation: " + mismatch.getMessage();
                }
                invalid.add(index);
                break;
            }
        }
        return invalid.size() <= InvalidRecords.INDEXES_MAX;
    }
}
