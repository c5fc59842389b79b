package io.lograft.schema.json;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Searches a list from where its last search succeeded, because two versions of a schema mostly keep their order. */
final class Cursor {
    private int last;

    <T> Optional<T> find(List<T> candidates, Predicate<T> wanted) {
        int start = last;
        for (int i = 0; i < candidates.size(); i++) {
            int index = (start + i) % candidates.size();
            if (wanted.test(candidates.get(index))) {
                last = index;
                return Optional.of(candidates.get(index));
            }
        }
        return Optional.empty();
    }
}
