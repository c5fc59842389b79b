package io.lograft.cli.common;

import picocli.CommandLine.Option;

/** {@code --dry-run} of a command that changes something. */
public final class DryRunOption {
    @Option(names = "--dry-run", description = "Validate and print the changes without applying them.")
    private boolean dryRun;

    public boolean isSet() {
        return dryRun;
    }

    /** What to say: what was done, or what would have been. */
    public String outcome(String done, String would) {
        return dryRun ? "dry run: would " + would + "; nothing was changed" : done;
    }
}
