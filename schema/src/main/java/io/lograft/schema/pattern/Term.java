package io.lograft.schema.pattern;

import java.util.List;
import java.util.function.IntPredicate;

/** A part of a parsed pattern. Texts are arrays of code points, and a position lies before the code point of its index. */
sealed interface Term {
    int UNBOUNDED = Integer.MAX_VALUE;

    /** One code point of a set; a test takes {@code cost} small steps. */
    record Chars(IntPredicate members, int cost) implements Term {}

    record Sequence(List<Term> terms) implements Term {}

    record Choice(List<Term> branches) implements Term {}

    /** The groups from {@code firstGroup} to before {@code endGroup} lie within the body. */
    record Repeat(Term body, int min, int max, boolean greedy, int firstGroup, int endGroup) implements Term {}

    record Group(Term body, int number) implements Term {}

    record Look(Term body, boolean behind, boolean negated) implements Term {}

    /** {@code group} is a number or a name. */
    record Backreference(String group, boolean ignoresCase) implements Term {}

    enum Anchor implements Term {
        START,
        END,
        LINE_START,
        LINE_END,
        WORD_BOUNDARY,
        NO_WORD_BOUNDARY;

        boolean holds(int[] text, int at) {
            return switch (this) {
                case START -> at == 0;
                case END -> at == text.length;
                case LINE_START -> at == 0 || CharSets.endsLine(text[at - 1]);
                case LINE_END -> at == text.length || CharSets.endsLine(text[at]);
                case WORD_BOUNDARY ->
                    (at > 0 && CharSets.isWord(text[at - 1])) != (at < text.length && CharSets.isWord(text[at]));
                case NO_WORD_BOUNDARY -> !WORD_BOUNDARY.holds(text, at);
            };
        }
    }
}
