package io.lograft.distribution;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.time.Duration;

/**
 * What the examples in other languages need. Where it is missing the test is skipped, unless {@code
 * LOGRAFT_EXAMPLES=required}, as CI sets it.
 */
final class Languages {
    private static final Duration LIMIT = Duration.ofMinutes(3);

    private final Shell shell;

    Languages(Shell shell) {
        this.shell = shell;
    }

    void requirePython() throws IOException, InterruptedException {
        require(
                "Debian's python3-grpcio, python3-protobuf, protobuf-compiler and protobuf-compiler-grpc",
                "/usr/bin/python3 -c 'import grpc, google.protobuf' && command -v protoc && command -v grpc_python_plugin");
        shell.bash("examples/python/stubs.sh").expect(0);
    }

    void installNodesPackages() throws IOException, InterruptedException {
        requireNode();
        shell.bash("test -d examples/node/node_modules || npm ci --prefix examples/node --omit dev", LIMIT)
                .expect(0);
    }

    void requireNode() throws IOException, InterruptedException {
        require("node (18 or newer) and npm", "command -v node && command -v npm");
    }

    /** With the user's own caches, because compiling gRPC takes minutes. */
    void buildGo() throws IOException, InterruptedException {
        require("Go and protoc", "command -v go && command -v protoc");
        shell.bash("HOME='" + System.getProperty("user.home") + "' examples/go/build.sh", LIMIT.multipliedBy(3))
                .expect(0);
    }

    void requireHaproxy() throws IOException, InterruptedException {
        require("HAProxy", "test -x /usr/sbin/haproxy");
    }

    void requireMavenPipAndGo() throws IOException, InterruptedException {
        require("Maven", "command -v mvn");
        require("python3 with its venv module", "python3 -c 'import venv, ensurepip'");
        require("Go", "command -v go");
    }

    private void require(String what, String check) throws IOException, InterruptedException {
        boolean there = shell.bash(check).exitCode() == 0;
        if ("required".equals(System.getenv("LOGRAFT_EXAMPLES"))) {
            assertTrue(there, what + " is missing; install it, or run without LOGRAFT_EXAMPLES=required");
        }
        assumeTrue(there, what + " is missing");
    }
}
