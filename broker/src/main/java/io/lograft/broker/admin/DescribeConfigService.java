package io.lograft.broker.admin;

import io.lograft.base.CallHandler;
import io.lograft.base.CallReply;
import io.lograft.base.Closed;
import io.lograft.base.EventLoop;
import io.lograft.broker.metadata.Barrier;
import io.lograft.broker.metadata.MetadataView;
import io.lograft.broker.request.Handler;
import io.lograft.broker.request.Request;
import io.lograft.metadata.image.BrokerImage;
import io.lograft.metadata.op.DescribeConfig;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.ConfigEntry;
import io.lograft.proto.v1.ConfigSource;
import io.lograft.proto.v1.DescribeConfigRequest;
import io.lograft.proto.v1.DescribeConfigResponse;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Lists settings as of everything committed, if a controller can be asked; of a broker also what it was started with, if it
 * answers. Thread-safe.
 */
public final class DescribeConfigService implements Handler<DescribeConfigRequest, DescribeConfigResponse> {
    private final Barrier barrier;
    private final MetadataView view;
    private final BrokerCalls brokers;

    public DescribeConfigService(Barrier barrier, MetadataView view, BrokerCalls brokers) {
        this.barrier = barrier;
        this.view = view;
        this.brokers = brokers;
    }

    @Override
    public void handle(DescribeConfigRequest request, Request context, CallReply<DescribeConfigResponse> reply) {
        EventLoop loop = context.loop();
        barrier.pass(loop, () -> {
            DescribeConfigResponse response = DescribeConfig.describe(view.image(), request);
            if (request.getResource().hasBroker() && !response.hasError()) {
                complete(request, response, loop, reply::reply);
            } else if (request.getResource().hasGroup() && !response.hasError()) {
                addGroupDefaults(response, loop, reply::reply);
            } else {
                reply.reply(response);
            }
        });
    }

    private void complete(
            DescribeConfigRequest request,
            DescribeConfigResponse live,
            EventLoop loop,
            Consumer<DescribeConfigResponse> then) {
        brokers.ask(request.getResource().getBroker(), Rpc.DESCRIBE_CONFIG, request, loop, new CallHandler<>() {
            @Override
            public void onReply(DescribeConfigResponse started) {
                then.accept(merged(started, live, view.image().clusterConfigs()));
            }

            @Override
            public void onFailure(Closed down) {
                then.accept(live);
            }
        });
    }

    /** A group's settings default to the brokers' options of the same name after "group.". */
    private void addGroupDefaults(DescribeConfigResponse group, EventLoop loop, Consumer<DescribeConfigResponse> then) {
        int broker = view.image().brokers().stream()
                .filter(BrokerImage::active)
                .mapToInt(BrokerImage::id)
                .findFirst()
                .orElse(-1);
        DescribeConfigRequest.Builder options =
                DescribeConfigRequest.newBuilder().setPlainValues(true);
        options.getResourceBuilder().setBroker(broker);
        complete(options.build(), DescribeConfigResponse.getDefaultInstance(), loop, started -> {
            DescribeConfigResponse.Builder completed = group.toBuilder();
            for (ConfigEntry.Builder setting : completed.getEntriesBuilderList()) {
                started.getEntriesList().stream()
                        .filter(option -> option.getName().equals("group." + setting.getName()))
                        .forEach(option -> setting.setDefaultValue(option.getValue())
                                .setValue(setting.getIsSet() ? setting.getValue() : option.getValue()));
            }
            then.accept(completed.build());
        });
    }

    /** What is set in the metadata goes before what the broker was started with. */
    private static DescribeConfigResponse merged(
            DescribeConfigResponse started, DescribeConfigResponse live, Map<String, String> cluster) {
        TreeMap<String, ConfigEntry> entries = new TreeMap<>();
        started.getEntriesList().forEach(entry -> entries.put(entry.getName(), entry));
        cluster.forEach((name, value) -> entries.computeIfPresent(
                name,
                (same, own) -> own.toBuilder()
                        .setValue(value)
                        .setSource(ConfigSource.CONFIG_SOURCE_CLUSTER)
                        .clearSourceDetail()
                        .build()));
        for (ConfigEntry entry : live.getEntriesList()) {
            boolean set = entry.getSource() != ConfigSource.CONFIG_SOURCE_DEFAULT;
            entries.merge(entry.getName(), entry, (own, ofCluster) -> set ? ofCluster : own);
        }
        return DescribeConfigResponse.newBuilder()
                .addAllEntries(entries.values())
                .build();
    }
}
