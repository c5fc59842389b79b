package io.lograft.broker.admin;

import io.lograft.base.CallHandler;
import io.lograft.base.CallReply;
import io.lograft.base.Closed;
import io.lograft.base.EventLoop;
import io.lograft.broker.metadata.Barrier;
import io.lograft.broker.metadata.MetadataView;
import io.lograft.broker.request.Handler;
import io.lograft.broker.request.Request;
import io.lograft.dataplane.api.group.KafkaTimeouts;
import io.lograft.metadata.image.GroupSettings;
import io.lograft.metadata.op.DescribeConfig;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.ConfigEntry;
import io.lograft.proto.v1.ConfigSource;
import io.lograft.proto.v1.DescribeConfigRequest;
import io.lograft.proto.v1.DescribeConfigResponse;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Lists settings as of everything committed, if a controller can be asked; of a broker also what it was started with, if it
 * answers. Thread-safe.
 */
public final class DescribeConfigService implements Handler<DescribeConfigRequest, DescribeConfigResponse> {
    private final Barrier barrier;
    private final MetadataView view;
    private final BrokerCalls brokers;
    private final Supplier<KafkaTimeouts> groupDefaults;

    public DescribeConfigService(
            Barrier barrier, MetadataView view, BrokerCalls brokers, Supplier<KafkaTimeouts> groupDefaults) {
        this.groupDefaults = groupDefaults;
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
            } else if (request.getResource().hasGroup()) {
                reply.reply(withGroupDefaults(response));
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

    /** A group's settings default to this node's options. */
    private DescribeConfigResponse withGroupDefaults(DescribeConfigResponse group) {
        KafkaTimeouts timeouts = groupDefaults.get();
        Map<String, Long> defaults = Map.of(
                GroupSettings.SESSION_TIMEOUT, timeouts.consumerSessionMs(),
                GroupSettings.HEARTBEAT_INTERVAL, timeouts.consumerHeartbeatMs());
        DescribeConfigResponse.Builder completed = group.toBuilder();
        for (ConfigEntry.Builder setting : completed.getEntriesBuilderList()) {
            Long option = defaults.get(setting.getName());
            if (option != null) {
                setting.setDefaultValue(option.toString())
                        .setValue(setting.getIsSet() ? setting.getValue() : option.toString());
            }
        }
        return completed.build();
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
