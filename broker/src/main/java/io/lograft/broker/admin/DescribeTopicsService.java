package io.lograft.broker.admin;

import io.lograft.base.CallReply;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.broker.metadata.Barrier;
import io.lograft.broker.metadata.ClusterMessages;
import io.lograft.broker.metadata.MetadataView;
import io.lograft.broker.request.Handler;
import io.lograft.broker.request.Messages;
import io.lograft.broker.request.Request;
import io.lograft.broker.request.RequestKind;
import io.lograft.broker.request.Resource;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.PartitionImage;
import io.lograft.metadata.image.TopicImage;
import io.lograft.proto.v1.DescribeTopicsRequest;
import io.lograft.proto.v1.DescribeTopicsResponse;
import io.lograft.proto.v1.Topic;
import java.util.TreeSet;

/** Describes topics as of everything committed, if a controller can be asked. Thread-safe. */
public final class DescribeTopicsService implements Handler<DescribeTopicsRequest, DescribeTopicsResponse> {
    private static final int NAMES_MAX = 10_000;

    private final Barrier barrier;
    private final MetadataView view;

    public DescribeTopicsService(Barrier barrier, MetadataView view) {
        this.barrier = barrier;
        this.view = view;
    }

    @Override
    public void handle(DescribeTopicsRequest request, Request context, CallReply<DescribeTopicsResponse> reply) {
        EventLoop loop = context.loop();
        if (request.getNamesCount() > NAMES_MAX) {
            reply.fail(
                    ErrorCode.INVALID_REQUEST,
                    "the request names " + request.getNamesCount() + " topics; allowed: " + NAMES_MAX);
            return;
        }
        barrier.pass(loop, () -> reply.reply(describe(view.image(), request, context)));
    }

    private static DescribeTopicsResponse describe(ClusterImage image, DescribeTopicsRequest request, Request context) {
        DescribeTopicsResponse.Builder response = DescribeTopicsResponse.newBuilder();
        if (request.getNamesCount() == 0) {
            image.topics().stream()
                    .filter(topic -> context.allows(new Resource.Topic(topic.name())))
                    .forEach(topic -> add(response, image, topic, request.getSummary(), context));
            return response.build();
        }
        for (String name : new TreeSet<>(request.getNamesList())) {
            TopicImage topic = image.topic(name);
            if (topic == null) {
                response.addUnknown(name);
            } else {
                add(response, image, topic, request.getSummary(), context);
            }
        }
        if (response.getUnknownCount() > 0) {
            response.setError(Messages.error(ErrorCode.UNKNOWN_TOPIC, unknown(response)));
        }
        return response.build();
    }

    private static String unknown(DescribeTopicsResponse.Builder response) {
        String others = response.getUnknownCount() == 1 ? "" : " and " + (response.getUnknownCount() - 1) + " others";
        return "no topic is called '" + response.getUnknown(0) + "'" + others + "; create it, or check the spelling";
    }

    private static void add(
            DescribeTopicsResponse.Builder response,
            ClusterImage image,
            TopicImage topic,
            boolean summary,
            Request context) {
        Topic message = (summary ? ClusterMessages.summary(topic) : ClusterMessages.topic(topic).toBuilder())
                .setLink(image.links().ownerOf(topic.id()))
                .build();
        response.addTopics(
                context.allows(RequestKind.DESCRIBE_CONFIG, new Resource.Topic(topic.name()))
                        ? message
                        : ClusterMessages.withoutPrivateConfigs(message));
        if (!summary) {
            return;
        }
        PartitionImage first = topic.partition(0);
        response.addPartitionCounts(topic.partitions().size());
        response.addReplicationFactors(
                first == null ? 0 : first.targetReplicas().size());
    }
}
