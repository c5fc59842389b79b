package io.lograft.features.registry.calls;

import com.google.protobuf.Message;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.LoopFutures;
import io.lograft.base.text.Values;
import io.lograft.broker.metadata.MetadataView;
import io.lograft.broker.request.Call;
import io.lograft.broker.request.Handler;
import io.lograft.broker.request.Messages;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.SchemaImage;
import io.lograft.metadata.image.TopicImage;
import io.lograft.metadata.op.SchemaConfigs;
import io.lograft.metadata.op.SchemaConfigs.Naming;
import io.lograft.metadata.schema.Subjects;
import io.lograft.proto.Rpc;
import io.lograft.proto.ValidationLevel;
import io.lograft.proto.v1.AlterConfigRequest;
import io.lograft.proto.v1.AlterConfigResponse;
import io.lograft.proto.v1.CreateTopicRequest;
import io.lograft.proto.v1.CreateTopicResponse;
import io.lograft.proto.v1.SchemaType;
import io.lograft.schema.ParsedSchemas;
import io.lograft.schema.Resolved;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * Keeps content validation off while the topic's subject has a schema that cannot be enforced. Only an import or an earlier
 * release can have stored one.
 */
record ValidationSwitch(MetadataView view, ParsedSchemas parsed, FairThreads threads) {
    /** Another call is returned as it is. */
    Call<?, ?> guarded(Call<?, ?> call) {
        if (call.type().equals(Rpc.CREATE_TOPIC)) {
            return guarded(call.as(Rpc.CREATE_TOPIC), CreateTopicResponse.getDefaultInstance());
        }
        return call.type().equals(Rpc.ALTER_CONFIG)
                ? guarded(call.as(Rpc.ALTER_CONFIG), AlterConfigResponse.getDefaultInstance())
                : call;
    }

    private <Q extends Message, P extends Message> Call<Q, P> guarded(Call<Q, P> call, P empty) {
        Handler<Q, P> handler = (message, request, reply) -> {
            ClusterImage image = view.image();
            List<String> subjects = subjects(message, image);
            if (subjects.isEmpty()) {
                call.handler().handle(message, request, reply);
                return;
            }
            CompletableFuture<Q> checked = threads.of(
                            subjects.get(0), request.loop().clock())
                    .run(checkpoint -> {
                        subjects.forEach(subject -> check(subject, image.schemas(), checkpoint));
                        return message;
                    })
                    .exceptionally(failure -> {
                        throw RegistryWork.refusal(failure, request.loop());
                    });
            LoopFutures.finish(
                    request.loop(),
                    LoopFutures.onLoop(request.loop(), checked),
                    valid -> call.handler().handle(valid, request, reply),
                    why -> reply.reply(Messages.refusal(empty, Messages.error(why))));
        };
        return new Call<>(call.type(), call.kind(), call.resources(), call.error(), handler);
    }

    /** Those with versions for which the request switches content validation on. */
    private static List<String> subjects(Message message, ClusterImage image) {
        if (message instanceof CreateTopicRequest create) {
            return subjects(create.getName(), create.getConfigsMap(), image);
        }
        return message instanceof AlterConfigRequest alter
                        && alter.getResource().hasTopic()
                ? subjects(alter.getResource().getTopic(), alter.getSetMap(), image)
                : List.of();
    }

    private static List<String> subjects(String name, Map<String, String> set, ClusterImage image) {
        TopicImage topic = image.topic(name);
        Map<String, String> before = topic == null ? Map.of() : topic.configs();
        Map<String, String> after = new HashMap<>(before);
        set.forEach((key, value) -> after.put(key, Values.strip(value)));
        return Stream.of(SchemaConfigs.KEY, SchemaConfigs.VALUE)
                .filter(side -> side.validation(before) != ValidationLevel.CONTENT
                        && side.validation(after) == ValidationLevel.CONTENT
                        && side.naming(after) == Naming.TOPIC)
                .map(side -> name + "-" + side.name())
                .filter(subject -> !image.schemas().versions(subject).isEmpty())
                .toList();
    }

    /** The reverse order: a version is added, perhaps by an import, while its topic validates contents. */
    static void checkVersion(ClusterImage image, String subject, Resolved schema) {
        TopicImage topic = image.topic(Subjects.topic(subject));
        if (topic != null
                && Stream.of(SchemaConfigs.KEY, SchemaConfigs.VALUE)
                        .anyMatch(side -> subject.equals(topic.name() + "-" + side.name())
                                && side.validation(topic.configs()) == ValidationLevel.CONTENT)) {
            schema.parsed().checkEnforceable();
        }
    }

    private void check(String subject, SchemaImage image, Runnable checkpoint) {
        Subjects.newestFirst(image, subject, false).forEach(version -> {
            checkpoint.run();
            try {
                if (Subjects.describe(image, version, true)
                                .getRegistered()
                                .getSchema()
                                .getType()
                        == SchemaType.SCHEMA_TYPE_JSON) {
                    parsed.byId(version.getId()).parsed().checkEnforceable();
                }
            } catch (LograftException unenforceable) {
                throw new LograftException(
                        ErrorCode.INVALID_CONFIG,
                        "contents cannot be validated until version " + version.getVersion() + " of subject "
                                + Values.shown(subject) + " is replaced and deleted, because "
                                + unenforceable.getMessage());
            }
        });
    }
}
