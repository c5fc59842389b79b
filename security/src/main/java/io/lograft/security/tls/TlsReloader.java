package io.lograft.security.tls;

import java.security.cert.X509Certificate;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** Reloads the TLS files of a node or a service once a second, on the daemon thread {@code tls-reload}. */
public final class TlsReloader implements AutoCloseable {
    private static final Logger LOG = LogManager.getLogger(TlsReloader.class);
    private static final long CHECK_INTERVAL_MS = 1_000;

    private final List<Tls> all;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(task -> {
        Thread daemon = new Thread(task, "tls-reload");
        daemon.setDaemon(true);
        return daemon;
    });
    private String lastProblem = "";
    private volatile boolean stale;

    /** Each must have a certificate of its own. */
    public TlsReloader(List<Tls> all) {
        this.all = List.copyOf(all);
    }

    public void start() {
        all.forEach(tls -> log("Using", tls));
        var unused =
                thread.scheduleWithFixedDelay(this::check, CHECK_INTERVAL_MS, CHECK_INTERVAL_MS, TimeUnit.MILLISECONDS);
    }

    /** Whether changed files cannot be used, so that their previous contents stay in use. Thread-safe. */
    public boolean isStale() {
        return stale;
    }

    /** Files that are replaced one after the other do not fit for a moment, so a problem counts when it is seen twice. */
    void check() {
        String problem = "";
        for (Tls tls : all) {
            try {
                if (tls.reload()) {
                    log("Reloaded the TLS files, with", tls);
                }
            } catch (RuntimeException unusable) {
                problem = String.valueOf(unusable.getMessage());
            }
        }
        boolean lasts = !problem.isEmpty() && problem.equals(lastProblem);
        if (lasts && !stale) {
            LOG.warn("The previous TLS files stay in use: {}.", problem);
        }
        stale = lasts;
        lastProblem = problem;
    }

    private static void log(String verb, Tls tls) {
        X509Certificate own = tls.material().chain().get(0);
        LOG.info(
                "{} the certificate {} for {}, valid until {}.",
                verb,
                own.getSubjectX500Principal(),
                Certificates.hosts(own),
                Certificates.expiry(own));
    }

    @Override
    public void close() {
        thread.shutdown();
    }
}
