package io.lograft.schema.pattern;

import io.lograft.schema.model.Steps;
import java.util.Arrays;
import java.util.BitSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Matches a pattern without backreferences against one text. Each term maps the ascending positions at which it may start to
 * those at which it then ends, so nothing is tried twice and no repetition is written out. Searching backward, positions count
 * from the end.
 */
final class PositionSearch {
    private static final int[] NOWHERE = {};

    /** Bounds the memory for the positions that enclosing terms keep. */
    private static final int HELD_PER_CHARACTER = 4;

    private static final int HELD_FREE = 1 << 20;

    private final int[] text;
    private final Steps steps;
    private final IdentityHashMap<Term, BitSet> looks = new IdentityHashMap<>(2);
    private long held;

    private PositionSearch(int[] text, Steps steps) {
        this.text = text;
        this.steps = steps;
    }

    static boolean finds(Term pattern, int[] text, Steps steps) {
        PositionSearch search = new PositionSearch(text, steps);
        boolean anchored = pattern instanceof Term.Sequence sequence
                && !sequence.terms().isEmpty()
                && sequence.terms().get(0) == Term.Anchor.START;
        return search.ends(pattern, anchored ? new int[] {0} : search.everywhere(), false).length > 0;
    }

    private int[] everywhere() {
        return IntStream.rangeClosed(0, text.length).toArray();
    }

    private int[] ends(Term term, int[] starts, boolean backward) {
        steps.takeSmall(1L + starts.length);
        if (term instanceof Term.Chars set) {
            return run(set, 1, 1, starts, backward);
        }
        if (term instanceof Term.Sequence sequence) {
            List<Term> terms = sequence.terms();
            int[] reached = starts;
            for (int i = 0; i < terms.size() && reached.length > 0; i++) {
                reached = nested(terms.get(backward ? terms.size() - 1 - i : i), reached, starts, backward);
            }
            return reached;
        }
        if (term instanceof Term.Choice choice) {
            int[] reached = NOWHERE;
            for (Term branch : choice.branches()) {
                reached = union(reached, nested(branch, starts, reached, backward));
            }
            return reached;
        }
        if (term instanceof Term.Repeat repeat) {
            return repeat.body() instanceof Term.Chars set
                    ? run(set, repeat.min(), repeat.max(), starts, backward)
                    : repeat(repeat, starts, backward);
        }
        return term instanceof Term.Group group ? ends(group.body(), starts, backward) : where(term, starts, backward);
    }

    private int[] nested(Term term, int[] starts, int[] kept, boolean backward) {
        hold(kept.length);
        int[] ends = ends(term, starts, backward);
        held -= kept.length;
        return ends;
    }

    private void hold(int positions) {
        held += positions;
        if (held > HELD_FREE + (long) HELD_PER_CHARACTER * text.length) {
            throw steps.exhausted();
        }
    }

    private int[] where(Term assertion, int[] starts, boolean backward) {
        BitSet found = assertion instanceof Term.Look look ? positionsOf(look) : null;
        int[] kept = new int[starts.length];
        int count = 0;
        for (int start : starts) {
            int at = backward ? text.length - start : start;
            if (found != null ? found.get(at) : ((Term.Anchor) assertion).holds(text, at)) {
                kept[count++] = start;
            }
        }
        return first(kept, count);
    }

    /** A lookahead holds where its body ends if it is matched backward from anywhere. */
    private BitSet positionsOf(Term.Look look) {
        BitSet found = looks.get(look);
        if (found == null) {
            hold(text.length / Integer.SIZE);
            int[] starts = everywhere();
            found = new BitSet(starts.length);
            for (int end : nested(look.body(), starts, starts, !look.behind())) {
                found.set(look.behind() ? end : text.length - end);
            }
            if (look.negated()) {
                found.flip(0, starts.length);
            }
            looks.put(look, found);
        }
        return found;
    }

    /** Repeats one set in a single pass: all code points from the current start to {@code scanned} are members. */
    private int[] run(Term.Chars set, int min, int max, int[] starts, boolean backward) {
        int[] ends = new int[starts.length];
        int count = 0;
        int scanned = 0;
        for (int start : starts) {
            long limit = Math.min(text.length, (long) start + max);
            for (scanned = Math.max(scanned, start); scanned < limit; scanned++) {
                steps.takeSmall(set.cost());
                if (!set.members().test(text[backward ? text.length - 1 - scanned : scanned])) {
                    break;
                }
            }
            for (long end = Math.max((long) start + min, count == 0 ? 0 : ends[count - 1] + 1); end <= scanned; end++) {
                ends = count < ends.length ? ends : Arrays.copyOf(ends, 2 * count + 16);
                ends[count++] = (int) end;
            }
        }
        return first(ends, count);
    }

    private int[] repeat(Term.Repeat repeat, int[] starts, boolean backward) {
        int[] frontier = starts;
        for (int i = 0; i < repeat.min() && frontier.length > 0; i++) {
            int[] next = nested(repeat.body(), frontier, starts, backward);
            if (Arrays.equals(next, frontier)) {
                break;
            }
            frontier = next;
        }
        if (frontier.length == 0 || repeat.min() == repeat.max()) {
            return frontier;
        }
        // Beyond the minimum, a position that fewer repetitions reach can do all that it could after more.
        int origin = frontier[0];
        BitSet reached = new BitSet();
        frontier = added(frontier, reached, origin);
        for (int i = repeat.min(); i < repeat.max() && frontier.length > 0; i++) {
            frontier = added(nested(repeat.body(), frontier, starts, backward), reached, origin);
        }
        steps.takeSmall(reached.length() / Long.SIZE);
        return reached.stream().map(offset -> origin + offset).toArray();
    }

    private static int[] added(int[] positions, BitSet reached, int origin) {
        int[] fresh = new int[positions.length];
        int count = 0;
        for (int position : positions) {
            if (!reached.get(position - origin)) {
                reached.set(position - origin);
                fresh[count++] = position;
            }
        }
        return first(fresh, count);
    }

    private int[] union(int[] left, int[] right) {
        if (left.length == 0 || right.length == 0) {
            return left.length == 0 ? right : left;
        }
        steps.takeSmall((long) left.length + right.length);
        int[] both = new int[left.length + right.length];
        int count = 0;
        for (int i = 0, j = 0; i < left.length || j < right.length; count++) {
            both[count] = j == right.length || (i < left.length && left[i] < right[j]) ? left[i] : right[j];
            i += i < left.length && left[i] == both[count] ? 1 : 0;
            j += j < right.length && right[j] == both[count] ? 1 : 0;
        }
        return first(both, count);
    }

    private static int[] first(int[] positions, int count) {
        return count == positions.length ? positions : Arrays.copyOf(positions, count);
    }
}
