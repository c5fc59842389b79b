package io.lograft.proto.batch;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lograft.base.text.Values;
import java.nio.ByteBuffer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The header that keeps a record from the workers of queues for a time after its timestamp. Pure. */
@NullMarked
public final class DeliveryDelay {
    /** Its value is a number of ms, in decimal digits. */
    public static final String HEADER = "lograft-delay-ms";

    public static final long MS_MAX = 366L * 24 * 3_600_000;

    private DeliveryDelay() {}

    /** The delay in a header's value; -1 if that is not a number up to {@link #MS_MAX}. */
    public static long parse(ByteBuffer value) {
        long ms = 0;
        for (int at = value.position(); at < value.limit(); at++) {
            int digit = value.get(at) - '0';
            ms = 10 * ms + digit;
            if (digit < 0 || digit > 9 || ms > MS_MAX) {
                return -1;
            }
        }
        return value.hasRemaining() ? ms : -1;
    }

    /** Why a topic refuses the header's value; null if it does not. A retention of -1 is unlimited. */
    public static @Nullable String problem(ByteBuffer value, long retentionMs) {
        long ms = parse(value);
        if (ms < 0) {
            return "the header " + HEADER + " is "
                    + Values.shown(UTF_8.decode(value.duplicate()).toString()) + "; use a number of ms from 0 to "
                    + MS_MAX + ", in decimal digits";
        }
        return ms == 0 || retentionMs < 0 || ms < retentionMs
                ? null
                : "the header " + HEADER + " is " + ms + ", and the record may be deleted after retention.ms="
                        + retentionMs + "; shorten the delay, or raise that setting";
    }
}
