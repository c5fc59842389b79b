package io.lograft.features.links.copy;

import static io.lograft.base.sim.Refusals.assertRefused;
import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.lograft.base.ErrorCode;
import io.lograft.base.TopicPartition;
import io.lograft.base.sim.TestLoop;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

final class CheckedSourceTest {
    private final TestLoop test = new TestLoop();
    private final List<Throwable> defects = new ArrayList<>();
    private final FakeSource source = new FakeSource();
    private final CheckedSource checked = new CheckedSource(source, test.containing(defects::add));

    @Test
    void aResponseThatCannotBeInterpretedFailsOnlyItsRequest() {
        // The source then responds with null.
        Source.Group unknown = new Source.Group("unknown", "consumer", FakeSource.BROKER);
        assertRefused(
                ErrorCode.NOT_READY,
                "response cannot be used",
                () -> test.await(() -> checked.committed(unknown, Set.of())));
        assertRefused(
                ErrorCode.NOT_READY,
                "empty",
                () -> test.await(() -> CheckedSource.read(checked.loop(), () -> {
                    throw new NoSuchElementException("empty");
                })));
        assertEquals(2, defects.size());
    }

    @Test
    void aFailureOfTheSourcePassesUnchanged() {
        source.down = true;
        assertRefused(ErrorCode.NOT_READY, "the source is down", () -> test.await(checked::groups));
        assertEquals(List.of(), defects);
    }

    @Test
    void anErrorOfTheJvmIsNotBlamedOnTheSource() {
        Error error = new OutOfMemoryError();
        assertSame(
                error,
                assertThrows(
                                CompletionException.class,
                                () -> test.await(() -> CheckedSource.read(checked.loop(), () -> failedFuture(error))))
                        .getCause());
    }

    @Test
    void aMissingOffsetIsAFailureAndNotZero() {
        Collection<Source.Partition> asked = source.create("orders", 1).led().values();
        assertRefused(
                ErrorCode.NOT_READY,
                "no offset for orders-0",
                () -> test.await(() -> checked.offsets(asked, Source.Bound.HIGH_WATERMARK)));
        assertEquals(List.of(), defects);
    }

    @Test
    void offsetsOfNegativePartitionsAreDropped() {
        Source.Group group = new Source.Group("readers", "consumer", FakeSource.BROKER);
        Source.Committed offset = new Source.Committed(5, "");
        source.committed.put(group, Map.of(FakeSource.ORDERS, offset, new TopicPartition("orders", -1), offset));
        assertEquals(Map.of(FakeSource.ORDERS, offset), test.await(() -> checked.committed(group, Set.of("orders"))));
    }
}
