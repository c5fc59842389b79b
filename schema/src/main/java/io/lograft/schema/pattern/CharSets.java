package io.lograft.schema.pattern;

import io.lograft.schema.pattern.Term.Chars;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The sets of code points that a pattern can name. */
final class CharSets {
    static final Chars ANY = new Chars(point -> true, 1);
    static final Chars WITHIN_LINE = new Chars(point -> !endsLine(point), 1);
    static final Chars DIGIT = range('0', '9');
    static final Chars WORD = new Chars(CharSets::isWord, 1);
    static final Chars SPACE = new Chars(
            point -> (point >= '\t' && point <= '\r')
                    || point == 0xFEFF
                    || endsLine(point)
                    || Character.getType(point) == Character.SPACE_SEPARATOR,
            1);

    private static final int ASCII = 128;
    private static final int PROPERTY_COST = 8;
    private static final List<Chars> LITERALS =
            IntStream.range(0, ASCII).mapToObj(point -> range(point, point)).toList();

    /** Unicode's long names of the general categories, which the JDK knows only by their short ones. */
    private static final Map<String, String> CATEGORIES = Stream.of("""
            Letter=L Cased_Letter=LC Uppercase_Letter=Lu Lowercase_Letter=Ll Titlecase_Letter=Lt Modifier_Letter=Lm
            Other_Letter=Lo Mark=M Combining_Mark=M Nonspacing_Mark=Mn Spacing_Mark=Mc Enclosing_Mark=Me Number=N
            Decimal_Number=Nd digit=Nd Letter_Number=Nl Other_Number=No Punctuation=P punct=P Connector_Punctuation=Pc
            Dash_Punctuation=Pd Open_Punctuation=Ps Close_Punctuation=Pe Initial_Punctuation=Pi Final_Punctuation=Pf
            Other_Punctuation=Po Symbol=S Math_Symbol=Sm Currency_Symbol=Sc Modifier_Symbol=Sk Other_Symbol=So
            Separator=Z Space_Separator=Zs Line_Separator=Zl Paragraph_Separator=Zp Other=C Control=Cc cntrl=Cc
            Format=Cf Surrogate=Cs Private_Use=Co Unassigned=Cn""".split("\\s", -1))
            .map(pair -> pair.split("=", -1))
            .collect(Collectors.toUnmodifiableMap(pair -> pair[0], pair -> pair[1]));

    private CharSets() {}

    static boolean endsLine(int point) {
        return point == '\n' || point == '\r' || point == 0x2028 || point == 0x2029;
    }

    static boolean isWord(int point) {
        return point == '_' || (point < ASCII && Character.isLetterOrDigit(point));
    }

    static int folded(int point) {
        return Character.toLowerCase(Character.toUpperCase(point));
    }

    static Chars literal(int point) {
        return point < ASCII ? LITERALS.get(point) : range(point, point);
    }

    static Chars range(int first, int last) {
        return new Chars(point -> point >= first && point <= last, 1);
    }

    static Chars not(Chars set) {
        return new Chars(set.members().negate(), set.cost());
    }

    static Chars inAnyCase(Chars set) {
        IntPredicate members = set.members();
        return new Chars(
                point -> members.test(point)
                        || members.test(folded(point))
                        || members.test(Character.toUpperCase(folded(point))),
                2 * set.cost());
    }

    static Chars union(List<Chars> sets) {
        IntPredicate[] parts = sets.stream().map(Chars::members).toArray(IntPredicate[]::new);
        IntPredicate members = point -> {
            for (IntPredicate part : parts) {
                if (part.test(point)) {
                    return true;
                }
            }
            return false;
        };
        return new Chars(members, 1 + sets.stream().mapToInt(Chars::cost).sum() / 2);
    }

    /** What {@code \p} names: a general category, a script, or a binary property that the JDK knows. */
    static Optional<Chars> property(String name) {
        String value = name.replaceFirst("^(General_Category|gc)=", "");
        return switch (value) {
            case "Any" -> Optional.of(ANY);
            case "ASCII" -> Optional.of(range(0, ASCII - 1));
            case "ASCII_Hex_Digit", "AHex" -> ofJdk("XDigit");
            case "Hex_Digit", "Hex" ->
                ofJdk("XDigit")
                        .map(hex -> union(
                                List.of(hex, range(0xFF10, 0xFF19), range(0xFF21, 0xFF26), range(0xFF41, 0xFF46))));
            default -> ofJdk("Is" + CATEGORIES.getOrDefault(value, value.replaceFirst("^(Script|sc)=", "")));
        };
    }

    /** What RE2 means by {@code [:name:]}. */
    static Optional<Chars> posix(String name) {
        return switch (name) {
            case "word" -> Optional.of(WORD);
            case "ascii" -> ofJdk("ASCII");
            case "xdigit" -> ofJdk("XDigit");
            default -> ofJdk(Character.toUpperCase(name.charAt(0)) + name.substring(1));
        };
    }

    private static Optional<Chars> ofJdk(String property) {
        try {
            Pattern one = Pattern.compile("\\p{" + property + "}");
            return Optional.of(
                    new Chars(point -> one.matcher(Character.toString(point)).matches(), PROPERTY_COST));
        } catch (PatternSyntaxException unknown) {
            return Optional.empty();
        }
    }
}
