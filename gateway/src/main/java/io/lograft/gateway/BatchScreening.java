package io.lograft.gateway;

import io.lograft.base.EventLoop;
import io.lograft.broker.partition.ProduceCheck;
import io.lograft.client.core.TopicView;
import io.lograft.metadata.op.SchemaConfigs;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;

/** Finds a batch that its leader will refuse, before the request's other batches are sent to theirs. On the caller's loop. */
@NullMarked
final class BatchScreening {
    private BatchScreening() {}

    /** Fails if this node cannot validate a batch at the moment. */
    static CompletableFuture<Optional<SequencedPlan.Batch>> firstInvalid(
            List<SequencedPlan.Batch> batches, TopicView topic, SchemaCheck schemas, EventLoop loop) {
        Optional<SequencedPlan.Batch> breaksRule =
                batches.stream().filter(SequencedPlan.Batch::breaksTopicRule).findFirst();
        if (breaksRule.isPresent() || !SchemaConfigs.isValidated(topic.configs())) {
            return CompletableFuture.completedFuture(breaksRule);
        }
        List<CompletableFuture<Optional<SequencedPlan.Batch>>> checks = new ArrayList<>();
        for (SequencedPlan.Batch batch : batches) {
            CompletableFuture<ProduceCheck.Verdict> verdict = new CompletableFuture<>();
            schemas.check(topic.id(), batch.bytes(), loop, verdict::complete);
            checks.add(verdict.thenApply(known -> known.refusedRecords().map(refused -> batch)));
        }
        return CompletableFuture.allOf(checks.toArray(CompletableFuture<?>[]::new))
                .thenApply(all ->
                        checks.stream().flatMap(check -> check.join().stream()).findFirst());
    }
}
