package io.lograft.bench.security;

import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The command behind {@code bench/security}. */
@Command(
        name = "bench/security",
        mixinStandardHelpOptions = true,
        showDefaultValues = true,
        scope = CommandLine.ScopeType.INHERIT,
        subcommands = {AclCost.class, QuotaAccuracy.class},
        description = "Measure three nodes with TLS and ACLs.")
public final class SecurityMain {
    private SecurityMain() {}

    public static void main(String[] args) {
        System.exit(new CommandLine(new SecurityMain()).execute(args));
    }
}
