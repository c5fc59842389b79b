package io.lograft.kafka.config;

import io.lograft.kafka.request.AdminError;
import io.lograft.kafka.request.AdminRequests;
import io.lograft.kafka.request.KafkaRequest;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.AlterConfigRequest;
import io.lograft.proto.v1.AlterConfigResponse;
import io.lograft.proto.v1.AlterLogLevelsRequest;
import io.lograft.proto.v1.AlterLogLevelsResponse;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The edits of one resource, which are applied atomically. */
record ConfigChange(ConfigTarget target, List<Edit> edits, boolean replace, boolean validateOnly) {
    static final byte SET = 0;
    private static final byte DELETE = 1;
    private static final byte APPEND = 2;
    private static final byte SUBTRACT = 3;

    /** One operation on one key. */
    record Edit(byte operation, String key, @Nullable String value) {}

    /** Applies the change, unless the request names its resource more than once. */
    CompletableFuture<AdminError> apply(int timesNamed, KafkaRequest request) {
        AdminError refused =
                timesNamed > 1 ? AdminError.invalid("the request names the resource twice; name it once") : check();
        if (refused.failed()) {
            return refused.completed();
        }
        AlterConfigRequest.Builder call = AlterConfigRequest.newBuilder()
                .setResource(target.resource())
                .setReplace(replace)
                .setValidateOnly(validateOnly);
        for (Edit edit : edits) {
            String key = target.type() == ConfigTarget.BROKER ? BrokerKeys.ownName(edit.key()) : edit.key();
            String value = Objects.requireNonNullElse(edit.value(), "");
            switch (edit.operation()) {
                case SET -> call.putSet(key, value);
                case APPEND -> call.putAppend(key, value);
                case SUBTRACT -> call.putSubtract(key, value);
                default -> call.addRemove(key);
            }
        }
        return target.type() == ConfigTarget.LOGGERS
                ? alterLoggers(call.build(), request)
                : AdminRequests.call(request, Rpc.ALTER_CONFIG, call.build(), AlterConfigResponse.getDefaultInstance())
                        .thenApply(response -> target.translate(response.getError()));
    }

    private AdminError check() {
        Set<String> keys = new HashSet<>();
        for (Edit edit : edits) {
            if (!keys.add(edit.key())) {
                return AdminError.invalid(edit.key() + " is named twice; name it once");
            }
            if (edit.operation() < SET || edit.operation() > SUBTRACT) {
                return AdminError.invalid(
                        "operation " + edit.operation() + " is unknown; use SET, DELETE, APPEND or SUBTRACT");
            }
            if (edit.value() == null && edit.operation() != DELETE) {
                return AdminError.invalid(edit.key() + " is null; give a value");
            }
        }
        return target.check();
    }

    private CompletableFuture<AdminError> alterLoggers(AlterConfigRequest change, KafkaRequest request) {
        if (replace || change.getAppendCount() + change.getSubtractCount() > 0) {
            return AdminError.invalid("log levels can only be changed incrementally, with SET or DELETE")
                    .completed();
        }
        AlterLogLevelsRequest call = AlterLogLevelsRequest.newBuilder()
                .setBroker(target.brokerId())
                .putAllSet(change.getSetMap())
                .addAllRemove(change.getRemoveList())
                .setValidateOnly(validateOnly)
                .build();
        return AdminRequests.call(request, Rpc.ALTER_LOG_LEVELS, call, AlterLogLevelsResponse.getDefaultInstance())
                .thenApply(response -> target.translate(response.getError()));
    }
}
