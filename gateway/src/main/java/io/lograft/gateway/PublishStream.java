package io.lograft.gateway;

import io.lograft.base.Closed;
import io.lograft.base.ErrorCode;
import io.lograft.base.Link;
import io.lograft.base.LinkHandler;
import io.lograft.base.LograftException;
import io.lograft.base.LoopFutures;
import io.lograft.broker.request.RequestKind;
import io.lograft.client.core.ProducerCore;
import io.lograft.client.core.TopicView;
import io.lograft.proto.v1.PublishRecord;
import io.lograft.proto.v1.PublishStreamRequest;
import io.lograft.proto.v1.PublishStreamResponse;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * One caller's stream of records, with an idempotent producer of its own unless it is one of the {@link SmallStreams}.
 * Reads on only while the stream and the node hold little that waits, and the caller takes its answers. Owned by its
 * connection's loop.
 */
final class PublishStream implements LinkHandler<PublishStreamRequest>, GatewayStream {
    private static final long WAITING_BYTES = 2 << 20;
    private static final int WAITING_REQUESTS = 1_000;

    /** What takes a request's records to their leaders. */
    private enum Route {
        OWN_PRODUCER,
        SHARED_PRODUCER,
        CHECKED
    }

    private final Gateway gateway;
    private final NodeMetadata metadata;
    private final LoopGateway here;
    private final Link<PublishStreamResponse> link;
    private final ArrayDeque<Pending> pending = new ArrayDeque<>();
    /** Requests whose topic is known, and that wait until the shared producer has decided the earlier ones. */
    private final ArrayDeque<Pending> unsent = new ArrayDeque<>();

    private ProducerCore producer;
    /** Whether a request could not share batches. Later ones do not try, because each change of producer costs a round trip. */
    private boolean alone;
    /** Undecided requests that a producer has. They are all in the same one, which keeps their order. */
    private int sentRequests;

    private Route route = Route.OWN_PRODUCER;
    private String topic = "";
    private long waitingBytes;
    private int lookups;
    private boolean waitingForBudget;
    private boolean reading = true;
    private boolean halfClosed;
    private boolean draining;
    /** A request came too late to be taken: the end must say so, or its caller would think that all is answered. */
    private boolean dropped;

    private boolean ended;

    PublishStream(Gateway gateway, NodeMetadata metadata, LoopGateway here, Link<PublishStreamResponse> link) {
        this.metadata = metadata;
        this.gateway = gateway;
        this.here = here;
        this.link = link;
        gateway.work().begin();
        here.opened(this);
        if (gateway.work().isStopping()) {
            here.loop().execute(this::drain);
        }
    }

    @Override
    public void onMessage(PublishStreamRequest request) {
        if (ended || draining) {
            dropped = true;
            return;
        }
        topic = request.getTopic().isEmpty() ? topic : request.getTopic();
        String malformed = topic.isEmpty()
                ? "the first request names no topic; name one in topic"
                : PublishService.recordCount(request.getRecordsCount());
        if (malformed != null) {
            end(ErrorCode.INVALID_REQUEST, malformed);
            return;
        }
        Pending next = new Pending(request);
        pending.add(next);
        gateway.listener().onBytes(RequestKind.PUBLISH, request.getSerializedSize());
        next.start(topic);
        gateReading();
    }

    @Override
    public void onReady() {
        gateReading();
    }

    @Override
    public boolean onHalfClosed() {
        halfClosed = true;
        return !pending.isEmpty();
    }

    @Override
    public void onClosed(Closed cause) {
        cleanUp();
    }

    @Override
    public void drain() {
        draining = true;
        flush();
        gateReading();
    }

    private void end(ErrorCode code, String message) {
        if (!ended) {
            cleanUp();
            link.closeWithError(code, message);
        }
    }

    private void cleanUp() {
        if (!ended) {
            ended = true;
            here.ended(this);
            if (producer != null) {
                producer.close();
            }
            sendInOrder();
            gateway.work().end();
        }
    }

    private void gateReading() {
        boolean read = !draining
                && lookups == 0
                && unsent.isEmpty()
                && !waitingForBudget
                && waitingBytes < WAITING_BYTES
                && pending.size() < WAITING_REQUESTS
                && link.isReady();
        if (read != reading && !ended) {
            reading = read;
            link.setReading(read);
        }
    }

    /** Answers what is decided, in order; ends the stream if nothing more will come. */
    private void flush() {
        while (!ended && !pending.isEmpty() && pending.peek().decided) {
            Pending next = pending.poll();
            link.send(PublishStreamResponse.newBuilder()
                    .addAllStatuses(next.statuses.messages())
                    .build());
        }
        if (ended || !pending.isEmpty()) {
            return;
        }
        if (halfClosed && !dropped) {
            cleanUp();
            link.close();
        } else if (draining) {
            end(ErrorCode.SHUTTING_DOWN, "the node is stopping; open another stream at another node");
        }
    }

