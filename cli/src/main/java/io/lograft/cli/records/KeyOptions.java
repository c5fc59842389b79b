package io.lograft.cli.records;

import com.google.protobuf.ByteString;
import io.lograft.cli.completion.TopicNames;
import java.util.OptionalInt;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The key that a command of {@code lograft key} is about. */
@NullMarked
public final class KeyOptions {
    @Parameters(index = "0", paramLabel = "TOPIC", completionCandidates = TopicNames.class, description = "The topic.")
    private String topic = "";

    @Parameters(
            index = "1",
            paramLabel = "KEY",
            description = "The key, as text. Supports \\t, \\n, \\0, \\\\ and \\xHH.")
    private String key = "";

    @Option(
            names = "--partition",
            paramLabel = "P",
            description = "The key's partition. Default: by the key's hash, as in produce.")
    private @Nullable Integer partition;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    public String topic() {
        return topic;
    }

    public ByteString key() {
        try {
            return ByteString.copyFrom(Escapes.bytes(key));
        } catch (IllegalArgumentException malformed) {
            throw new ParameterException(command.commandLine(), "KEY: " + malformed.getMessage());
        }
    }

    public OptionalInt partition() {
        if (partition != null && partition < 0) {
            throw new ParameterException(command.commandLine(), "--partition must be 0 or more, got " + partition);
        }
        return partition == null ? OptionalInt.empty() : OptionalInt.of(partition);
    }
}
