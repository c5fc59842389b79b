package io.lograft.schema;

import static io.lograft.schema.TestSchemas.assertFails;
import static io.lograft.schema.TestSchemas.pick;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.schema.model.Steps;
import io.lograft.schema.pattern.EcmaPattern;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PatternTest {
    private static boolean finds(String pattern, String value) {
        return new EcmaPattern(pattern).find(value, Steps.forRecord(value.length(), Steps.UNINTERRUPTED));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '~', quoteCharacter = '`', textBlock = """
        ^(?!^[-+.]*$)[+-]?0*\\d*\\.?\\d*$   ~ 9.50    ~ +.
        ^.{1,2048}$                         ~ hello   ~ ``
        ^(?=.*[A-Z])(?=.*\\d).{4,}$         ~ aB3d    ~ ab3d
        (?<!\\$)\\b\\d+                     ~ pay 10  ~ $10
        ^(["'])\\w+\\1$                     ~ "a"     ~ "a'
        ^(?<q>x|y)-\\k<q>$                  ~ y-y     ~ x-y
        ^(?:(a)|b)*\\1$                     ~ ab      ~ aba
        ^\\d\\w$                            ~ 1a      ~ ١a
        ^\\uD83D\\uDC32\\u{1F432}$          ~ 🐲🐲    ~ 🐲
        ^\\p{Letter}\\P{Script=Greek}$      ~ éa      ~ éα
        ^[^][\\w-.]{,}]$                    ~ a-{,}]  ~ a+{,}]
        ^\\[[^]]*\\]$                       ~ [abc]   ~ [a]c]
        ^[]a]$                              ~ ]       ~ b
        ^[^]\\]$                            ~ a]      ~ a
        ^(a)\\101\\1\\400$                  ~ aAaĀ    ~ aaa 0
        ^(?i:ab)c$                          ~ ABc     ~ ABC
        (?i)^[^b]c$                         ~ AC      ~ BC
        \\A[[:alpha:]]\\pN\\x{41}\\Q.\\E\\z ~ a1A.    ~ a1Ax
        """)
    void aPatternMeansWhatEcmaScriptSaysOrElseWhatRe2Does(String pattern, String matching, String other) {
        assertTrue(finds(pattern, matching));
        assertFalse(finds(pattern, other));
    }

    @Test
    void spacesAndLineEndsAreThoseOfEcmaScript() {
        assertTrue(finds("^\\s\\s.$", "\u00a0\ufeff🐲"));
        assertFalse(finds("\\s", "\u200b"));
        assertFalse(finds(".", "\r\u2028"));
        assertFalse(finds("^a$", "a\n"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"(a", "a)", "[a", "*a", "a++", "a{2,1}", "[b-a]", "\\2(a)", "(?>a)", "\\Z", "\\p{Nope}", "\\"})
    void aMistakeIsNamed(String pattern) {
        assertFails("is invalid at character", () -> new EcmaPattern(pattern));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"^(a+)+$", "^([a-z]{1,50} ?){1,100000}$", "^(a|aa)*$", "(?=(a*)*c)", "^(.|\\n)*c", "a.*a.*c"})
    void whatMakesBacktrackingExplodeTakesAFewStepsForEachCharacter(String pattern) {
        int[] checkpoints = {0};
        String value = "a".repeat(100_000) + "!";
        assertFalse(new EcmaPattern(pattern).find(value, Steps.forRecord(value.length(), () -> checkpoints[0]++)));
        assertTrue(checkpoints[0] < value.length() / 25, "checkpoints: " + checkpoints[0]);
    }

    @Test
    void theBudgetEndsWhatIsStillSlow() {
        assertFails("too many steps", () -> finds("^(a+)+\\1$", "a".repeat(100) + "!"));
        assertFails("too many steps", () -> finds("^(?:(a)|b)*\\1$", "ab".repeat(100_000)));
        assertFails("too many steps", () -> finds("(?:.|b){50000}c", "a".repeat(50_000)));
    }

    @Test
    void aLongPatternGetsStepsForItsLengthUpToALimitForTheRecord() {
        EcmaPattern words = new EcmaPattern(
                IntStream.range(1000, 1400).mapToObj(i -> "w" + i).collect(Collectors.joining("|")));
        String clean = "a".repeat(1024);
        Steps steps = Steps.forRecord(clean.length(), Steps.UNINTERRUPTED);
        assertFalse(words.find(clean, steps));
        assertFails("too many steps", () -> IntStream.range(0, 200).forEach(i -> words.find(clean, steps)));
    }

    @Test
    void aBackreferenceWorksInALongText() {
        String quoted = "^([\"'])(?:(?!\\1).)*\\1$";
        assertTrue(finds(quoted, "'" + "a".repeat(100_000) + "'"));
        assertFalse(finds(quoted, "'" + "a".repeat(100_000) + "''"));
    }

    /** For this syntax the JDK agrees with ECMA-262. An empty backreference makes the other matcher run. */
    @Test
    void bothMatchersAgreeWithTheJdk() {
        Random random = new Random(5);
        for (int round = 0; round < 3_000; round++) {
            String pattern = randomPattern(random, 2);
            String value = Stream.generate(() -> pick(random, "a", "a", "b", " "))
                    .limit(random.nextInt(7))
                    .collect(Collectors.joining());
            boolean expected = Pattern.compile(pattern).matcher(value).find();
            assertEquals(expected, finds(pattern, value), pattern + " in '" + value + "'");
            assertEquals(expected, finds("()\\1(?:" + pattern + ")", value), pattern + " in '" + value + "'");
        }
    }

    private static String randomPattern(Random random, int depth) {
        return Stream.generate(() -> switch (random.nextInt(depth == 0 ? 3 : 6)) {
                    case 0 -> pick(random, "^", "$", "\\b", "(?<=a)", "(?<!b.)");
                    case 1, 2 -> pick(random, "a", "b", ".", "[^a]") + randomCount(random);
                    case 3 -> pick(random, "(?=", "(?!") + randomPattern(random, depth - 1) + ")";
                    default ->
                        "(a" + randomPattern(random, depth - 1) + "|" + randomPattern(random, depth - 1) + ".)"
                                + randomCount(random);
                })
                .limit(1L + random.nextInt(3))
                .collect(Collectors.joining());
    }

    private static String randomCount(Random random) {
        return pick(random, "", "", "*", "+", "?", "*?", "{2}", "{1,2}", "{2,}");
    }
}
