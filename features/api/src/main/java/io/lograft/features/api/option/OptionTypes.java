package io.lograft.features.api.option;

import io.lograft.base.Address;
import io.lograft.base.text.Quantity;
import io.lograft.base.text.Values;
import io.lograft.metadata.identity.QuorumVoters;
import io.lograft.metadata.identity.Voter;
import java.io.File;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The types that options have. */
public final class OptionTypes {
    private static final Pattern HOST =
            Pattern.compile("(?=.{1,253}$)(?!\\d+\\.[\\d.]*$)\\w[\\w-]{0,62}(\\.\\w[\\w-]{0,62})*\\.?");
    private static final Pattern PRINTABLE = Pattern.compile("[\\p{L}\\p{N}\\p{P}\\p{S} ]*");

    private OptionTypes() {}

    /** A whole number within a range, ends included. */
    public static OptionType<Integer> integer(int min, int max) {
        return of("int", min + ".." + max, "", text -> (int) inRange(Quantity.COUNT.parse(text), min, max));
    }

    /** A time in ms within a range, ends included. */
    public static OptionType<Long> millis(long min, long max) {
        return of("long", min + ".." + max, "ms", text -> inRange(Quantity.MILLIS.parse(text), min, max));
    }

    /** A size in bytes within a range, ends included; may be written with a unit. */
    public static OptionType<Long> bytes(long min, long max) {
        return of(
                "bytes",
                shown(min) + ".." + shown(max),
                "bytes",
                text -> inRange(Quantity.BYTES.parse(text), min, max));
    }

    public static OptionType<Boolean> bool() {
        return of("boolean", "true or false", "", Values::bool);
    }

    /** Printable text up to a length. */
    public static OptionType<String> text(int lengthMax) {
        return of("text", "up to " + lengthMax + " printable characters", "", written -> {
            String text =
                    PRINTABLE.matcher(written).matches() ? written : Normalizer.normalize(written, Normalizer.Form.NFC);
            if (text.length() > lengthMax) {
                throw new IllegalArgumentException("is " + text.length() + " characters long");
            }
            if (!PRINTABLE.matcher(text).matches()) {
                throw new IllegalArgumentException("holds a character that cannot be printed");
            }
            return text;
        });
    }

    /** A host name or an IP address. */
    public static OptionType<String> host() {
        return of("host", "a host name or an IP address", "", text -> {
            String host = text.replaceFirst("^\\[(.*:.*)]$", "$1");

            if (!HOST.matcher(host).matches() && !isIpAddress(host)) {
                throw new IllegalArgumentException("is neither a host name nor an IP address (give it without a port)");
            }
            return host;
        });
    }

    private static boolean isIpAddress(String host) {
        try {
            return host.matches("[\\d.]+")
                    ? new URI(null, host, null, null).getHost() != null
                    : host.matches("[\\p{XDigit}:.]+(%[\\w.-]+)?")
                            && new URI("//[" + host.replaceFirst("%.*", "") + "]").getHost() != null;
        } catch (URISyntaxException malformed) {
            return false;
        }
    }

    /** A directory; a leading ~/ stands for the user's home, which the caller puts in. */
    public static OptionType<Path> directory() {
        return of("path", "a directory", "", OptionTypes::path);
    }

    /** A file, with ~/ as for a directory. */
    public static OptionType<Path> file() {
        return of("path", "a file", "", OptionTypes::path);
    }

    /** One of the constants, in any case. */
    public static <E extends Enum<E>> OptionType<E> choice(Class<E> type) {
        List<E> all = List.of(type.getEnumConstants());
        return of(
                "choice",
                all.stream().map(one -> one.name().toLowerCase(Locale.ROOT)).collect(Collectors.joining(", ")),
                "",
                text -> all.stream()
                        .filter(one -> one.name().equalsIgnoreCase(Values.keyword(text)))
                        .findFirst()
                        .orElseThrow(() -> new IllegalArgumentException("is not known")));
    }

    /** Directories, separated by commas. */
    public static OptionType<List<Path>> directories() {
        return of("paths", "directories, separated by commas", "", text -> {
            List<Path> paths = new ArrayList<>();
            for (String part : parts(text)) {
                paths.add(path(part));
            }
            if (new LinkedHashSet<>(paths).size() != paths.size()) {
                throw new IllegalArgumentException("names a directory twice");
            }
            return List.copyOf(paths);
        });
    }

