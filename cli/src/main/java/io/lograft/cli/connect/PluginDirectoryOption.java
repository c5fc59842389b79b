package io.lograft.cli.connect;

import io.lograft.cli.local.LocalCluster;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Where plugins are installed. */
final class PluginDirectoryOption {
    @Option(names = "--plugin-dir", paramLabel = "DIR", description = "Plugin directory. Default: ~/.lograft/plugins.")
    private @Nullable Path directory;

    boolean isDefault() {
        return directory == null;
    }

    Path directory() {
        return directory != null
                ? directory.toAbsolutePath().normalize()
                : LocalCluster.defaultDirectory().resolveSibling("plugins");
    }
}
