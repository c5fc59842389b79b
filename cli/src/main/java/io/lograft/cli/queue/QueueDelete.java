package io.lograft.cli.queue;

import io.lograft.cli.group.GroupDelete;
import io.lograft.client.Admin;
import io.lograft.client.GroupDescription;
import io.lograft.client.QueueDescription;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;

/** {@code lograft queue delete}. */
@Command(
        name = "delete",
        description = {
            "Delete queues that have no workers.",
            "Their topics and settings stay. If one of them cannot be deleted, none is."
        },
        footerHeading = "%nExample:%n",
        footer = "  lograft queue delete mailer")
public final class QueueDelete extends GroupDelete {
    @Override
    protected CompletableFuture<GroupDescription> describe(Admin admin, String queue) {
        return admin.queues().describe(queue).thenApply(QueueDescription::group);
    }
}
