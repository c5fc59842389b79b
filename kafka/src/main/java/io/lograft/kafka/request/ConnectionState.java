package io.lograft.kafka.request;

/** What handlers keep between the requests of one connection. Owned by the connection's loop. */
public interface ConnectionState {
    /** Releases everything, and abandons the requests in progress. */
    void close();
}
