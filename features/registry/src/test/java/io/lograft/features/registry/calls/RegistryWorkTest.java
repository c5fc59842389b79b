package io.lograft.features.registry.calls;

import static io.lograft.base.sim.Refusals.assertRefused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.ErrorCode;
import io.lograft.broker.request.Request;
import io.lograft.broker.request.RequestKind;
import io.lograft.proto.v1.Schema;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class RegistryWorkTest {
    private final TestRegistry registry = new TestRegistry();

    private final RegistryWork work = new RegistryWork(registry.view, registry.barrier);
    private final List<Throwable> defects = new ArrayList<>();
    private final Request request =
            registry.admit(RequestKind.GET_SCHEMA, List.of(), registry.test.containing(defects::add));
    private final CompletableFuture<String> slow = new CompletableFuture<>();

    private boolean waits(String subject, int mebibytes) {
        return !work.<Schema, String>bounded((message, from) -> slow, subject == null ? null : message -> subject)
                .apply(TestRegistry.avro("x".repeat(mebibytes << 20)), request)
                .isDone();
    }

    @Test
    void oneSubjectCannotTakeAllTheMemoryAndLookupsHaveTheirOwn() {
        assertTrue(waits("a", 7));
        assertRefused(ErrorCode.THROTTLED, "too many calls", () -> waits("a", 1));
        assertTrue(waits("b", 7));
        assertRefused(ErrorCode.THROTTLED, "too many calls", () -> waits("c", 2));
        assertTrue(waits(null, 3));
        slow.complete("done");
        assertFalse(waits("a", 9), "the memory is free again");
    }

    @Test
    void aDefectOfAParserCostsOnlyItsRequest() {
        RuntimeException defect = new IllegalStateException();
        slow.completeExceptionally(defect);
        assertRefused(
                ErrorCode.UNKNOWN,
                "the node's log",
                () -> registry.test.await(() -> work.<Schema, String>bounded((message, from) -> slow, null)
                        .apply(Schema.getDefaultInstance(), request)));
        assertEquals(List.of(defect), defects);
    }

    @Test
    void workThatHasWaitedTooLongIsNotStarted() {
        Worker late = Worker.on(task -> registry.test.loop.schedule(21_000, task));
        assertRefused(
                ErrorCode.THROTTLED,
                "retry",
                () -> registry.test.await(() -> work.run(late, registry.test.loop, (image, checkpoint) -> image)));
    }
}
