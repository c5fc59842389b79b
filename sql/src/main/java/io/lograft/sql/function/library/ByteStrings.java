package io.lograft.sql.function.library;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lograft.base.text.Values;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Conversions between bytes, text and numbers. */
public final class ByteStrings {
    private static final Pattern HEX_LITERAL = Pattern.compile("0x(.*)|[xX]'(.*)'");

    private ByteStrings() {}

    public static byte[] toBytes(String text, String encoding) {
        return switch (encoding.toLowerCase(Locale.ROOT)) {
            case "hex" -> hex(text);
            case "base64" -> Base64.getDecoder().decode(text.replace("\r", "").replace("\n", ""));
            default -> text.getBytes(charset(encoding));
        };
    }

    private static byte[] hex(String text) {
        Matcher literal = HEX_LITERAL.matcher(text);
        if (!literal.matches()) {
            return HexFormat.of().parseHex(text);
        }
        String digits = literal.group(1);
        return HexFormat.of().parseHex(digits == null ? literal.group(2) : "0".repeat(digits.length() % 2) + digits);
    }

    public static String fromBytes(byte[] bytes, String encoding) {
        return switch (encoding.toLowerCase(Locale.ROOT)) {
            case "hex" -> HexFormat.of().withUpperCase().formatHex(bytes);
            case "base64" -> Base64.getEncoder().encodeToString(bytes);
            default -> new String(bytes, charset(encoding));
        };
    }

    private static Charset charset(String encoding) {
        return switch (encoding.toLowerCase(Locale.ROOT)) {
            case "utf8" -> UTF_8;
            case "ascii" -> StandardCharsets.US_ASCII;
            case "latin1" -> StandardCharsets.ISO_8859_1;
            default ->
                throw new IllegalArgumentException(
                        "the encoding must be 'hex', 'base64', 'utf8', 'ascii' or 'latin1', got "
                                + Values.shown(encoding));
        };
    }

    public static String encode(String text, String from, String to) {
        byte[] bytes = toBytes(text, from);
        return to.equalsIgnoreCase("hex") ? HexFormat.of().formatHex(bytes) : fromBytes(bytes, to);
    }

    public static List<byte[]> split(byte[] bytes, byte[] delimiter) {
        return Strings.split(fromBytes(bytes, "latin1"), fromBytes(delimiter, "latin1")).stream()
                .map(part -> toBytes(part, "latin1"))
                .toList();
    }

    public static int intFromBytes(byte[] bytes) {
        return intFromBytes(bytes, "BIG_ENDIAN");
    }

    public static int intFromBytes(byte[] bytes, String order) {
        return buffer(bytes, Integer.BYTES, order).getInt();
    }

    public static long bigintFromBytes(byte[] bytes) {
        return bigintFromBytes(bytes, "BIG_ENDIAN");
    }

    public static long bigintFromBytes(byte[] bytes, String order) {
        return buffer(bytes, Long.BYTES, order).getLong();
    }

    public static double doubleFromBytes(byte[] bytes) {
        return doubleFromBytes(bytes, "BIG_ENDIAN");
    }

    public static double doubleFromBytes(byte[] bytes, String order) {
        return buffer(bytes, Double.BYTES, order).getDouble();
    }

    public static String uuid(byte[] bytes) {
        ByteBuffer halves = buffer(bytes, 2 * Long.BYTES, "BIG_ENDIAN");
        return new UUID(halves.getLong(), halves.getLong()).toString();
    }

    private static ByteBuffer buffer(byte[] bytes, int length, String order) {
        boolean little = order.equalsIgnoreCase("LITTLE_ENDIAN");
        if (bytes.length != length || !(little || order.equalsIgnoreCase("BIG_ENDIAN"))) {
            throw new IllegalArgumentException("expected " + length + " bytes, and BIG_ENDIAN or LITTLE_ENDIAN");
        }
        return ByteBuffer.wrap(bytes).order(little ? ByteOrder.LITTLE_ENDIAN : ByteOrder.BIG_ENDIAN);
    }
}
