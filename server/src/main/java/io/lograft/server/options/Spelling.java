package io.lograft.server.options;

import io.lograft.base.EditDistance;
import java.util.Collection;
import java.util.Optional;

/** Finds the known word that a misspelt one probably stands for. */
final class Spelling {
    private static final int DISTANCE_MAX = 2;

    private Spelling() {}

    /** The nearest candidate within two edits (a third of a short word's length), the first of equals. */
    static Optional<String> closest(String word, Collection<String> candidates) {
        String best = null;
        int bestDistance = Math.min(DISTANCE_MAX, Math.max(1, word.length() / 3)) + 1;
        for (String candidate : candidates) {
            if (Math.abs(candidate.length() - word.length()) < bestDistance) {
                int distance = EditDistance.between(word, candidate);
                if (distance < bestDistance) {
                    best = candidate;
                    bestDistance = distance;
                }
            }
        }
        return Optional.ofNullable(best);
    }
}
