package io.lograft.cli.link;

import io.lograft.proto.v1.ClusterLink;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** What a link reads. */
final class SourceOptions {
    @Option(
            names = "--from",
            required = true,
            paramLabel = "BOOTSTRAP",
            description = "Brokers of the source, as HOST:PORT separated by commas.")
    private String from = "";

    @Option(
            names = "--topics",
            paramLabel = "REGEX",
            description = "A pattern for whole topic names. Default: all but those that begin with __.")
    private String topics = "";

    @Option(
            names = "--source-config",
            paramLabel = "FILE",
            description = "A Kafka client's properties file with the TLS and login settings for the source.")
    private @Nullable Path config;

    @Option(names = "--acls", description = "Also copy the ACLs of these topics, of groups and of transactional IDs.")
    private boolean acls;

    @Option(names = "--schemas", description = "Also copy the schemas at the schema.registry.url of --source-config.")
    private boolean schemas;

    ClusterLink.Builder link() {
        return ClusterLink.newBuilder()
                .setBootstrapServers(from)
                .setTopics(topics)
                .setAcls(acls)
                .setSchemas(schemas);
    }

    Map<String, String> config() throws IOException {
        return SourceConfig.read(config);
    }
}
