package io.lograft.torture.sim;

import io.lograft.base.ErrorCode;
import io.lograft.client.core.AdminCalls;
import io.lograft.client.core.Failures;
import io.lograft.client.core.TopicDeletion;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.CreateTopicRequest;
import io.lograft.proto.v1.CreateTopicResponse;
import java.util.Map;

/** A topic that is written to, read, deleted, and made again at once under the same name. */
final class ShortLivedTopic {
    static final String NAME = "drafts";
    static final int PARTITIONS = 2;
    private static final long CALL_MS = 60_000;
    private static final long PAUSE_MS = 200;

    private final SimulatedClient client;
    private final AdminCalls calls;
    private final TopicDeletion deletion;
    private final Writer writer;
    private final RenewedReader reader;
    private boolean busy;
    private boolean written;

    /** @param reader null if another client reads the topic */
    ShortLivedTopic(SimulatedClient client, Writer writer, RenewedReader reader) {
        this.client = client;
        this.calls = client.calls();
        this.deletion = new TopicDeletion(calls);
        this.writer = writer;
        this.reader = reader;
    }

    static Writer writer(SimulatedClient client, int number, Invariants invariants) {
        return new Writer(client, number, NAME, invariants);
    }

    static RenewedReader reader(SimulatedClient client, Invariants invariants) {
        return new RenewedReader(client, NAME, PARTITIONS, invariants);
    }

    void start() {
        busy = true;
        create();
    }

    /** Deletes the topic and makes it again; false if that is under way already. */
    boolean renew() {
        if (busy) {
            return false;
        }
        busy = true;
        client.loop().execute(this::delete);
        return true;
    }

    /** Whether the topic is there to stay, for now. */
    boolean isThere() {
        return !busy;
    }

    void stopWriting() {
        writer.stop();
    }

    boolean hasReadAll() {
        return reader.hasReadAll();
    }

    private void delete() {
        deletion.delete(NAME, CALL_MS).whenComplete((done, failed) -> {
            // It is gone already, by an earlier call, if that was not answered in time.
            if (failed == null || Failures.of(failed).code() == ErrorCode.UNKNOWN_TOPIC) {
                create();
            } else {
                client.loop().schedule(PAUSE_MS, this::delete);
            }
        });
    }

    private void create() {
        CreateTopicRequest request = CreateTopicRequest.newBuilder()
                .setName(NAME)
                .setPartitions(PARTITIONS)
                .setReplicationFactor(3)
                .putAllConfigs(Map.of("min.insync.replicas", "2"))
                .build();
        calls.call(Rpc.CREATE_TOPIC, request, CreateTopicResponse::getError, true, CALL_MS)
                .whenComplete((answer, failed) -> {
                    ErrorCode code = failed == null
                            ? ErrorCode.of(answer.reply().getError().getCodeValue())
                            : ErrorCode.UNKNOWN;
                    if (code == ErrorCode.NONE || code == ErrorCode.TOPIC_EXISTS) {
                        made();
                    } else {
                        client.loop().schedule(PAUSE_MS, this::create);
                    }
                });
    }

    private void made() {
        busy = false;
        if (!written) {
            written = true;
            writer.start();
            if (reader != null) {
                reader.start();
            }
        }
    }
}
