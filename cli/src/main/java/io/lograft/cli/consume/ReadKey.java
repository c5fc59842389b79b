package io.lograft.cli.consume;

import io.lograft.base.TopicPartition;
import io.lograft.cli.common.Connection;
import io.lograft.cli.common.ConnectionOptions;
import io.lograft.cli.output.RecordOutput;
import io.lograft.cli.records.KeyOptions;
import io.lograft.client.ConsumerRecord;
import io.lograft.proto.batch.RecordHeader;
import io.lograft.proto.v1.ReadKeyRequest;
import io.lograft.proto.v1.ReadKeyResponse;
import io.lograft.proto.v1.ReceivedRecord;
import io.lograft.service.command.ExitCode;
import io.lograft.service.command.Terminal;
import java.util.concurrent.Callable;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code lograft key read}: writes the records of one key to standard output. */
@NullMarked
@Command(
        name = "read",
        description = {
            "Print the committed records of one key, the oldest first, without reading the whole topic.",
            "The topic needs key.index.enable=true."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  lograft key read accounts alice --print-offset",
            "  lograft key read accounts alice --latest --format json-each-row"
        })
public final class ReadKey implements Callable<Integer> {
    @Mixin
    private ConnectionOptions target;

    @Mixin
    private ConsumeFormat format;

    @Mixin
    private KeyOptions key;

    @Option(names = "--latest", description = "Print only the key's last record.")
    private boolean latest;

    @Option(names = "--from-offset", paramLabel = "N", description = "Leave out the records below this offset.")
    private long fromOffset;

    @Override
    public Integer call() throws Exception {
        Terminal terminal = Terminal.standard();
        RecordOutput out = RecordOutput.standard();
        Writing writing = new Writing(format.writer(), format.filter(), out, null);
        ReadKeyRequest.Builder request = ReadKeyRequest.newBuilder()
                .setTopic(key.topic())
                .setKey(key.key())
                .setLatestOnly(latest)
                .setFromOffset(fromOffset);
        key.partition().ifPresent(request::setPartition);
        long found = 0;
        try (Connection connection = Connection.open(target.resolved(), terminal)) {
            ReadKeyResponse page;
            do {
                page = connection.about(
                        key.topic(),
                        () -> connection
                                .client()
                                .messaging()
                                .readKey(request.build())
                                .join());
                TopicPartition partition = new TopicPartition(key.topic(), page.getPartition());
                page.getRecordsList().forEach(record -> writing.write(recordOf(partition, record)));
                found += page.getRecordsCount();
                request.setFromOffset(page.getNextOffset());
            } while (page.hasNextOffset() && !out.isClosed());
            if (found == 0) {
                terminal.say("the key has no committed record in partition " + page.getPartition());
            }
        } finally {
            out.flush();
        }
        out.checkWritten();
        return ExitCode.DONE;
    }

    private static ConsumerRecord recordOf(TopicPartition partition, ReceivedRecord record) {
        return new ConsumerRecord(
                partition,
                record.getOffset(),
                record.getTimestampMs(),
                -1,
                record.getKey().toByteArray(),
                record.hasValue() ? record.getValue().toByteArray() : null,
                record.getHeadersList().stream()
                        .map(header -> new RecordHeader(
                                header.getName(),
                                header.hasValue() ? header.getValue().toByteArray() : null))
                        .toList());
    }
}
