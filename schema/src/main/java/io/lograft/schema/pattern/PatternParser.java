package io.lograft.schema.pattern;

import io.lograft.base.text.Values;
import io.lograft.schema.model.Limits;
import io.lograft.schema.pattern.Term.Anchor;
import io.lograft.schema.pattern.Term.Chars;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses the grammar of ECMA-262 with the flag {@code u}. Of what that grammar forbids, it accepts the literal braces, brackets
 * and escaped punctuation of Annex B, and the syntax of RE2, which release 0.2.0 asked for.
 */
final class PatternParser {
    private static final Pattern COUNTS = Pattern.compile("\\{(\\d++)(,(\\d*+))?}");
    private static final Pattern LOOK = Pattern.compile("\\?(<?)([=!])");
    private static final Pattern NAMED = Pattern.compile("\\?P?<([\\p{L}\\p{N}_$]++)>");
    private static final Pattern FLAGS = Pattern.compile("\\?([imsU]*+)(?:-([imsU]*+))?([:)])");
    private static final Pattern REFERENCE = Pattern.compile("\\\\(?:([1-9]\\d*+)|k<([\\p{L}\\p{N}_$]++)>)");
    private static final Pattern PROPERTY = Pattern.compile("\\\\([pP])(?:\\{(\\^?)([\\w=]++)}|([A-Z]))");
    private static final Pattern POSIX = Pattern.compile("\\[:(\\^?)([a-z]++):]");
    private static final Pattern PAIR =
            Pattern.compile("u([dD][89abAB]\\p{XDigit}{2})\\\\u([dD][c-fC-F]\\p{XDigit}{2})");
    private static final Pattern HEX =
            Pattern.compile("[ux]\\{0*(\\p{XDigit}{1,6})}|u(\\p{XDigit}{4})|x(\\p{XDigit}{2})");
    private static final Pattern OCTAL = Pattern.compile("[0-7]{1,3}");
    private static final Pattern LONG_OCTAL = Pattern.compile("[1-7][0-7]\\d*+");
    private static final Pattern LITERAL_BRACKET = Pattern.compile("(?s)(?=](?:[^\\[\\]\\\\]|\\\\.)*+])");
    private static final Pattern CONTROL = Pattern.compile("c([A-Za-z])");

    private final String source;

    /** The numbers after a backslash that name no group, and so are character codes. */
    private final Set<String> octals;

    private final Matcher token;
    private final Map<String, List<Integer>> groups = new HashMap<>();
    private final List<String> referenced = new ArrayList<>();
    private int at;
    private int groupCount;
    private String flags = "";

    /** @param groups the groups of each number and name; empty if nothing refers to one */
    record Parsed(Term term, Map<String, List<Integer>> groups, int groupCount) {}

    private PatternParser(String source, Set<String> octals) {
        this.source = source;
        this.octals = octals;
        this.token = COUNTS.matcher(source);
    }

    static Parsed parse(String source) {
        PatternParser parser = new PatternParser(source, Set.of());
        Term term = parser.choice(0);
        Set<String> octals = new HashSet<>(parser.referenced);
        octals.removeAll(parser.groups.keySet());
        octals.removeIf(group -> !LONG_OCTAL.matcher(group).matches());
        if (!octals.isEmpty()) {
            parser = new PatternParser(source, octals);
            term = parser.choice(0);
        }
        if (parser.at < source.length()) {
            throw parser.invalid("a parenthesis closes no group");
        }
        for (String group : parser.referenced) {
            if (!parser.groups.containsKey(group)) {
                throw parser.invalid("there is no group " + Values.shown(group));
            }
        }
        if (!parser.referenced.isEmpty() && parser.groupCount > Backtracking.GROUPS_MAX) {
            throw parser.invalid("with a backreference it may have at most " + Backtracking.GROUPS_MAX + " groups");
        }
        return new Parsed(term, parser.referenced.isEmpty() ? Map.of() : parser.groups, parser.groupCount);
    }

