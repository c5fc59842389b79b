package io.lograft.diagnostics.health;

/** What a finding means for the cluster, the worse the later. */
public enum Severity {
    /** Everything works; something could be better. */
    HINT,
    /** Something could not be checked. */
    UNKNOWN,
    /** Redundancy is missing, or a feature does not do its work. */
    DEGRADED,
    /** Some records cannot be written or read now, or nothing can be changed. */
    CRITICAL
}
