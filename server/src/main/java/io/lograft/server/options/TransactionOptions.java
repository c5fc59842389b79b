package io.lograft.server.options;

import io.lograft.dataplane.api.transaction.TransactionLimits;
import io.lograft.features.api.option.Option;
import io.lograft.features.api.option.OptionSection;
import io.lograft.features.api.option.OptionTypes;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The transactions that one node coordinates. */
@NullMarked
public final class TransactionOptions {
    private static final Option<Long> TIMEOUT_MAX = Option.fixed(
            "transaction.max.timeout.ms",
            OptionTypes.millis(1, Integer.MAX_VALUE),
            Long.toString(TransactionLimits.DEFAULTS.timeoutMsMax()),
            "Highest transaction timeout that a producer may request. An open transaction holds back read_committed consumers.");
    private static final Option<Long> EXPIRATION = Option.fixed(
            "transactional.id.expiration.ms",
            OptionTypes.millis(1_000, Integer.MAX_VALUE),
            Long.toString(TransactionLimits.DEFAULTS.expirationMs()),
            "How long an unused transactional id is kept.");
    public static final Option<Long> STATE_BYTES_MAX = Option.pool(
            "transaction.state.bytes.max",
            1 << 20,
            16L << 30,
            "Memory for transactional ids and their open transactions. New ids are refused above three quarters of it.");

    static final OptionSection SECTION =
            new OptionSection("Transactions", List.of(TIMEOUT_MAX, EXPIRATION, STATE_BYTES_MAX));

    private TransactionOptions() {}

    public static TransactionLimits limits(NodeOptions options) {
        return new TransactionLimits(options.get(TIMEOUT_MAX), options.get(EXPIRATION), options.get(STATE_BYTES_MAX));
    }
}
