package io.lograft.bench.schema;

import io.lograft.bench.ReportCommand;
import io.lograft.bench.compare.LograftCluster;
import io.lograft.client.LograftClient;
import io.lograft.proto.v1.SchemaType;
import io.lograft.serde.RestRegistry;
import io.lograft.serde.SchemaRegistry;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Asks one node for random IDs, one request at a time, over REST and gRPC in turns. */
@Command(name = "lookup", description = "Measure the latency of a lookup by ID.")
public final class LookupLatency extends ReportCommand {
    private static final int CONCURRENT_REGISTRATIONS = 16;

    @Option(names = "--schemas", description = "Registered schemas.")
    private int schemas = 10_000;

    @Option(names = "--lookups", description = "Lookups in each round and protocol.")
    private int lookups = 10_000;

    @Option(names = "--warm-up", description = "Rounds before measuring.")
    private int warmUp = 3;

    @Option(names = "--rounds", description = "Measured rounds.")
    private int rounds = 3;

    @Override
    protected int run(Path work) throws Exception {
        try (LograftCluster cluster = new LograftCluster(work.resolve("lograft"), distribution());
                LograftClient client = cluster.admin().connect()) {
            long startedNs = System.nanoTime();
            for (int first = 0; first < schemas; first += CONCURRENT_REGISTRATIONS) {
                IntStream.range(first, Math.min(schemas, first + CONCURRENT_REGISTRATIONS))
                        .mapToObj(i -> client.admin()
                                .schemas()
                                .register("subject-" + i, Orders.schema(SchemaType.SCHEMA_TYPE_AVRO, "Order" + i)))
                        .toList()
                        .forEach(CompletableFuture::join);
            }
            System.out.printf(
                    Locale.ROOT, "registered %,d schemas in %.1f s%n", schemas, (System.nanoTime() - startedNs) / 1e9);
            SchemaRegistry rest = new RestRegistry("http://" + cluster.firstHttpPort(), null, null);
            SchemaRegistry grpc = SchemaRegistry.of(client.admin());
            for (int round = -warmUp; round < rounds; round++) {
                String name = round < 0 ? "warm-up" : "round " + (round + 1);
                System.out.println(
                        name + ": REST " + measure("REST", rest, round) + "; gRPC " + measure("gRPC", grpc, round));
            }
        }
        results.save("schema-lookup");
        return 0;
    }

    private String measure(String protocol, SchemaRegistry registry, int round) {
        long[] nanos = new Random(round)
                .ints(lookups, 1, schemas + 1)
                .mapToLong(id -> {
                    long startedNs = System.nanoTime();
                    registry.byId(id);
                    return System.nanoTime() - startedNs;
                })
                .sorted()
                .toArray();
        double p50 = nanos[lookups / 2] / 1e6;
        double p99 = nanos[(int) (lookups * 0.99)] / 1e6;
        if (round >= 0) {
            results.add(protocol + ": p50 ms", p50);
            results.add(protocol + ": p99 ms", p99);
        }
        return String.format(Locale.ROOT, "p50 %.2f ms, p99 %.2f ms", p50, p99);
    }
}