    private void sendInOrder() {
        while (!unsent.isEmpty()) {
            Pending next = unsent.element();
            if (!next.prepared) {
                return;
            }
            if (next.decided) {
                unsent.remove();
                continue;
            }
            if (ended) {
                unsent.remove();
                next.statuses.failRest(new LograftException(ErrorCode.SHUTTING_DOWN, "the stream has ended"));
                continue;
            }
            alone = alone || next.checked != null || !SmallStreams.mayShare(next.records, next.found, waitingBytes);
            boolean share = !alone
                    && (sentRequests == 0 || route == Route.SHARED_PRODUCER)
                    && !here.smallStreams().isLate();
            Route wanted = next.checked != null ? Route.CHECKED : share ? Route.SHARED_PRODUCER : Route.OWN_PRODUCER;
            if (sentRequests > 0 && wanted != route) {
                return;
            }
            route = wanted;
            unsent.remove().send();
        }
    }

    private ProducerCore producer() {
        if (producer == null) {
            producer = here.newProducer();
        }
        return producer;
    }

    /** One request that is not answered yet. */
    private final class Pending implements TopicDirectory.Found {
        private final Statuses statuses;
        private final long chargedBytes;
        private final long arrivedNs = here.loop().clock().monotonicNs();
        private List<PublishRecord> records;
        private TopicView found;
        private CheckedPublish checked;
        private boolean prepared;
        private boolean sent;
        private boolean decided;

        private Pending(PublishStreamRequest request) {
            this.records = request.getRecordsList();
            this.statuses = new Statuses(request.getRecordsCount(), this::onDecided, this::release);
            this.chargedBytes = GatewayLimits.chargeOf(request.getSerializedSize(), request.getRecordsList());
        }

        private void start(String topicName) {
            waitingBytes += chargedBytes;
            if (!gateway.published().take(chargedBytes) && !waitingForBudget) {
                waitingForBudget = true;
                gateway.published().whenFree(() -> here.loop().execute(PublishStream.this::budgetIsFree));
            }
            // Each stream is stopped only after a request that did not fit, so many streams together need a second
            // limit.
            if (gateway.publishedBytes() - chargedBytes
                    > 2 * gateway.published().bytesMax()) {
                statuses.failRest(
                        new LograftException(
                                ErrorCode.THROTTLED,
                                "unacknowledged records take " + gateway.publishedBytes()
                                        + " bytes, more than twice gateway.bytes.max; this request was not written, send it again"));
                return;
            }
            lookups++;
            here.topics().find(topicName, this);
        }

        @Override
        public void onTopic(TopicView view) {
            lookups--;
            found = view;
            unsent.add(this);
            LoopFutures.finish(
                    here.loop(),
                    SchemaFraming.frame(records, metadata, here.loop()).thenCompose(this::prepare),
                    ready -> onPrepared(),
                    why -> {
                        statuses.failRest(why);
                        onPrepared();
                    });
            gateReading();
        }

        private CompletableFuture<Void> prepare(List<PublishRecord> framed) {
            records = framed;
            if (!CheckedPublish.isNeeded(framed)) {
                return LoopFutures.done();
            }
            checked = new CheckedPublish(
                    here, found, statuses, here.loop().clock().monotonicMs() + GatewayLimits.TIMEOUT_MAX_MS);
            return checked.prepare(framed, metadata);
        }

        private void onPrepared() {
            prepared = true;
            sendInOrder();
            gateReading();
        }

        private void send() {
            sent = true;
            sentRequests++;
            if (checked != null) {
                checked.send();
            } else if (route == Route.SHARED_PRODUCER) {
                here.smallStreams().send(records, found, statuses);
            } else {
                new RecordSender(producer(), found, here.loop().clock()).send(records, statuses);
            }
            records = List.of(); // The batches have them now.
        }

        @Override
        public void onFailed(LograftException why) {
            lookups--;
            statuses.failRest(why);
            gateReading();
        }

        private void release() {
            records = List.of();
            if (sent) {
                sentRequests--;
            }
            if (sent && route == Route.SHARED_PRODUCER) {
                here.smallStreams().onDecided(statuses);
            }
            waitingBytes -= chargedBytes;
            gateway.published().release(chargedBytes);
        }

        private void onDecided(Statuses all) {
            decided = true;
            gateway.listener()
                    .onAnswered(
                            RequestKind.PUBLISH_STREAM,
                            here.loop().clock().monotonicNs() - arrivedNs,
                            all.firstFailure());
            sendInOrder();
            flush();
            gateReading();
        }
    }

    private void budgetIsFree() {
        waitingForBudget = false;
        gateReading();
    }
}
