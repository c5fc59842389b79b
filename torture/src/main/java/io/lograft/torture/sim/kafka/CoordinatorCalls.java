package io.lograft.torture.sim.kafka;

import java.util.function.BiConsumer;
import java.util.function.Function;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;

/** Sends requests to the coordinator of one group or transactional ID, and repeats each until its result is final. */
final class CoordinatorCalls {
    private final ClientHost host;
    private final ClusterView cluster;
    private final FindCoordinatorRequestData lookup;
    private int coordinator = -1;

    /**
     * A request, and how to read its response.
     *
     * @param onLost runs for each attempt that is lost with its connection, and so may be executed after a later request
     */
    record Call<P extends ApiMessage>(
            ApiMessage request, Class<P> responseType, Function<P, Short> error, Runnable onLost) {}

    CoordinatorCalls(ClientHost host, ClusterView cluster, CoordinatorType type, String key) {
        this.host = host;
        this.cluster = cluster;
        this.lookup = new FindCoordinatorRequestData().setKeyType(type.id()).setKey(key);
    }

    /** {@code then} gets {@code NONE} or an error that is not retriable. */
    <P extends ApiMessage> void call(Call<P> call, BiConsumer<Errors, P> then) {
        Runnable again = () -> host.loop().schedule(ClusterView.BACKOFF_MS, () -> call(call, then));
        if (coordinator < 0) {
            find(() -> call(call, then), again);
            return;
        }
        cluster.connection(coordinator)
                .send(
                        call.request(),
                        call.responseType(),
                        response -> {
                            Errors error = Errors.forCode(call.error().apply(response));
                            if (!(error.exception() instanceof RetriableException)) {
                                then.accept(error, response);
                                return;
                            }
                            host.note("retries " + call.request().getClass().getSimpleName() + " after " + error);
                            if (error == Errors.NOT_COORDINATOR || error == Errors.COORDINATOR_NOT_AVAILABLE) {
                                coordinator = -1;
                            }
                            again.run();
                        },
                        () -> {
                            coordinator = -1;
                            call.onLost().run();
                            again.run();
                        });
    }

    private void find(Runnable found, Runnable again) {
        cluster.connection(host.anyBroker())
                .send(
                        lookup,
                        FindCoordinatorResponseData.class,
                        response -> {
                            if (response.errorCode() == Errors.NONE.code()) {
                                coordinator = response.nodeId();
                                found.run();
                            } else {
                                host.requireRetriable(Errors.forCode(response.errorCode()), lookup);
                                again.run();
                            }
                        },
                        again);
    }
}
