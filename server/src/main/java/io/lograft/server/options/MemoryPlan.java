package io.lograft.server.options;

import io.lograft.base.ByteCount;
import io.lograft.features.api.FeatureDefinition;
import io.lograft.features.api.option.MemoryShare;
import io.lograft.features.api.option.Option;
import io.lograft.features.api.option.OptionTypes;
import io.lograft.server.feature.Features;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Divides a node's heap and direct memory among its pools. A pool that is set gets its value; the others get their share, reduced
 * if the set ones leave less. A quarter of the memory stays free for replication, heartbeats, metadata and the collector. Immutable.
 */
@NullMarked
public final class MemoryPlan {
    private static final long MIB = 1 << 20;

    private static final List<MemoryShare> SHARES = Stream.concat(
                    Stream.of(
                            new MemoryShare(ReplicationOptions.TAIL_CACHE, 28, 4, 64, 1, 0),
                            new MemoryShare(ReplicationOptions.COMPACTION_MEMORY, 16, 1, 512, 1, 0),
                            new MemoryShare(LimitOptions.IN_FLIGHT_BYTES_MAX, 10, 4, 1_024, 1, 0),
                            new MemoryShare(LimitOptions.UNFINISHED_BYTES_MAX, 12, 8, 512, 0, 4),
                            new MemoryShare(LimitOptions.RESPONSE_BYTES_MAX, 8, 8, 512, 1, 1.5),
                            new MemoryShare(LimitOptions.GATEWAY_BYTES_MAX, 16, 16, 512, 2, 0),
                            new MemoryShare(LimitOptions.CONNECTION_STATE_BYTES_MAX, 7, 4, 8_192, 1, 0),
                            new MemoryShare(LimitOptions.PRODUCER_STATE_BYTES_MAX, 16, 2, 1_024, 1, 0),
                            new MemoryShare(LimitOptions.MESSAGE_ID_BYTES_MAX, 5, 2, 16_384, 0, 1),
                            new MemoryShare(TransactionOptions.STATE_BYTES_MAX, 48, 1, 512, 1, 0),
                            new MemoryShare(GroupOptions.STATE_BYTES_MAX, 14, 2, 1_024, 1, 0)),
                    Features.collect(FeatureDefinition::memoryShares).stream())
            .toList();

    private final Machine machine;
    private final List<MemoryShare> inUse;
    private final Map<MemoryShare, Long> configured = new LinkedHashMap<>();
    private final Map<MemoryShare, Long> sizes = new LinkedHashMap<>();

    MemoryPlan(Machine machine, Function<Option<Long>, Optional<Long>> values, Predicate<Option<?>> isSet) {
        this.inUse = SHARES.stream()
                .filter(share -> share.requires() == null || isSet.test(share.requires()))
                .toList();
        this.machine = machine;
        SHARES.forEach(share -> values.apply(share.option()).ifPresent(bytes -> configured.put(share, bytes)));
        for (int percent = 100; percent >= 0; percent -= 5) {
            for (MemoryShare share : SHARES) {
                sizes.put(share, configured.getOrDefault(share, derive(share, percent)));
            }
            if (problems().isEmpty()) {
                break;
            }
        }
    }

    private long derive(MemoryShare share, int percent) {
        long memory = share.directCopies() > 0
                ? Math.min(machine.sizingBytes(), machine.directBytes())
                : machine.sizingBytes();
        // The collector copies what the tail cache holds, so a larger one lengthens pauses unless more threads share
        // that work.
        int scale = share.option().equals(ReplicationOptions.TAIL_CACHE) ? Math.max(1, machine.processors() / 4) : 1;
        long mib = Math.min((long) share.maxMib() * scale, memory / MIB / share.divisor()) * percent / 100;
        return Math.max(share.minMib(), mib) * MIB;
    }

    /** The size of a pool; empty if the option is not one. */
    Optional<Long> bytes(Option<?> option) {
        return shareOf(option).map(sizes::get);
    }

    /** The size of a pool if it is not set; empty if the option is not one. */
    Optional<Long> defaultBytes(Option<?> option) {
        return shareOf(option)
                .filter(configured::containsKey)
                .map(share -> derive(share, 100))
                .or(() -> bytes(option));
    }

    /** The heap that pools can still grow by while the node runs. */
    long spareHeapBytes() {
        return usable(machine.heapBytes()) - total(MemoryShare::heapCopies);
    }

    /** Why the pools do not fit; empty if they do. */
    List<String> problems() {
        List<String> problems = new ArrayList<>();
        check(MemoryShare::heapCopies, machine.heapBytes(), "heap", "LOGRAFT_HEAP_OPTS=-Xmx")
                .ifPresent(problems::add);
        check(
                        MemoryShare::directCopies,
                        machine.directBytes(),
                        "direct memory",
                        "LOGRAFT_JVM_OPTS=-XX:MaxDirectMemorySize=")
                .ifPresent(problems::add);
        return problems;
    }

    private Optional<String> check(ToDoubleFunction<MemoryShare> copies, long available, String kind, String flag) {
        long needed = total(copies);
        if (needed <= usable(available)) {
            return Optional.empty();
        }
        String set = describe(configured.keySet().stream().filter(share -> copies.applyAsDouble(share) > 0));
        return Optional.of(
                (set.isEmpty() ? "" : "with " + set + ", ") + "the memory pools need " + ByteCount.text(needed)
                        + ", more than three quarters of the " + ByteCount.text(available) + " of " + kind + "; "
                        + (set.isEmpty() ? "" : "lower these options, or ") + "set " + flag + (needed * 3 / 2 / MIB)
                        + "m or more");
    }

    private long total(ToDoubleFunction<MemoryShare> copies) {
        return (long) sizes.entrySet().stream()
                .filter(pool -> inUse.contains(pool.getKey()))
                .mapToDouble(pool -> copies.applyAsDouble(pool.getKey()) * pool.getValue())
                .sum();
    }

    private static long usable(long bytes) {
        return bytes / 4 * 3;
    }

    private String describe(Stream<MemoryShare> shares) {
        return shares.map(share -> share.option().name() + "=" + OptionTypes.shown(sizes.getOrDefault(share, 0L)))
                .collect(Collectors.joining(", "));
    }

    private static Optional<MemoryShare> shareOf(Option<?> option) {
        return SHARES.stream()
                .filter(share -> share.option().name().equals(option.name()))
                .findAny();
    }

    /** How the default of a pool is derived, for the reference page; empty if the option is not one. */
    static Optional<String> defaultRule(Option<?> option) {
        return shareOf(option)
                .map(share ->
                        "1/" + share.divisor() + " of the heap, " + share.minMib() + " to " + share.maxMib() + " MiB");
    }

    /** The memory and every pool's size, on one line. */
    @Override
    public String toString() {
        return "heap " + ByteCount.text(machine.heapBytes()) + ", direct memory "
                + ByteCount.text(machine.directBytes()) + ": " + describe(inUse.stream());
    }
}
