package io.lograft.dataplane.group;

import com.google.re2j.Pattern;
import io.lograft.dataplane.api.group.GroupCoordinator;
import io.lograft.dataplane.api.group.TopicCatalog;
import io.lograft.dataplane.api.transaction.TransactionCoordinator;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.TreeSet;

/** The topics whose names match a pattern, as far as they have been looked at. Owned by the partition's loop. */
final class PatternTopics {

    private static final int OVERHEAD_BYTES = 1_000;
    private static final int INSTRUCTION_BYTES = 120;
    private static final int NAME_BYTES = 48;

    private final Pattern pattern;
    private final Set<LiveGroup> users = new LinkedHashSet<>();
    private final Set<String> names = new TreeSet<>();
    private ArrayDeque<String> unmatched = new ArrayDeque<>();
    private boolean news = true;

    PatternTopics(String pattern) {
        this.pattern = Pattern.compile(pattern);
    }

    /** The groups that use it. */
    Set<LiveGroup> users() {
        return users;
    }

    /** Names that match. */
    Set<String> names() {
        return names;
    }

    /** Names to be looked at, for the first time or again. */
    void look(Collection<String> changed) {
        unmatched.addAll(changed);
    }

    /** Whether every name has been looked at. */
    boolean isMatched() {
        return unmatched.isEmpty();
    }

    void matchNext(TopicCatalog catalog) {
        String name = unmatched.remove();
        if (unmatched.isEmpty()) {
            // An ArrayDeque never shrinks.
            unmatched = new ArrayDeque<>();
        }
        if (name.equals(GroupCoordinator.TOPIC) || name.equals(TransactionCoordinator.TOPIC)) {
            return;
        }
        if (catalog.topic(name) == null) {
            news |= names.remove(name);
        } else if (names.contains(name) || pattern.matches(name)) {
            names.add(name);
            news = true;
        }
    }

    /** Whether there are other topics than when this was asked last, or other partitions. */
    boolean takeNews() {
        boolean told = news;
        news = false;
        return told;
    }

    /** Estimated heap use, assuming that all pending names match. */
    long bytes() {
        return OVERHEAD_BYTES
                + (long) INSTRUCTION_BYTES * pattern.programSize()
                + (long) NAME_BYTES * (names.size() + unmatched.size());
    }
}
