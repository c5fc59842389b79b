package io.lograft.schema.pattern;

import io.lograft.schema.model.Steps;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/**
 * Matches a pattern with backreferences against one text, as ECMA-262 defines it. {@code rest} matches what follows a term, and
 * runs only from the stack of open attempts, so the thread's stack grows with the pattern's nesting alone.
 */
final class Backtracking {
    private static final int UNSET = -1;

    /** Each open attempt keeps a copy of the captures. */
    static final int GROUPS_MAX = 200;

    private static final int BYTES_PER_TERM = 80;
    private static final int HELD_BYTES_MAX = 32 << 20;

    private final PatternParser.Parsed pattern;
    private final int[] text;
    private final Steps steps;
    private final Deque<Attempt> open = new ArrayDeque<>();

    /** The start and the end of each group. Replaced on each change, so that a failed attempt can restore it. */
    private int[] captures;

    /** An estimate of the memory that the open attempts keep. */
    private long heldBytes;

    private final class Attempt {
        final int[] savedCaptures = captures;
        final long savedBytes = heldBytes;
        final IntConsumer rest;
        final int at;

        Attempt(IntConsumer rest, int at) {
            this.rest = rest;
            this.at = at;
        }

        void run() {
            captures = savedCaptures;
            heldBytes = savedBytes;
            rest.accept(at);
        }
    }

    private Backtracking(PatternParser.Parsed pattern, int[] text, Steps steps) {
        this.pattern = pattern;
        this.text = text;
        this.steps = steps;
        this.captures = new int[2 * pattern.groupCount()];
        steps.takeSmall(captures.length);
        Arrays.fill(captures, UNSET);
    }

    static boolean finds(PatternParser.Parsed pattern, int[] text, Steps steps) {
        Backtracking search = new Backtracking(pattern, text, steps);
        return IntStream.rangeClosed(0, text.length).anyMatch(start -> search.matches(pattern.term(), start, 1));
    }

    /** {@code direction} is 1, or -1 within a lookbehind. Only a match changes the captures. */
    private boolean matches(Term term, int at, int direction) {
        boolean[] found = {false};
        int outer = open.size();
        // If all else fails, this restores the state.
        attempt(end -> {}, at);
        match(term, at, direction, end -> found[0] = true);
        while (open.size() > outer) {
            Attempt next = open.pop();
            if (!found[0]) {
                next.run();
            }
        }
        return found[0];
    }

    /** The attempt that is added last runs first. */
    private void attempt(IntConsumer rest, int at) {
        steps.takeSmall(1);
        open.push(new Attempt(rest, at));
    }

    private void match(Term term, int at, int direction, IntConsumer rest) {
        steps.takeSmall(2);
        hold(BYTES_PER_TERM);
        if (term instanceof Term.Sequence sequence) {
            sequence(sequence.terms(), 0, at, direction, rest);
        } else if (term instanceof Term.Choice choice) {
            choice(choice.branches(), 0, at, direction, rest);
        } else if (term instanceof Term.Repeat repeat) {
            if (repeat.body() instanceof Term.Chars set) {
                run(set, repeat, at, direction, rest);
            } else {
                repeat(repeat, 0, at, direction, rest);
            }
        } else if (term instanceof Term.Group group) {
            match(group.body(), at, direction, end -> {
                copyCaptures();
                captures[2 * group.number()] = Math.min(at, end);
                captures[2 * group.number() + 1] = Math.max(at, end);
                attempt(rest, end);
            });
        } else {
            int end = end(term, at, direction);
            if (end != UNSET) {
                attempt(rest, end);
            }
        }
    }

    /** Of a term that matches in at most one way; {@code UNSET} if it does not. */
    private int end(Term term, int at, int direction) {
        if (term instanceof Term.Chars set) {
            return isMember(set, at, direction) ? at + direction : UNSET;
        }
        if (term instanceof Term.Look look) {
            return matches(look.body(), at, look.behind() ? -1 : 1) != look.negated() ? at : UNSET;
        }
        if (term instanceof Term.Backreference reference) {
            return endOfCopy(reference, at, direction);
        }
        return ((Term.Anchor) term).holds(text, at) ? at : UNSET;
    }

