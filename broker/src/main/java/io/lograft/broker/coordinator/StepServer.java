package io.lograft.broker.coordinator;

import io.lograft.base.Closed;
import io.lograft.base.EventLoop;
import io.lograft.base.Link;
import io.lograft.base.LinkHandler;
import io.lograft.proto.internal.v1.RunStepsRequest;
import io.lograft.proto.internal.v1.RunStepsResponse;
import io.lograft.proto.internal.v1.StepResult;
import io.lograft.proto.internal.v1.TransactionStep;

/** Answers the steps of one other node's stream, with one message per turn of the loop. Owned by the stream's loop. */
final class StepServer implements LinkHandler<RunStepsRequest> {
    private final LocalSteps local;
    private final Link<RunStepsResponse> link;
    private final EventLoop loop;
    private final TurnBatch<StepResult> results;

    StepServer(LocalSteps local, Link<RunStepsResponse> link, EventLoop loop) {
        this.local = local;
        this.link = link;
        this.loop = loop;
        this.results = new TurnBatch<>(loop, batch -> {
            link.send(RunStepsResponse.newBuilder().addAllResults(batch).build());
            if (!link.isReady()) {
                link.setReading(false);
            }
        });
    }

    @Override
    public void onMessage(RunStepsRequest request) {
        for (TransactionStep step : request.getStepsList()) {
            long id = step.getCorrelationId();
            local.run(
                    step,
                    response -> loop.run(() -> results.add(StepResult.newBuilder()
                            .setCorrelationId(id)
                            .setResponse(response)
                            .build())));
        }
    }

    @Override
    public void onReady() {
        link.setReading(true);
    }

    @Override
    public void onClosed(Closed cause) {
        results.close();
    }
}
