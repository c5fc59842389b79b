package io.lograft.features.tiering.partition;

import io.lograft.proto.tier.v1.Extent;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The name of a partition's data object or page. Names sort by first offset, and are never reused. */
record ObjectName(long startOffset, long endOffset, int leaderEpoch) {
    private static final Pattern FORMAT = Pattern.compile("([0-8]\\d{18})-([0-8]\\d{18})-(\\d{1,9})-.*");

    /** Empty for an object that no leader wrote. */
    static Optional<ObjectName> parse(String name) {
        Matcher parts = FORMAT.matcher(name);
        return parts.matches()
                ? Optional.of(new ObjectName(
                        Long.parseLong(parts.group(1)),
                        Long.parseLong(parts.group(2)),
                        Integer.parseInt(parts.group(3))))
                : Optional.empty();
    }

    /** The offsets that are lost with this extent's object. A page's name has only its last one. */
    static ObjectName rangeOf(Extent extent) {
        return parse(extent.getObject())
                .filter(name -> extent.getLevel() == 0)
                .orElseGet(() -> new ObjectName(extent.getStartOffset(), extent.getEndOffset(), 0));
    }

    /** Sorts before the names that begin at this offset or later. */
    static String before(long offset) {
        return String.format(Locale.ROOT, "%019d", offset);
    }

    String text(long random) {
        return before(startOffset) + "-" + before(endOffset) + "-" + leaderEpoch + "-"
                + HexFormat.of().toHexDigits(random);
    }
}
