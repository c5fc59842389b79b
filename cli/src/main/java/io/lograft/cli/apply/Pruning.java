package io.lograft.cli.apply;

import java.util.Set;

/**
 * What may be deleted because the files do not list it.
 *
 * @param mirrors the mirror topics that may be too
 */
record Pruning(boolean enabled, Set<String> mirrors) {
    static final String MIRRORS = "--prune-mirrors";
    static final Pruning OFF = new Pruning(false, Set.of());
    static final Pruning ON = new Pruning(true, Set.of());
}
