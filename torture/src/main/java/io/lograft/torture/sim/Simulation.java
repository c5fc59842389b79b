package io.lograft.torture.sim;

import io.lograft.base.sim.SimFailure;
import io.lograft.base.sim.SimScheduler;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The table of workloads, and the driver that runs a seed of any of them.
 *
 * @param options the options of {@code torture/sim} that select the workload
 * @param canaryPrefix how the names of its canaries begin
 * @param help describes its option; empty unless it has exactly one
 * @param planner returns the faults of a seed
 */
@NullMarked
record Simulation(
        List<String> options,
        String canaryPrefix,
        String help,
        LongFunction<List<Fault>> planner,
        BiFunction<SimScheduler, List<Fault>, Script> workload) {
    static final int NODES = 3;

    /** The longest simulated time that a workload waits for anything. */
    static final long WAIT_MS = 120_000;

    static final Simulation PLAIN = new Simulation(
            List.of(),
            "",
            "",
            RecordWorkload::plan,
            (scheduler, faults) -> new RecordWorkload(scheduler, faults, false));
    static final Simulation KAFKA = new Simulation(
            List.of("--kafka"),
            "kafka-",
            "Use clients of Kafka's protocol; with --transactions, of transaction version 1.",
            RecordWorkload::plan,
            (scheduler, faults) -> new RecordWorkload(scheduler, faults, true));
    static final Simulation TRANSACTIONS = new Simulation(
            List.of("--transactions"),
            "transaction-",
            "Run the transactional workload and check its invariants.",
            TransactionWorkload::plan,
            (scheduler, faults) -> new TransactionWorkload(scheduler, faults, false));
    static final List<Simulation> ALL = List.of(
            PLAIN,
            KAFKA,
            TRANSACTIONS,
            new Simulation(
                    List.of("--kafka", "--transactions"),
                    "kafka-transaction-",
                    "",
                    TransactionWorkload::plan,
                    (scheduler, faults) -> new TransactionWorkload(scheduler, faults, true)),
            new Simulation(
                    List.of("--links"),
                    "link-",
                    "Run two linked clusters and check the rules of cluster links.",
                    LinkWorkload::plan,
                    LinkWorkload::new),
            new Simulation(
                    List.of("--tiered"),
                    "tier-",
                    "Run a cluster with a faulty object store and check the rules of tiered storage.",
                    TierWorkload::plan,
                    TierWorkload::new),
            new Simulation(
                    List.of("--queues"),
                    "queue-",
                    "Run the workers of a queue and check its rules.",
                    QueueWorkload::plan,
                    QueueWorkload::new),
            new Simulation(
                    List.of("--operations"),
                    "operations-",
                    "Run graceful shutdowns and a rolling restart, with ACLs, a quota and schema validation.",
                    OperationsWorkload::plan,
                    OperationsWorkload::new),
            new Simulation(
                    List.of("--keys"),
                    "key-",
                    "Publish with message IDs and conditions, and read by key.",
                    KeyWorkload::plan,
                    KeyWorkload::new));

    /** What a workload does in one seed. */
    interface Script {
        /** Throws {@link SimFailure} at the first violation. */
        void run();

        /** All counts except that of the events. */
        Coverage coverage();
    }

    /**
     * How a run ended.
     *
     * @param digest of all events
     * @param violation null if all held
     */
    record Outcome(
            long seed,
            Coverage coverage,
            long digest,
            @Nullable Violation violation) {}

    /**
     * What did not hold.
     *
     * @param invariant its name; {@code Progress} for what did not come about in time, {@code Failure} for what was thrown
     * @param text the whole story
     */
    record Violation(String invariant, String text) {
        private static final int FRAMES = 12;

        static Violation of(SimFailure failure) {
            String text = String.valueOf(failure.getMessage());
            int end = text.indexOf(" violated");
            String invariant = end > 0 ? text.substring(text.lastIndexOf(' ', end - 1) + 1, end) : "Failure";
            if (text.startsWith("not so within")) {
                invariant = "Progress";
            }
            StringBuilder story = new StringBuilder(text);
            Throwable cause = failure.getCause();
            for (; cause != null; cause = cause.getCause()) {
                String message = String.valueOf(cause.getMessage());
                int inCause = message.indexOf(" violated");
                if (end < 0 && inCause > 0) {
                    invariant = message.substring(0, inCause);
                }
                story.append("\n  caused by ").append(cause);
                for (int i = 0; i < Math.min(FRAMES, cause.getStackTrace().length); i++) {
                    story.append("\n    at ").append(cause.getStackTrace()[i]);
                }
            }
            return new Violation(invariant, story.toString());
        }
    }

    /** The workload with the longest prefix that the name has. */
    static Simulation ofCanary(String name) {
        return ALL.stream()
                .filter(one -> name.startsWith(one.canaryPrefix))
                .max(Comparator.comparingInt(one -> one.canaryPrefix.length()))
                .orElseThrow();
    }

    List<Fault> plan(long seed) {
        return planner.apply(seed);
    }

    /**
     * Runs a seed.
     *
     * @param faults those of its plan, or fewer
     * @param trace is told every event
     */
    Outcome run(long seed, List<Fault> faults, @Nullable Consumer<String> trace) {
        SimScheduler scheduler = new SimScheduler(seed);
        if (trace != null) {
            scheduler.traceTo(trace);
        }
        Script script = workload.apply(scheduler, faults);
        Violation violation = null;
        try {
            script.run();
        } catch (SimFailure failure) {
            violation = Violation.of(failure);
        }
        Coverage coverage = script.coverage().plus(Coverage.ofEvents(scheduler.executed()));
        return new Outcome(seed, coverage, scheduler.digest(), violation);
    }
}
