package io.lograft.dataplane.api.group;

/** A group in a list. */
public record GroupSummary(String group, GroupPhase phase, GroupType type, String protocolType, int members) {
    public GroupState state() {
        return phase.state();
    }
}
