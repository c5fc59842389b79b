package io.lograft.console.api;

import java.util.Map;

/** A response that is streamed as one JSON object per line. */
public interface Lines {
    /** False while the client has not taken what was sent. */
    boolean isReady();

    void send(String line);

    default void warn(String text) {
        send(ApiJson.of(Map.of("warning", text)));
    }

    void end();

    /** Runs the task on the API's loop when the response has ended, for whatever reason. */
    void onClosed(Runnable task);
}
