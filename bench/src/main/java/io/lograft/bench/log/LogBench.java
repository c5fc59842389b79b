package io.lograft.bench.log;

import io.lograft.bench.BenchCommand;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code bench/log DIRECTORY WHAT [NUMBER…]}: measures the logs in a directory that it makes and leaves empty. */
@Command(
        customSynopsis = {
            "bench/log DIRECTORY append",
            "       bench/log DIRECTORY durability PARTITIONS...",
            "       bench/log DIRECTORY start PARTITIONS MIB-EACH",
            "       bench/log DIRECTORY recovery MIB...",
            "       bench/log DIRECTORY compaction",
            "       bench/log DIRECTORY idle PARTITIONS"
        })
public final class LogBench extends BenchCommand {
    private enum Cell {
        APPEND,
        DURABILITY,
        START,
        RECOVERY,
        COMPACTION,
        IDLE
    }

    @Parameters(index = "0", hidden = true, paramLabel = "CELL")
    private Cell cell;

    @Parameters(index = "1..*", hidden = true, paramLabel = "NUMBER")
    private int[] numbers = {};

    @Override
    protected int run(Path work) throws Exception {
        require(cell != Cell.START || numbers.length == 2, "start takes 2 numbers, but got " + numbers.length);
        require(cell != Cell.IDLE || numbers.length == 1, "idle takes 1 number, but got " + numbers.length);
        measure(work).forEach(System.out::println);
        return 0;
    }

    private List<String> measure(Path directory) throws Exception {
        return switch (cell) {
            case APPEND -> AppendAndRead.measure(directory);
            case DURABILITY -> DurabilityCost.measure(directory, numbers);
            case START -> StartTime.afterCleanStop(directory, numbers[0], numbers[1]);
            case RECOVERY -> StartTime.afterKill(directory, numbers);
            case COMPACTION -> CompactionRate.measure(directory);
            case IDLE -> IdlePartitions.measure(directory, numbers[0]);
        };
    }
}