    private boolean isMember(Term.Chars set, int at, int direction) {
        steps.takeSmall(set.cost());
        int index = direction > 0 ? at : at - 1;
        return index >= 0 && index < text.length && set.members().test(text[index]);
    }

    private void sequence(List<Term> terms, int done, int at, int direction, IntConsumer rest) {
        if (done == terms.size()) {
            attempt(rest, at);
        } else {
            match(
                    terms.get(direction > 0 ? done : terms.size() - 1 - done),
                    at,
                    direction,
                    end -> sequence(terms, done + 1, end, direction, rest));
        }
    }

    private void choice(List<Term> branches, int index, int at, int direction, IntConsumer rest) {
        if (index + 1 < branches.size()) {
            attempt(start -> choice(branches, index + 1, start, direction, rest), at);
        }
        match(branches.get(index), at, direction, rest);
    }

    /** Keeps one open attempt for all repetitions. */
    private void run(Term.Chars set, Term.Repeat repeat, int at, int direction, IntConsumer rest) {
        int wanted = repeat.greedy() ? repeat.max() : repeat.min();
        int count = 0;
        while (count < wanted && isMember(set, at + direction * count, direction)) {
            count++;
        }
        if (count >= repeat.min()) {
            runOf(count, set, repeat, at, direction, rest);
        }
    }

    private void runOf(int count, Term.Chars set, Term.Repeat repeat, int at, int direction, IntConsumer rest) {
        int end = at + direction * count;
        if (repeat.greedy() ? count > repeat.min() : count < repeat.max() && isMember(set, end, direction)) {
            attempt(next -> runOf(next, set, repeat, at, direction, rest), repeat.greedy() ? count - 1 : count + 1);
        }
        attempt(rest, end);
    }

    private void repeat(Term.Repeat repeat, int done, int at, int direction, IntConsumer rest) {
        boolean enough = done >= repeat.min();
        if (enough && repeat.greedy()) {
            attempt(rest, at);
        }
        if (done < repeat.max()) {
            attempt(
                    start -> {
                        copyCaptures();
                        Arrays.fill(captures, 2 * repeat.firstGroup(), 2 * repeat.endGroup(), UNSET);
                        match(repeat.body(), start, direction, end -> {
                            if (!enough || end != start) {
                                repeat(repeat, done + 1, end, direction, rest);
                            }
                        });
                    },
                    at);
        }
        if (enough && !repeat.greedy()) {
            attempt(rest, at);
        }
    }

    private int endOfCopy(Term.Backreference reference, int at, int direction) {
        int start = 0;
        int length = 0;
        for (int group : pattern.groups().getOrDefault(reference.group(), List.of())) {
            steps.takeSmall(1);
            if (captures[2 * group] != UNSET) {
                start = captures[2 * group];
                length = captures[2 * group + 1] - start;
            }
        }
        int from = direction > 0 ? at : at - length;
        if (from < 0 || from + length > text.length) {
            return UNSET;
        }
        for (int i = 0; i < length; i++) {
            steps.takeSmall(1);
            int wanted = text[start + i];
            int found = text[from + i];
            if (wanted != found && !(reference.ignoresCase() && CharSets.folded(wanted) == CharSets.folded(found))) {
                return UNSET;
            }
        }
        return at + direction * length;
    }

    private void copyCaptures() {
        steps.takeSmall(captures.length);
        hold(Integer.BYTES * captures.length);
        captures = captures.clone();
    }

    private void hold(int bytes) {
        heldBytes += bytes;
        if (heldBytes > HELD_BYTES_MAX) {
            throw steps.exhausted();
        }
    }
}
