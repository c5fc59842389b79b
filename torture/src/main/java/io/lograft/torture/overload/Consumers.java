package io.lograft.torture.overload;

import io.lograft.testkit.Await;
import io.lograft.testkit.NotInTimeException;
import java.util.concurrent.CompletableFuture;

/** Many consumers with connections of their own. Used by one thread. */
public interface Consumers extends AutoCloseable {
    /** Connects consumers of a topic. They do not subscribe yet. */
    void connect(int count, Backlog backlog, Await await) throws NotInTimeException;

    /** All consumers ask for records, and leave the responses unread. */
    void subscribe();

    /** All consumers read. Completes when all have reached the end. */
    CompletableFuture<?> read();

    @Override
    void close();
}
