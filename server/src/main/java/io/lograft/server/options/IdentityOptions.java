package io.lograft.server.options;

import static io.lograft.features.api.option.Option.derived;
import static io.lograft.features.api.option.Option.fixed;

import io.lograft.features.api.option.Option;
import io.lograft.features.api.option.OptionSection;
import io.lograft.features.api.option.OptionTypes;
import io.lograft.metadata.identity.QuorumVoters;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Who the node is, and where it keeps what it must not lose. */
public final class IdentityOptions {
    public static final Option<Integer> NODE_ID = fixed(
            "node.id",
            OptionTypes.integer(0, Integer.MAX_VALUE),
            "1",
            "The node's ID. Must be unique in the cluster and must never change.");
    public static final Option<Set<String>> ROLES = fixed(
            "roles",
            OptionTypes.words(new LinkedHashSet<>(List.of("controller", "broker"))),
            "controller,broker",
            "The node's roles: controller (metadata quorum voter), broker (hosts partitions), or both.");
    public static final Option<QuorumVoters> QUORUM_VOTERS = derived(
            "quorum.voters",
            OptionTypes.voters(),
            "this node alone",
            "The initial voters of the metadata quorum and their Raft addresses. Must be the same on "
                    + "every node. The node port defaults to the Raft port minus one; override it after a slash. "
                    + "Voters added later with `lograft quorum add` need not be listed.");
    public static final Option<String> RACK = fixed(
            "rack",
            OptionTypes.text(128),
            "",
            "The node's failure domain. A partition's replicas are spread across racks, and consumers with the same client.rack read from this node.");
    public static final Option<Path> DATA_DIR = fixed(
            "data.dir",
            OptionTypes.directory(),
            "~/.lograft/server",
            "Base directory for all data, unless metadata.dir or data.dirs is set.");
    public static final Option<Path> METADATA_DIR = derived(
            "metadata.dir",
            OptionTypes.directory(),
            "metadata below data.dir",
            "Directory for a controller's Raft log and quorum identity.");
    public static final Option<List<Path>> DATA_DIRS = derived(
            "data.dirs",
            OptionTypes.directories(),
            "data below data.dir",
            "Directories for a broker's partitions, one per disk.");

    static final OptionSection SECTION = new OptionSection(
            "Identity and directories",
            List.of(NODE_ID, ROLES, QUORUM_VOTERS, RACK, DATA_DIR, METADATA_DIR, DATA_DIRS));

    private IdentityOptions() {}
}
