package io.lograft.bench;

import com.google.errorprone.annotations.FormatMethod;
import io.lograft.testkit.kafka.KafkaJava;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** A benchmark that runs in a work directory, which is created for it and deleted afterwards. */
@NullMarked
public abstract class BenchCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Option(
            names = {"--directory", "--dir"},
            paramLabel = "DIR",
            description =
                    "A directory to create and delete, on the disk to measure. Default: /var/tmp/lograft-NAME, with the benchmark's name.")
    private @Nullable Path directory;

    /** Measures, and returns the exit code. */
    protected abstract int run(Path work) throws Exception;

    @Override
    public Integer call() throws Exception {
        Path usual = Path.of("/var/tmp/lograft-" + Path.of(spec.name()).getFileName());
        try (WorkingDirectory work = WorkingDirectory.make(directory == null ? usual : directory)) {
            return run(work.path());
        }
    }

    /** Reports a usage error unless the condition holds. */
    protected final void require(boolean condition, String problem) {
        if (!condition) {
            throw new ParameterException(spec.commandLine(), problem);
        }
    }

    public static Path distribution() {
        return Path.of(System.getProperty("lograft.distribution"));
    }

    public static Path kafkaLibraries() {
        return Path.of(System.getProperty("lograft.kafka"));
    }

    protected static KafkaJava kafkaAsShipped() {
        return new KafkaJava(kafkaLibraries(), KafkaJava.AS_SHIPPED);
    }

    @FormatMethod
    protected static void print(String format, Object... values) {
        System.out.println(String.format(Locale.ROOT, format, values));
    }
}
