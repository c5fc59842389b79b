package io.lograft.server.security;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.security.tls.Certificates;
import io.lograft.security.tls.KeyFile;
import io.lograft.security.tls.Tls;
import io.lograft.security.tls.TlsFiles;
import io.lograft.server.options.NodeOptions;
import io.lograft.server.options.Option;
import io.lograft.server.options.SecurityOptions;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** Loads a node's TLS files, and reloads them when they change. */
final class NodeCertificates {
    private static final Logger LOG = LogManager.getLogger(NodeCertificates.class);
    private static final long CHECK_INTERVAL_MS = 1_000;

    private final Tls tls;
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(new DefaultThreadFactory("tls-reload", true));
    private String lastProblem = "";
    private volatile boolean stale;

    /** A {@link LograftException} names a file that cannot be used. */
    NodeCertificates(NodeOptions options) {
        Supplier<String> password = () -> options.file(SecurityOptions.PASSWORD_FILE)
                .map(NodeCertificates::password)
                .orElse("");
        Function<Option<Path>, Optional<KeyFile>> file =
                option -> options.file(option).map(path -> KeyFile.of(path).withPassword(password));
        TlsFiles files = new TlsFiles(
                file.apply(SecurityOptions.CA).orElseThrow(),
                file.apply(SecurityOptions.CERTIFICATE).orElseThrow(),
                file.apply(SecurityOptions.KEY).orElse(null));
        this.tls = Tls.load(files, material -> material.checkAsNode(files, options.get(SecurityOptions.NODE_SUBJECT)));
    }

    private static String password(Path file) {
        try {
            return Files.readString(file)
                    .replaceFirst("^\uFEFF", "")
                    .lines()
                    .findFirst()
                    .orElse("");
        } catch (IOException failed) {
            throw new LograftException(
                    ErrorCode.INVALID_CONFIG,
                    "tls.password.file=" + file + " cannot be read as UTF-8 ("
                            + failed.getClass().getSimpleName() + "); check the path and its permissions",
                    failed);
        }
    }

    Tls tls() {
        return tls;
    }

    boolean isStale() {
        return stale;
    }

    void start() {
        log("Using");
        var unused =
                thread.scheduleWithFixedDelay(this::check, CHECK_INTERVAL_MS, CHECK_INTERVAL_MS, TimeUnit.MILLISECONDS);
    }

    /** Files that are replaced one after the other do not fit for a moment, so a problem counts when it is seen twice. */
    private void check() {
        try {
            if (tls.reload()) {
                log("Reloaded the TLS files, with");
            }
            lastProblem = "";
            stale = false;
        } catch (RuntimeException unusable) {
            String problem = String.valueOf(unusable.getMessage());
            boolean lasts = problem.equals(lastProblem);
            if (lasts && !stale) {
                LOG.warn("The previous TLS files stay in use: {}.", problem);
            }
            stale = lasts;
            lastProblem = problem;
        }
    }

    private void log(String verb) {
        X509Certificate own = tls.material().chain().get(0);
        LOG.info(
                "{} the certificate {} for {}, valid until {}.",
                verb,
                own.getSubjectX500Principal(),
                Certificates.hosts(own),
                Certificates.expiry(own));
    }

    void close() {
        thread.shutdown();
    }
}
