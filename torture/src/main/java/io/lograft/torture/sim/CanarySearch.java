package io.lograft.torture.sim;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.jspecify.annotations.NullMarked;

/** Tries seeds from 1 until one finds a canary. The canaries share a process, so the compiler and the libraries warm up once. */
@NullMarked
record CanarySearch(Path root, int seedsMax, PrintWriter out) {
    /** A canary that needs more seeds than this should get a directed test. */
    static final int SEEDS_EXPECTED_MAX = 100;

    /** Any change that reorders events shifts the seeds, so the budget is well above the expected number. */
    static final int BUDGET = 3 * SEEDS_EXPECTED_MAX;

    /** Prints a line for each canary, and returns the names of those that no seed found. */
    List<String> missed(List<Canary> canaries, int threads) throws InterruptedException {
        List<Callable<Boolean>> searches = canaries.stream()
                .<Callable<Boolean>>map(canary -> () -> isFound(canary))
                .toList();
        ExecutorService pool = Executors.newFixedThreadPool(threads);
        try {
            List<Future<Boolean>> found = pool.invokeAll(searches);
            List<String> missed = new ArrayList<>();
            for (int i = 0; i < canaries.size(); i++) {
                if (!found.get(i).get()) {
                    missed.add(canaries.get(i).name());
                }
            }
            return missed;
        } catch (ExecutionException broken) {
            throw new IllegalStateException("the search for a canary failed", broken.getCause());
        } finally {
            pool.shutdownNow();
        }
    }

    /** A seed that also fails without the canary shows nothing about it. */
    private boolean isFound(Canary canary) throws IOException {
        Simulator planted = new CanaryLoader(new CanaryCompiler(root).compile(canary))::run;
        long first = 1;
        while (first <= seedsMax) {
            JsonArray violations = violations(planted, canary, first, seedsMax);
            if (violations.isEmpty()) {
                break;
            }
            JsonObject violation = violations.get(0).getAsJsonObject();
            long seed = violation.get("seed").getAsLong();
            if (violations(SimMain::runPlanted, canary, seed, seed).isEmpty()) {
                print(
                        canary,
                        "found by seed " + seed + ", "
                                + violation.get("invariant").getAsString()
                                + (seed > SEEDS_EXPECTED_MAX ? "; give it a directed test" : ""));
                return true;
            }
            print(canary, "seed " + seed + " fails without the canary too");
            first = seed + 1;
        }
        print(canary, "not found by seeds 1 to " + seedsMax);
        return false;
    }

    /** Runs the canary's workload up to its first violation. */
    private static JsonArray violations(Simulator simulator, Canary canary, long first, long last) {
        String options = "--canary " + canary.name() + " --seeds " + first + ".." + last
                + " --threads 1 --stop --no-shrink --output json";
        StringWriter report = new StringWriter();
        StringWriter errors = new StringWriter();
        int exit = simulator.run(options.split(" ", -1), new PrintWriter(report), new PrintWriter(errors));
        if (exit > 1) {
            throw new IllegalStateException("the simulator failed with canary " + canary.name() + ":\n" + errors);
        }
        return JsonParser.parseString(report.toString()).getAsJsonObject().getAsJsonArray("violations");
    }

    private void print(Canary canary, String result) {
        out.println(canary.name() + ": " + result);
        out.flush();
    }

    /** {@code torture/sim} on the classes of some class loader. */
    private interface Simulator {
        int run(String[] arguments, PrintWriter out, PrintWriter err);
    }
}
