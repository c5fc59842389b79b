package io.lograft.dataplane.group;

import io.lograft.base.Timer;
import io.lograft.dataplane.group.op.Outcome;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Member IDs that were handed out and have not joined yet. They count against the node's budget. Owned by the partition's loop. */
@NullMarked
final class PendingMembers {
    /** Includes the group's own objects, which a pending member can be the only reason to keep. */
    private static final int OVERHEAD_BYTES = 1_200;

    private final String group;
    private final GroupShard owner;
    private final Runnable onRemoved;
    private final Map<String, Timer> expiries = new HashMap<>();

    PendingMembers(String group, GroupShard owner, Runnable onRemoved) {
        this.group = group;
        this.owner = owner;
        this.onRemoved = onRemoved;
    }

    Set<String> ids() {
        return expiries.keySet();
    }

    Outcome add(String id, long sessionTimeoutMs, boolean groupExists) {
        Outcome admitted = owner.budget().admit(StateBudget.Priority.ADMISSION, groupExists, bytes(id));
        if (admitted.done()) {
            expiries.put(id, owner.loop().schedule(sessionTimeoutMs, () -> remove(id)));
            owner.chargePending(bytes(id));
        }
        return admitted;
    }

    void remove(String id) {
        Timer expiry = expiries.remove(id);
        if (expiry != null) {
            expiry.cancel();
            owner.chargePending(-bytes(id));
            onRemoved.run();
        }
    }

    private long bytes(String id) {
        return OVERHEAD_BYTES + (long) Character.BYTES * (id.length() + group.length());
    }
}
