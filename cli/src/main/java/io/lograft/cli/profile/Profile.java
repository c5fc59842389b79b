package io.lograft.cli.profile;

/**
 * How to connect to one cluster.
 *
 * @param bootstrapServer comma-separated {@code host:port}
 * @param commandConfig the path of a Kafka client properties file; null for none
 */
public record Profile(String name, String bootstrapServer, String commandConfig) {
    public Profile(String name, String bootstrapServer) {
        this(name, bootstrapServer, null);
    }
}
