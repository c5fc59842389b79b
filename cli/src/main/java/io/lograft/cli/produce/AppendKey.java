package io.lograft.cli.produce;

import com.google.protobuf.ByteString;
import io.lograft.cli.common.Connection;
import io.lograft.cli.common.ConnectionOptions;
import io.lograft.cli.records.KeyOptions;
import io.lograft.proto.v1.PublishRecord;
import io.lograft.proto.v1.PublishStatus;
import io.lograft.service.command.CommandFailure;
import io.lograft.service.command.ExitCode;
import io.lograft.service.command.Terminal;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code lograft key append}: writes records of one key together, with message IDs and under a condition. */
@NullMarked
@Command(
        name = "append",
        description = {
            "Write one or more records of a key, together or not at all, and print their offsets.",
            "Exits with 1, and writes nothing, if an expected offset is not the actual one."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  lograft key append accounts alice opened --expected-key-offset -1",
            "  lograft key append accounts alice 'deposited 50' --message-id payment-17"
        })
public final class AppendKey implements Callable<Integer> {
    @Mixin
    private ConnectionOptions target;

    @Mixin
    private KeyOptions key;

    @Parameters(index = "2..*", arity = "1..*", paramLabel = "VALUE", description = "The value of each record.")
    private List<String> values = List.of();

    @Option(
            names = "--message-id",
            paramLabel = "ID",
            description =
                    "Makes a repeat of this command harmless for the topic's message.id.window.ms. Further records get ID/2, ID/3 and so on.")
    private @Nullable String messageId;

    @Option(
            names = "--expected-key-offset",
            paramLabel = "N",
            description = "Write only if the key's last record has this offset; -1 if the key must be new.")
    private @Nullable Long expectedKeyOffset;

    @Option(
            names = "--expected-end-offset",
            paramLabel = "N",
            description = "Write only if the partition ends at this offset.")
    private @Nullable Long expectedEndOffset;

    @Override
    public Integer call() throws Exception {
        if (messageId != null && messageId.isEmpty()) {
            throw new CommandFailure(ExitCode.USAGE, "--message-id is empty; give an ID, or leave the option out");
        }
        List<PublishRecord> records =
                IntStream.range(0, values.size()).mapToObj(this::record).toList();
        Terminal terminal = Terminal.standard();
        try (Connection connection = Connection.open(target.resolved(), terminal)) {
            for (PublishStatus status : connection.about(
                    key.topic(),
                    () -> connection
                            .client()
                            .messaging()
                            .publish(key.topic(), records)
                            .join())) {
                System.out.println(status.getOffset());
                if (status.getDuplicate() && messageId != null) {
                    terminal.say("the record at offset " + status.getOffset()
                            + " has this message ID already, and was not written again");
                }
            }
        }
        return ExitCode.DONE;
    }

    private PublishRecord record(int index) {
        PublishRecord.Builder record =
                PublishRecord.newBuilder().setKey(key.key()).setValue(ByteString.copyFromUtf8(values.get(index)));
        key.partition().ifPresent(record::setPartition);
        if (messageId != null) {
            record.setMessageId(index == 0 ? messageId : messageId + "/" + (index + 1));
        }
        if (expectedKeyOffset != null) {
            record.setExpectedKeyOffset(expectedKeyOffset);
        }
        if (expectedEndOffset != null) {
            record.setExpectedEndOffset(expectedEndOffset);
        }
        return record.build();
    }
}
