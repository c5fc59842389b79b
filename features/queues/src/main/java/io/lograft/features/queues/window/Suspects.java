package io.lograft.features.queues.window;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A window's records whose last delivery ended without an answer. A worker does not say which record it has begun, so any of them may have crashed
 * it. A worker gets one suspect at a time, and only a suspect is charged for a missing answer. Not thread-safe.
 */
final class Suspects {
    /** In the order in which they became available, so that one that keeps failing goes last. {@link #next} removes those that no longer are. */
    private final ArrayDeque<Slot> available = new ArrayDeque<>(0);

    private final List<Slot> held = new ArrayList<>(0);

    /** Workers that finish their other records in order to take a suspect. */
    private final Set<Holder> awaiting = new LinkedHashSet<>(0);

    void onAvailable(Slot slot) {
        available.add(slot);
    }

    void onUnlocked(Slot slot) {
        held.remove(slot);
    }

    /** The suspect that is delivered next. */
    @Nullable
    Slot next() {
        for (Iterator<Slot> each = available.iterator(); each.hasNext(); ) {
            Slot slot = each.next();
            if (!slot.suspect || slot.state != Slot.State.AVAILABLE) {
                each.remove();
            } else if (slot.isDeliverable()) {
                return slot;
            }
        }
        return null;
    }

    /** Returns false if the suspect must be {@code alone} with the worker, and that still holds other records. */
    boolean give(Slot slot, Holder holder, boolean alone) {
        if (alone && holder.holdsRecords()) {
            pause(holder);
            return false;
        }
        holder.onSuspect(slot, alone);
        awaiting.remove(holder);
        available.remove(slot);
        held.add(slot);
        return true;
    }

    /** The worker gets no other record of this node until it has taken one of these suspects, or none is left. */
    void pause(Holder holder) {
        holder.await(this);
        awaiting.add(holder);
    }

    List<Slot> held() {
        return List.copyOf(held);
    }

    /** Lets the waiting workers take other records if no suspect is left for them. */
    void review() {
        if (!awaiting.isEmpty() && next() == null) {
            List.copyOf(awaiting).forEach(this::dismiss);
        }
    }

    void dismiss(Holder holder) {
        if (awaiting.remove(holder)) {
            holder.stopAwaiting(this);
        }
    }
}
