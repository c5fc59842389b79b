package io.lograft.kafka.config;

import io.lograft.kafka.request.AdminError;
import io.lograft.proto.v1.ConfigResource;
import io.lograft.proto.v1.Error;
import org.apache.kafka.common.protocol.Errors;

/** A config resource as Kafka names it. A broker with an empty name stands for the cluster's defaults. */
record ConfigTarget(byte type, String name) {
    static final byte TOPIC = 2;
    static final byte BROKER = 4;
    static final byte LOGGERS = 8;
    static final byte CLIENT_METRICS = 16;
    static final byte GROUP = 32;

    boolean isCluster() {
        return type == BROKER && name.isEmpty();
    }

    AdminError check() {
        return switch (type) {
            case TOPIC, GROUP ->
                name.isEmpty()
                        ? AdminError.invalid("the resource has no name; name a topic or group")
                        : AdminError.NONE;
            case BROKER, LOGGERS ->
                isCluster() || (name.matches("[0-9]{1,10}") && Long.parseLong(name) <= Integer.MAX_VALUE)
                        ? AdminError.NONE
                        : AdminError.invalid("a broker is named by its ID, not by '" + name + "'");
            default ->
                AdminError.invalid(
                        "resource type " + type + " is not supported; use topics, brokers, broker loggers or groups");
        };
    }

    int brokerId() {
        return Integer.parseInt(name);
    }

    ConfigResource resource() {
        ConfigResource.Builder resource = ConfigResource.newBuilder();
        return switch (type) {
            case TOPIC -> resource.setTopic(name).build();
            case GROUP -> resource.setGroup(name).build();
            default -> (isCluster() ? resource.setCluster(true) : resource.setBroker(brokerId())).build();
        };
    }

    AdminError translate(Error error) {
        return switch (type) {
            case TOPIC -> AdminError.ofTopic(error);
            case GROUP -> AdminError.of(error, Errors.GROUP_AUTHORIZATION_FAILED);
            default -> AdminError.ofCluster(error).replacing(Errors.BROKER_ID_NOT_REGISTERED, Errors.INVALID_REQUEST);
        };
    }
}
