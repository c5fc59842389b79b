package io.lograft.cli.queue;

import io.lograft.base.TopicPartition;
import io.lograft.cli.group.GroupReset;
import io.lograft.client.Admin;
import io.lograft.client.GroupDescription;
import io.lograft.client.OffsetAndMetadata;
import io.lograft.client.QueueDescription;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;

/** {@code lograft queue reset}. */
@Command(
        name = "reset",
        description = {
            "Set where a queue without workers begins.",
            "Every record from there on is delivered again, and the earlier ones are not."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  lograft queue reset mailer --to-earliest --dry-run",
            "  lograft queue reset mailer --to-latest --topic orders"
        })
public final class QueueReset extends GroupReset {
    @Override
    protected CompletableFuture<GroupDescription> describe(Admin admin, String queue) {
        return admin.queues().describe(queue).thenApply(QueueDescription::group);
    }

    @Override
    protected CompletableFuture<Void> store(Admin admin, String queue, Map<TopicPartition, OffsetAndMetadata> offsets) {
        return admin.queues().reset(queue, offsets);
    }
}