    /** One or more of a few words, separated by commas. */
    public static OptionType<Set<String>> words(Set<String> allowed) {
        return of("list", "one or more of " + String.join(", ", allowed), "", text -> {
            Set<String> words = new LinkedHashSet<>(parts(Values.keyword(text)));
            for (String word : words) {
                if (!allowed.contains(word)) {
                    throw new IllegalArgumentException("'" + word + "' is not known");
                }
            }
            return Set.copyOf(words);
        });
    }

    /** Listeners in Kafka's notation, which {@link KafkaNames} checks and interprets. */
    public static OptionType<String> listeners() {
        return of("list", "NAME://host:port, separated by commas", "", Function.identity());
    }

    /** A number for each host, as in Kafka: {@code a.example.org:100,::1:200}. */
    public static OptionType<Map<String, Integer>> numbersByHost() {
        return of("list", "HOST:NUMBER, separated by commas", "", text -> {
            Map<String, Integer> numbers = new LinkedHashMap<>();
            for (String part : text.isBlank() ? List.<String>of() : parts(text)) {
                int colon = part.lastIndexOf(':');
                if (colon < 1) {
                    throw new IllegalArgumentException(Values.shown(part) + " has no number; write HOST:NUMBER");
                }
                numbers.put(
                        part.substring(0, colon).strip(),
                        integer(0, Integer.MAX_VALUE)
                                .parse(part.substring(colon + 1).strip()));
            }
            return Map.copyOf(numbers);
        });
    }

    /** The voters of the metadata quorum: {@code id@host:raftPort[/nodePort]}, separated by commas. */
    public static OptionType<QuorumVoters> voters() {
        return of("list", "1 to 9 of id@host:raftPort[/nodePort], separated by commas", "", text -> {
            QuorumVoters voters = QuorumVoters.parse(text);
            Set<Address> addresses = new LinkedHashSet<>();
            for (Voter voter : voters.all()) {
                if (!addresses.add(voter.raft())) {
                    throw new IllegalArgumentException("names " + voter.raft() + " twice");
                }
            }
            return voters;
        });
    }

    public static <T> OptionType<T> of(String name, String range, String unit, Function<String, T> parser) {
        return new Described<>(name, range, unit, parser);
    }

    private static List<String> parts(String text) {
        List<String> parts = new ArrayList<>();
        for (String part : text.split(",", -1)) {
            if (part.isBlank()) {
                throw new IllegalArgumentException("has an empty entry");
            }
            parts.add(part.strip());
        }
        return parts;
    }

    /** Whether a directory of exactly this name exists. */
    public static boolean isDirectory(String text) {
        return new File(text.startsWith("~/") ? System.getProperty("user.home") + text.substring(1) : text)
                .isDirectory();
    }

    private static Path path(String written) {
        String text = written;
        if (text.matches("[\"'].*") && !isDirectory(text)) {
            text = Values.clean(written);
            if (text.equals(written)) {
                throw new IllegalArgumentException("has a quote that does not enclose the whole path");
            }
        }
        if (text.isEmpty()) {
            throw new IllegalArgumentException("is empty");
        }
        try {
            return Path.of(text);
        } catch (InvalidPathException notAPath) {
            throw new IllegalArgumentException("is not a path: " + notAPath.getReason(), notAPath);
        }
    }

    private static long inRange(long value, long min, long max) {
        if (value < min || value > max) {
            throw new IllegalArgumentException("is out of range");
        }
        return value;
    }

    /** The size with the largest unit that divides it. */
    public static String shown(long bytes) {
        String[] units = {"GiB", "MiB", "KiB"};
        for (int i = 0; i < units.length; i++) {
            long unit = 1L << (30 - 10 * i);
            if (bytes != 0 && bytes % unit == 0) {
                return bytes / unit + units[i];
            }
        }
        return Long.toString(bytes);
    }

    private record Described<T>(String name, String range, String unit, Function<String, T> parser)
            implements OptionType<T> {
        @Override
        public T parse(String text) {
            return parser.apply(text);
        }
    }
}