    private Term choice(int depth) {
        if (depth > Limits.NESTING_MAX) {
            throw invalid("groups are nested more than " + Limits.NESTING_MAX + " levels deep");
        }
        List<Term> branches = new ArrayList<>();
        do {
            List<Term> terms = new ArrayList<>();
            while (at < source.length() && !sees("|") && !sees(")")) {
                int firstGroup = groupCount;
                terms.add(repeated(atom(depth), firstGroup));
            }
            branches.add(terms.size() == 1 ? terms.get(0) : new Term.Sequence(List.copyOf(terms)));
        } while (takes("|"));
        return branches.size() == 1 ? branches.get(0) : new Term.Choice(List.copyOf(branches));
    }

    private Term repeated(Term body, int firstGroup) {
        int min;
        int max;
        if (sees("*") || sees("+") || sees("?")) {
            min = sees("+") ? 1 : 0;
            max = sees("?") ? 1 : Term.UNBOUNDED;
            at++;
        } else if (sees("{") && takes(COUNTS)) {
            min = count(token.group(1));
            max = token.group(2) == null ? min : count(token.group(3));
        } else {
            return body;
        }
        if (min > max) {
            throw invalid("a repetition's minimum exceeds its maximum");
        }
        return new Term.Repeat(body, min, max, !takes("?"), firstGroup, groupCount);
    }

    /** No text is as long as the largest count. */
    private static int count(String digits) {
        return digits.isEmpty() || digits.length() > 100
                ? Term.UNBOUNDED
                : new BigInteger(digits).min(BigInteger.valueOf(Term.UNBOUNDED)).intValue();
    }

    private Term atom(int depth) {
        if (sees("*") || sees("+") || sees("?") || (sees("{") && takes(COUNTS))) {
            throw invalid("there is nothing to repeat");
        }
        if (sees("\\")) {
            return escape();
        }
        int point = next();
        return switch (point) {
            case '(' -> group(depth);
            case '[' -> characterClass();
            case '.' -> flags.contains("s") ? CharSets.ANY : CharSets.WITHIN_LINE;
            case '^' -> flags.contains("m") ? Anchor.LINE_START : Anchor.START;
            case '$' -> flags.contains("m") ? Anchor.LINE_END : Anchor.END;
            default -> cased(CharSets.literal(point));
        };
    }

    private Term group(int depth) {
        String outer = flags;
        if (takes(LOOK)) {
            boolean behind = !token.group(1).isEmpty();
            boolean negated = token.group(2).equals("!");
            return new Term.Look(body(depth, outer), behind, negated);
        }
        if (takes(FLAGS)) {
            String removed = token.group(2) == null ? "" : token.group(2);
            String given = outer + token.group(1);
            flags = String.join(
                    "",
                    List.of("i", "m", "s").stream()
                            .filter(flag -> given.contains(flag) && !removed.contains(flag))
                            .toList());
            // RE2's form without a body holds for the rest of the enclosing group.
            return token.group(3).equals(")") ? new Term.Sequence(List.of()) : body(depth, outer);
        }
        int number = groupCount++;
        groups.put(Integer.toString(groupCount), List.of(number));
        if (takes(NAMED)) {
            groups.computeIfAbsent("<" + token.group(1) + ">", name -> new ArrayList<>())
                    .add(number);
        } else if (sees("?")) {
            throw invalid("this kind of group is unknown");
        }
        return new Term.Group(body(depth, outer), number);
    }

    private Term body(int depth, String outerFlags) {
        Term body = choice(depth + 1);
        if (!takes(")")) {
            throw invalid("a group is not closed");
        }
        flags = outerFlags;
        return body;
    }

    private Term escape() {
        if (takes(REFERENCE)) {
            String group = token.group(1) != null ? token.group(1) : "<" + token.group(2) + ">";
            if (!octals.contains(group)) {
                referenced.add(group);
                return new Term.Backreference(group, flags.contains("i"));
            }
            at = token.start();
        }
        if (takes("\\Q")) {
            return quoted();
        }
        int anchor = at + 1 < source.length() ? "bBAz".indexOf(source.charAt(at + 1)) : -1;
        if (anchor >= 0) {
            at += 2;
            return List.of(Anchor.WORD_BOUNDARY, Anchor.NO_WORD_BOUNDARY, Anchor.START, Anchor.END)
                    .get(anchor);
        }
        return cased(namedSet().orElseGet(() -> CharSets.literal(character())));
    }

