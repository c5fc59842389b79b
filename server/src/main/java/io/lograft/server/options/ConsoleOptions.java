package io.lograft.server.options;

import io.lograft.features.api.option.Option;
import io.lograft.features.api.option.OptionSection;
import io.lograft.features.api.option.OptionType;
import io.lograft.features.api.option.OptionTypes;
import java.net.URI;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The web console and its JSON API on the HTTP port. */
@NullMarked
public final class ConsoleOptions {
    public static final Option<Boolean> ENABLED = Option.derived(
            "console.enabled",
            OptionTypes.bool(),
            "on for users who log in, and for everyone if bind.address is loopback",
            "Serve the web console and its API on http.port. With true, anyone who reaches the port acts as the anonymous user, unless the node requires a login.");

    public static final Option<List<String>> HOSTS = Option.derived(
            "console.hosts",
            OptionTypes.of(
                    "list",
                    "host names separated by commas",
                    "",
                    text -> Arrays.stream(text.split(",", -1))
                            .map(host -> OptionTypes.host().parse(host.strip()))
                            .toList()),
            "none",
            "Further host names by which the console and the schema registry may be reached without TLS. IP addresses, localhost and advertised.host always are.");
    public static final Option<URI> SQL_URL = Option.derived(
            "console.sql.url",
            url(),
            "none",
            "The SQL server to which the console passes its users' statements and logins.");
    public static final Option<URI> CONNECT_URL = Option.derived(
            "console.connect.url",
            url(),
            "none",
            "The Connect worker to which the console passes its users' requests and logins.");

    public static final Option<URI> REGISTRY_URL = Option.derived(
            "console.schema.registry.url",
            url(),
            "the cluster's own registry",
            "Another schema registry, with which the console decodes records. Every user of the console can then learn the field names of its schemas.");

    public static final Option<Path> REGISTRY_LOGIN_FILE = Option.derived(
            "console.schema.registry.login.file",
            OptionTypes.file(),
            "no login",
            "A file with USER:PASSWORD for that registry.");

    static final OptionSection SECTION = new OptionSection(
            "Web console", List.of(ENABLED, HOSTS, SQL_URL, CONNECT_URL, REGISTRY_URL, REGISTRY_LOGIN_FILE));

    private ConsoleOptions() {}

    private static OptionType<URI> url() {
        return OptionTypes.of("URL", "http://HOST:PORT or https://HOST:PORT", "", text -> {
            URI url = text.matches("https?://[\\w.:\\[\\]-]+/?") ? URI.create(text.replaceFirst("/$", "")) : null;
            if (url == null || url.getHost() == null || url.getPort() > 65_535) {
                throw new IllegalArgumentException("is not a valid server URL");
            }
            return url;
        });
    }
}
