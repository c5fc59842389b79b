package io.lograft.sql.function.library;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.sql.schema.Types;
import io.lograft.sql.syntax.SqlError;
import java.util.List;
import java.util.Map;
import org.apache.flink.table.types.logical.LogicalType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The functions of strings, bytes, URLs and JSON. A function that throws {@code IllegalArgumentException} gives NULL in a query. */
final class TextFunctionsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        banana | an | 1  | 1 | 2
        banana | an | 2  | 1 | 2
        banana | an | 3  | 1 | 4
        banana | an | 1  | 2 | 4
        banana | an | 1  | 3 | 0
        banana | an | -1 | 1 | 4
        banana | an | -1 | 2 | 2
        banana | an | 0  | 1 | 0
        banana | an | 1  | 0 | 0
        banana | an | 9  | 1 | 0
        banana | an | -9 | 1 | 0
               | an | 1  | 1 | 0
        """)
    void instrCountsFromOneAndGivesZeroWithoutAMatch(
            String text, String part, long from, long occurrence, int position) {
        assertEquals(position, Strings.instr(text, part, from, occurrence));
    }

    /** LEN and SUBSTRING count an emoji as one character, although Java stores it as two. */
    @Test
    void instrCountsCharactersAsSubstringDoes() {
        assertEquals(2, Strings.instr("😀a😀a", "a"));
        assertEquals(4, Strings.instr("😀a😀a", "a", 3L));
        assertEquals(4, Strings.instr("😀a😀a", "a", -1L));
        assertEquals(1, Strings.instr("a😀a😀", "a", -3L));
    }

    @Test
    void splittingKeepsEmptyPartsAndTakesTheDelimiterLiterally() {
        assertEquals(List.of("", "a", "", "b", ""), Strings.split(".a..b.", "."));
        assertEquals(List.of("a", "😀"), Strings.split("a😀", ""));
        assertEquals(List.of("a", "b", ""), Strings.regexpSplitToArray("a12b3", "[0-9]+"));
        assertThrows(IllegalArgumentException.class, () -> Strings.regexpSplitToArray("a", "["));
    }

    @Test
    void splitToMapKeepsAKeysLastValueAndSkipsEntriesWithoutOne() {
        assertEquals(Map.of("a", "3", "c", ""), Strings.splitToMap("a=1&b&a=3&c=", "&", "="));
        assertNull(Strings.splitToMap("a=1", "", "="));
    }

    @Test
    void fieldAndEltCountFromOne() {
        assertEquals(2, Strings.field("b", "a", "b"));
        assertEquals(0, Strings.field(null, "a", null));
        assertEquals("b", Strings.elt(2L, "a", "b"));
        assertNull(Strings.elt(0L, "a"));
        assertNull(Strings.elt(2L, "a"));
    }

    @Test
    void chrTakesACodePointOrItsEscapes() {
        assertEquals("😀", Strings.chr(0x1F600));
        assertEquals("😀", Strings.chr("\\ud83d\\ude00"));
        assertNull(Strings.chr("65"));
        assertThrows(IllegalArgumentException.class, () -> Strings.chr(0x110000));
    }

    @Test
    void aMaskReplacesEachClassOfCharactersWithinItsRange() {
        assertEquals("Xx-nn", Masks.mask("Ab 12"));
        assertEquals("Xx 12", Masks.maskLeft("Ab 12", 2L));
        assertEquals("Ab nn", Masks.maskRight("Ab 12", 2L));
        assertEquals("Ab-nn", Masks.maskKeepLeft("Ab 12", 2L));
        assertEquals("Xx-12", Masks.maskKeepRight("Ab 12", 2L));
        assertEquals("*b 00", Masks.mask("Ab 12", "*", null, "0", null));
        assertEquals("-", Masks.mask("😀"));
        assertNull(Masks.maskLeft("Ab", -1L));
    }

    /** The values of "foob" are test vectors of RFC 4648. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        foob     | utf8   | base64 | Zm9vYg==
        Zm9vYg== | BASE64 | hex    | 666f6f62
        0x66     | hex    | ascii  | f
        X'666F'  | hex    | ascii  | fo
        é        | utf8   | hex    | c3a9
        """)
    void encodeConvertsBetweenEncodings(String text, String from, String to, String encoded) {
        assertEquals(encoded, ByteStrings.encode(text, from, to));
    }

    @ParameterizedTest
    @CsvSource({"abc, hex", "zz, hex", "a!, base64", "a, utf16"})
    void malformedTextHasNoBytes(String text, String encoding) {
        assertThrows(IllegalArgumentException.class, () -> ByteStrings.toBytes(text, encoding));
    }

    @Test
    void aNumberNeedsExactlyItsBytesAndIsBigEndianByDefault() {
        assertEquals(258, ByteStrings.intFromBytes(new byte[] {0, 0, 1, 2}));
        assertEquals(513, ByteStrings.intFromBytes(new byte[] {1, 2, 0, 0}, "little_endian"));
        assertEquals(1.0, ByteStrings.doubleFromBytes(ByteStrings.toBytes("3ff0000000000000", "hex")));
        assertThrows(IllegalArgumentException.class, () -> ByteStrings.intFromBytes(new byte[5]));
        assertThrows(IllegalArgumentException.class, () -> ByteStrings.bigintFromBytes(new byte[8], "MIDDLE"));
    }

    @Test
    void aUrlHasThePartsOfRfc3986() {
        String url = "https://user@example.org:8443/a%20b?x=1%262&y=a+b&flag#top";
        assertEquals("https", Urls.urlExtractProtocol(url));
        assertEquals("example.org", Urls.urlExtractHost(url));
        assertEquals(8443, Urls.urlExtractPort(url));
        assertEquals("/a b", Urls.urlExtractPath(url));
        assertEquals("top", Urls.urlExtractFragment(url));
        assertEquals("1&2", Urls.urlExtractParameter(url, "x"));
        assertEquals("a+b", Urls.urlExtractParameter(url, "y"));
        assertNull(Urls.urlExtractParameter(url, "flag"));
        assertNull(Urls.urlExtractPort("https://example.org"));
        assertThrows(IllegalArgumentException.class, () -> Urls.urlDecodeParam("%zz"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        {"a":[1]} | true
        null      | true
        "text"    | true
        text      | false
        {} {}     | false
        ~~        | false
                  | false
        """)
    void aJsonTextIsExactlyOneValue(String text, boolean valid) {
        assertEquals(valid, JsonTexts.isJsonString(text));
    }

    @Test
    void aJsonFunctionGivesNullForAnotherKindOfValue() {
        assertEquals(2, JsonTexts.jsonArrayLength("[1, [2, 3]]"));
        assertEquals(List.of("b", "a"), JsonTexts.jsonKeys("{\"b\": 1, \"a\": {\"c\": 2}}"));
        assertNull(JsonTexts.jsonArrayLength("{}"));
        assertNull(JsonTexts.jsonKeys("[]"));
        assertNull(JsonTexts.jsonRecords("1"));
        assertNull(JsonTexts.jsonConcat("[1]", "{"));
    }

    @Test
    void jsonConcatMergesObjectsAndJoinsEverythingElse() {
        assertEquals("{\"a\":2,\"b\":3}", JsonTexts.jsonConcat("{\"a\":1}", "{\"a\":2,\"b\":3}"));
        assertEquals("[1,{},2]", JsonTexts.jsonConcat("[1]", "{}", "2"));
    }

    @Test
    void jsonArrayContainsComparesNumbersByValueAndNeverWithText() {
        assertTrue(JsonTexts.jsonArrayContains("[1.0]", 1));
        assertTrue(JsonTexts.jsonArrayContains("[null]", null));
        assertFalse(JsonTexts.jsonArrayContains("[\"1\"]", 1));
        assertFalse(JsonTexts.jsonArrayContains("[9007199254740993]", 9007199254740992L));
    }

    @Test
    void aValueOfAnotherTypeThanItsColumnsUsualOneIsNull() {
        LogicalType bigint = Types.parse("BIGINT");
        assertEquals(7L, JsonTexts.narrow(bigint, "7"));
        assertNull(JsonTexts.narrow(bigint, "seven"));
        assertThrows(SqlError.class, () -> JsonTexts.narrow(bigint, "7.5"));
    }
}
