package io.lograft.testkit.cluster;

import io.lograft.testkit.FreePorts;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** This machine, at its loopback address. */
@NullMarked
enum Loopback implements Host {
    HOST;

    @Override
    public String address() {
        return "127.0.0.1";
    }

    @Override
    public List<String> command(List<String> words) {
        return words;
    }

    @Override
    public boolean isFree(int port) {
        return FreePorts.isFree(port);
    }
}
