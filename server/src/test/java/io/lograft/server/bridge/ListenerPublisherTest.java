package io.lograft.server.bridge;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.base.Address;
import io.lograft.base.ErrorCode;
import io.lograft.base.sim.SimNode;
import io.lograft.base.sim.SimScheduler;
import io.lograft.metadata.image.FeatureLevel;
import io.lograft.metadata.image.LevelRecords;
import io.lograft.metadata.image.TestImages;
import io.lograft.proto.metadata.v1.MetadataRecord;
import io.lograft.server.FakeController;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ListenerPublisherTest {
    @Test
    void listenersArePublishedOnceTheLevelAllowsAndAgainAfterAFailure() {
        TestImages history = new TestImages();
        FakeController controller = new FakeController();
        ListenerPublisher publisher = new ListenerPublisher(
                1,
                Map.of("OUT", new Address("a", 7)),
                controller,
                new SimNode(new SimScheduler(1), "node").newLoop("intake"));
        publisher.onImage(history.step(TestImages.broker(1, "a")));
        assertEquals(List.of(), controller.asked);

        publisher.onImage(history.step(MetadataRecord.newBuilder()
                .setFeatureLevel(LevelRecords.record(FeatureLevel.NEWEST))
                .build()));
        publisher.onImage(history.step(TestImages.controller(1)));
        assertEquals(1, controller.asked.size());
        assertEquals(
                7,
                controller
                        .last()
                        .request()
                        .getPublishListeners()
                        .getListenersOrThrow("OUT")
                        .getPort());

        publisher.onFailure(ErrorCode.NO_CONTROLLER, "nobody");
        publisher.onImage(history.step(TestImages.controller(2)));
        assertEquals(2, controller.asked.size());
    }
}
