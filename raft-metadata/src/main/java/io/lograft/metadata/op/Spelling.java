package io.lograft.metadata.op;

import io.lograft.base.EditDistance;
import java.util.Collection;
import java.util.Locale;

/** Guesses which known name an unknown one was meant to be. Pure. */
final class Spelling {
    private static final int LENGTH_MAX = 64;

    private Spelling() {}

    /** The closest known name if it differs by at most a third of its letters; null if none does. */
    static String closest(String name, Collection<String> known) {
        if (name.length() > LENGTH_MAX) {
            return null;
        }
        String best = null;
        int bestDistance = Integer.MAX_VALUE;
        for (String candidate : known) {
            int distance = EditDistance.between(letters(name), letters(candidate));
            if (distance < bestDistance && distance <= candidate.length() / 3) {
                best = candidate;
                bestDistance = distance;
            }
        }
        return best;
    }

    private static String letters(String name) {
        return name.toLowerCase(Locale.ROOT).replace('_', '.').replace('-', '.');
    }
}
