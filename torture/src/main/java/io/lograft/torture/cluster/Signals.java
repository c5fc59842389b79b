package io.lograft.torture.cluster;

import java.io.IOException;

/** Sends a process what Java cannot. */
final class Signals {
    private Signals() {}

    /** @param name as {@code kill} knows it, for instance STOP */
    static void send(String name, long pid) throws IOException {
        // The shell has kill built in; the program is missing on a Linux without procps.
        Process kill = new ProcessBuilder("sh", "-c", "kill -s \"$0\" \"$1\"", name, Long.toString(pid))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        try {
            if (kill.waitFor() != 0) {
                throw new IOException("SIG" + name + " could not be sent to process " + pid);
            }
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", stop);
        }
    }
}
