package io.lograft.broker.metadata;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.sim.SimNode;
import io.lograft.base.sim.SimScheduler;
import io.lograft.metadata.image.ImageDelta;
import io.lograft.metadata.session.ControlHandler;
import io.lograft.proto.internal.v1.ControlResponse;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class BarrierTest {
    private final SimScheduler scheduler = new SimScheduler(1);
    private final EventLoop loop = new SimNode(scheduler, "node").newLoop("data");
    private final MetadataView view = new MetadataView(loop);
    private final List<ControlHandler> asked = new ArrayList<>();
    private final Barrier barrier = new Barrier((request, timeoutMs, on, handler) -> asked.add(handler), view);
    private final List<String> passed = new ArrayList<>();

    private void onLoop(Runnable step) {
        loop.execute(step);
        scheduler.runFor(10);
    }

    private void confirm(String caller) {
        onLoop(() -> barrier.confirm(loop, current -> passed.add(caller + (current ? " current" : " stale"))));
    }

    private void answer(int request, long version) {
        onLoop(() -> asked.get(request)
                .onReply(
                        ControlResponse.newBuilder().setMetadataVersion(version).build()));
    }

    private void publish(long version) {
        onLoop(() -> view.publish(ImageDelta.between(view.image(), view.image().apply(List.of(), version, 1))));
    }

    @Test
    void aCallerWaitsForTheControllersVersionAndPassesOnce() {
        confirm("a");
        answer(0, 2);
        publish(1);
        assertEquals(List.of(), passed);
        publish(2);
        scheduler.run();
        assertEquals(List.of("a current"), passed);
    }

    @Test
    void laterCallersShareANewRequestBecauseTheRunningOneMayMissTheirWrites() {
        publish(1);
        confirm("a");
        confirm("b");
        confirm("c");
        answer(0, 1);
        assertEquals(List.of("a current"), passed);
        answer(1, 1);
        assertEquals(List.of("a current", "b current", "c current"), passed);
        assertEquals(2, asked.size());
    }

    @Test
    void aFailureOrAnErrorOfTheControllerConfirmsNothingAndBlocksNobody() {
        confirm("a");
        onLoop(() -> asked.get(0).onFailure(ErrorCode.UNREACHABLE, ""));
        confirm("b");
        ControlResponse.Builder refused = ControlResponse.newBuilder();
        refused.getErrorBuilder().setCodeValue(ErrorCode.NOT_READY.number());
        onLoop(() -> asked.get(1).onReply(refused.build()));
        assertEquals(List.of("a stale", "b stale"), passed);
    }

    @Test
    void eachCallerHasItsOwnTimeLimitAndIgnoresALateAnswer() {
        confirm("a");
        onLoop(() -> barrier.pass(100, loop, () -> passed.add("hurried")));
        scheduler.runFor(100);
        assertEquals(List.of("hurried"), passed);
        scheduler.runFor(Barrier.TIMEOUT_MS);
        answer(0, 0);
        answer(1, 0);
        assertEquals(List.of("hurried", "a stale"), passed);
    }
}
