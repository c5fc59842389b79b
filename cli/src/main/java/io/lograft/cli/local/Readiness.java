package io.lograft.cli.local;

import io.lograft.security.ClientSecurity;
import io.lograft.security.tls.TlsErrors;
import java.io.IOException;
import java.util.Optional;

/** Asks a node over HTTP whether it is ready to serve. */
final class Readiness {
    private static final int REASON_BYTES_MAX = 500;
    private static final int LIMIT_MS = 1_000;

    private Readiness() {}

    /** Empty if the node is ready, else why not, in one line. */
    static Optional<String> obstacle(LocalNode node, ClientSecurity security) {
        try {
            NodePage page = NodePage.get(node.httpAddress(), security, "/health/ready", REASON_BYTES_MAX, LIMIT_MS);
            if (page.isOk()) {
                return Optional.empty();
            }
            String reason = page.text().isEmpty() ? "HTTP " + page.status() : page.text();
            return Optional.of(reason.strip().replace('\n', ' '));
        } catch (IOException notYet) {
            return Optional.of(TlsErrors.explain(notYet).orElse("is not responding on " + node.httpAddress()));
        }
    }
}
