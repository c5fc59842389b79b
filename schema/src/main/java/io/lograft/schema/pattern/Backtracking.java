package io.lograft.schema.pattern;

import io.lograft.schema.model.Steps;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** Matches a pattern with backreferences against one text, as ECMA-262 defines it. {@code rest} matches what follows a term. */
final class Backtracking {
    private static final int UNSET = -1;

    /** Each open attempt keeps a copy of the captures. */
    static final int GROUPS_MAX = 200;

    private final PatternParser.Parsed pattern;
    private final int[] text;
    private final Steps steps;

    /** The start and the end of each group. Replaced on each change, so that a failed attempt can restore it. */
    private int[] captures;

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
        try {
            return IntStream.rangeClosed(0, text.length)
                    .anyMatch(start -> search.matches(pattern.term(), start, 1, end -> true));
        } catch (StackOverflowError tooLong) {
            throw steps.exhausted();
        }
    }

    /** {@code direction} is 1, or -1 within a lookbehind. */
    private boolean matches(Term term, int at, int direction, IntPredicate rest) {
        steps.takeSmall(2);
        if (term instanceof Term.Chars set) {
            return isMember(set, at, direction) && rest.test(at + direction);
        }
        if (term instanceof Term.Sequence sequence) {
            return sequence(sequence.terms(), 0, at, direction, rest);
        }
        if (term instanceof Term.Choice choice) {
            for (Term branch : choice.branches()) {
                if (matches(branch, at, direction, rest)) {
                    return true;
                }
            }
            return false;
        }
        if (term instanceof Term.Repeat repeat) {
            return repeat.body() instanceof Term.Chars set
                    ? run(set, repeat, at, direction, rest)
                    : repeat(repeat, 0, at, direction, rest);
        }
        if (term instanceof Term.Group group) {
            return matches(group.body(), at, direction, end -> {
                int[] changed = copy();
                changed[2 * group.number()] = Math.min(at, end);
                changed[2 * group.number() + 1] = Math.max(at, end);
                return with(changed, end, rest);
            });
        }
        if (term instanceof Term.Look look) {
            int[] before = captures;
            boolean found = matches(look.body(), at, look.behind() ? -1 : 1, end -> true);
            int[] after = captures;
            captures = before;
            return found != look.negated() && with(after, at, rest);
        }
        return term instanceof Term.Backreference reference
                ? repeats(reference, at, direction, rest)
                : ((Term.Anchor) term).holds(text, at) && rest.test(at);
    }

    private boolean isMember(Term.Chars set, int at, int direction) {
        steps.takeSmall(set.cost());
        int index = direction > 0 ? at : at - 1;
        return index >= 0 && index < text.length && set.members().test(text[index]);
    }

    private boolean sequence(List<Term> terms, int done, int at, int direction, IntPredicate rest) {
        return done == terms.size()
                ? rest.test(at)
                : matches(
                        terms.get(direction > 0 ? done : terms.size() - 1 - done),
                        at,
                        direction,
                        end -> sequence(terms, done + 1, end, direction, rest));
    }

    /** Needs no stack for each repetition. */
    private boolean run(Term.Chars set, Term.Repeat repeat, int at, int direction, IntPredicate rest) {
        int count = 0;
        while (true) {
            if (!repeat.greedy() && count >= repeat.min() && rest.test(at + direction * count)) {
                return true;
            }
            if (count == repeat.max() || !isMember(set, at + direction * count, direction)) {
                break;
            }
            count++;
        }
        for (; repeat.greedy() && count >= repeat.min(); count--) {
            if (rest.test(at + direction * count)) {
                return true;
            }
        }
        return false;
    }

    private boolean repeat(Term.Repeat repeat, int done, int at, int direction, IntPredicate rest) {
        boolean enough = done >= repeat.min();
        if (enough && !repeat.greedy() && rest.test(at)) {
            return true;
        }
        if (done < repeat.max()) {
            int[] cleared = copy();
            Arrays.fill(cleared, 2 * repeat.firstGroup(), 2 * repeat.endGroup(), UNSET);
            IntPredicate again = end -> !(enough && end == at) && repeat(repeat, done + 1, end, direction, rest);
            if (with(cleared, at, start -> matches(repeat.body(), start, direction, again))) {
                return true;
            }
        }
        return enough && repeat.greedy() && rest.test(at);
    }

    private boolean repeats(Term.Backreference reference, int at, int direction, IntPredicate rest) {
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
            return false;
        }
        for (int i = 0; i < length; i++) {
            steps.takeSmall(1);
            int wanted = text[start + i];
            int found = text[from + i];
            if (wanted != found && !(reference.ignoresCase() && CharSets.folded(wanted) == CharSets.folded(found))) {
                return false;
            }
        }
        return rest.test(at + direction * length);
    }

    private int[] copy() {
        steps.takeSmall(captures.length);
        return captures.clone();
    }

    private boolean with(int[] changed, int at, IntPredicate rest) {
        int[] before = captures;
        captures = changed;
        if (rest.test(at)) {
            return true;
        }
        captures = before;
        return false;
    }
}