    /** A repetition after RE2's quoted text applies to its last character. */
    private Term quoted() {
        List<Term> terms = new ArrayList<>();
        while (at < source.length() && !takes("\\E")) {
            terms.add(cased(CharSets.literal(next())));
        }
        if (!terms.isEmpty()) {
            terms.add(repeated(terms.remove(terms.size() - 1), groupCount));
        }
        return new Term.Sequence(terms);
    }

    private Chars characterClass() {
        boolean negated = takes("^");
        List<Chars> sets = new ArrayList<>();
        // For ECMA-262 a leading bracket ends the class, but then a second one would be a mistake.
        if (takes(LITERAL_BRACKET)) {
            sets.add(range());
        }
        while (!takes("]")) {
            sets.add(namedSet().orElseGet(this::range));
        }
        Chars listed = cased(sets.size() == 1 ? sets.get(0) : CharSets.union(sets));
        return negated ? CharSets.not(listed) : listed;
    }

    private Chars range() {
        int first = character();
        if (sees("-]") || !takes("-")) {
            return CharSets.literal(first);
        }
        Optional<Chars> set = namedSet();
        if (set.isPresent()) {
            return CharSets.union(List.of(CharSets.literal(first), CharSets.literal('-'), set.get()));
        }
        int last = character();
        if (last < first) {
            throw invalid("a range of characters is out of order");
        }
        return CharSets.range(first, last);
    }

    private Optional<Chars> namedSet() {
        if (sees("[:") && takes(POSIX)) {
            return known(CharSets.posix(token.group(2)), !token.group(1).isEmpty());
        }
        if (!sees("\\") || at + 1 == source.length()) {
            return Optional.empty();
        }
        if (takes(PROPERTY)) {
            return known(
                    CharSets.property(token.group(3) != null ? token.group(3) : token.group(4)),
                    token.group(1).equals("P") != "^".equals(token.group(2)));
        }
        int index = "dswDSW".indexOf(source.charAt(at + 1));
        if (index < 0) {
            return Optional.empty();
        }
        at += 2;
        return known(
                Optional.of(
                        List.of(CharSets.DIGIT, CharSets.SPACE, CharSets.WORD).get(index % 3)),
                index >= 3);
    }

    private Optional<Chars> known(Optional<Chars> set, boolean negated) {
        Chars found = set.orElseThrow(() -> invalid("the class " + Values.shown(token.group()) + " is not supported"));
        return Optional.of(negated ? CharSets.not(found) : found);
    }

    private int character() {
        if (!takes("\\")) {
            return next();
        }
        if (takes(PAIR)) {
            return Character.toCodePoint(
                    (char) Integer.parseInt(token.group(1), 16), (char) Integer.parseInt(token.group(2), 16));
        }
        if (takes(HEX)) {
            int point = Integer.parseInt(token.group().replaceAll("[ux{}]", ""), 16);
            if (point > Character.MAX_CODE_POINT) {
                throw invalid("a code point is too large");
            }
            return point;
        }
        if (takes(OCTAL)) {
            return Integer.parseInt(token.group(), 8);
        }
        if (takes(CONTROL)) {
            return token.group(1).charAt(0) % 32;
        }
        int point = next();
        int control = "abtnvfr".indexOf(point);
        if (control < 0 && point != '_' && CharSets.isWord(point)) {
            throw invalid("the escape \\" + Character.toString(point) + " is unknown");
        }
        // These letters stand for consecutive control characters, from the bell onwards.
        return control < 0 ? point : 7 + control;
    }

    private Chars cased(Chars set) {
        return flags.contains("i") ? CharSets.inAnyCase(set) : set;
    }

    private int next() {
        if (at == source.length()) {
            throw invalid("it ends too early");
        }
        int point = source.codePointAt(at);
        at += Character.charCount(point);
        return point;
    }

    private boolean sees(String text) {
        return source.startsWith(text, at);
    }

    private boolean takes(String text) {
        boolean seen = sees(text);
        at += seen ? text.length() : 0;
        return seen;
    }

    private boolean takes(Pattern pattern) {
        boolean seen = token.usePattern(pattern).region(at, source.length()).lookingAt();
        at = seen ? token.end() : at;
        return seen;
    }

    private RuntimeException invalid(String problem) {
        return Limits.invalid("the pattern " + Values.shown(source) + " is invalid at character " + at + ": " + problem
                + "; write it in the syntax of ECMA-262");
    }
}
