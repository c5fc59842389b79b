package io.lograft.cli.perf;

import io.lograft.cli.common.QuantityConverters;
import io.lograft.cli.load.Amount;
import io.lograft.cli.load.SendLoop;
import io.lograft.cli.produce.Produce;
import io.lograft.cli.produce.ProduceOptions;
import io.lograft.client.ProducerConfig;
import io.lograft.proto.batch.BatchSizes;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** What {@code perf produce} and {@code perf e2e} send, and how. */
final class PerfOptions {
    private static final int RECORD_BYTES_MAX = BatchSizes.BYTES_MAX;
    private static final int WARM_UP_PART = 10;
    private static final double UNLIMITED = -1;

    @Option(names = "--throughput", paramLabel = "N", description = "Target records per second; -1 for no limit.")
    private Double throughput;

    @Option(
            names = "--record-size",
            paramLabel = "BYTES",
            converter = QuantityConverters.IntBytes.class,
            defaultValue = "1024",
            description = "Size of each random value. Default: ${DEFAULT-VALUE}.")
    private int recordSize;

    @Option(names = "--num-records", paramLabel = "N", description = "Number of records to send.")
    private Long records;

    @Option(
            names = "--warmup-records",
            paramLabel = "N",
            description = "Number of initial records to exclude from the results. Default: a tenth.")
    private Long warmUp;

    @Option(
            names = "--acks",
            paramLabel = "WHO",
            defaultValue = "all",
            description = "Replicas that must store a record before it is acknowledged: ${COMPLETION-CANDIDATES}. "
                    + "Default: ${DEFAULT-VALUE}.")
    private ProduceOptions.Acks acks;

    @Option(
            names = "--compression",
            paramLabel = "CODEC",
            defaultValue = "none",
            description = "Compression codec: ${COMPLETION-CANDIDATES}. Default: ${DEFAULT-VALUE}.")
    private ProduceOptions.Compression compression;

    @Option(
            names = "--linger-ms",
            paramLabel = "MS",
            converter = QuantityConverters.Millis.class,
            defaultValue = "5",
            description = "How long a batch waits for more records. Default: ${DEFAULT-VALUE}.")
    private long lingerMs;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    /** Refuses what cannot be meant, and fills in what was not said. */
    void check(double usualThroughput, long usualRecords, int recordBytesMin) {
        throughput = throughput == null ? usualThroughput : throughput;
        records = records == null ? usualRecords : records;
        if (throughput != UNLIMITED && !(throughput > 0)) {
            throw usage("--throughput must be more than 0, or -1 for no limit, got " + throughput);
        }
        if (recordSize < recordBytesMin || recordSize > RECORD_BYTES_MAX) {
            throw usage(
                    "--record-size must be within " + recordBytesMin + ".." + RECORD_BYTES_MAX + ", got " + recordSize);
        }
        if (records < 1) {
            throw usage("--num-records must be 1 or more, got " + records);
        }
        if (warmUp != null && (warmUp < 0 || warmUp >= records)) {
            throw usage("--warmup-records must be within 0.." + (records - 1) + ", got " + warmUp);
        }
        warmUp = warmUp == null ? records / WARM_UP_PART : warmUp;
    }

    double perSecond() {
        return throughput == UNLIMITED ? SendLoop.UNLIMITED : throughput;
    }

    int recordSize() {
        return recordSize;
    }

    Amount warmUp() {
        return Amount.ofRecords(warmUp);
    }

    Amount counted() {
        return Amount.ofRecords(records - warmUp);
    }

    ProducerConfig producer() {
        return Produce.forRecordsOf(
                recordSize < BatchSizes.BYTES_PORTABLE ? BatchSizes.BYTES_PORTABLE : RECORD_BYTES_MAX,
                ProducerConfig.defaults()
                        .with(ProducerConfig.ACKS, acks)
                        .with(ProducerConfig.COMPRESSION_TYPE, compression)
                        .with(ProducerConfig.LINGER_MS, lingerMs));
    }

    private ParameterException usage(String message) {
        return new ParameterException(command.commandLine(), message);
    }
}
