package io.lograft.cli.doctor;

import io.lograft.base.Address;
import io.lograft.security.tls.Certificates;
import io.lograft.security.tls.ServedHosts;
import io.lograft.security.tls.Tls;
import io.lograft.security.tls.TlsErrors;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.security.auth.x500.X500Principal;
import org.jspecify.annotations.NullMarked;

/** Checks the certificates of the nodes, of this client and of their CAs. */
@NullMarked
final class TlsChecks {
    private static final Duration WARNING_PERIOD = Duration.ofDays(30);
    private static final int TIMEOUT_MS = 5_000;
    private static final String RENEW = "renew it, for example with lograft tls issue; nodes reload their files";

    private final Tls tls;
    private final Instant now;
    private final Set<X500Principal> issuers = new LinkedHashSet<>();

    TlsChecks(Tls tls, Instant now) {
        this.tls = tls;
        this.now = now;
    }

    /** Shakes hands with a node as a client does. */
    Finding node(String check, Address address) {
        try (Socket plain = new Socket(Proxy.NO_PROXY)) {
            plain.connect(new InetSocketAddress(address.host(), address.port()), TIMEOUT_MS);
            plain.setSoTimeout(TIMEOUT_MS);
            try (SSLSocket socket = (SSLSocket)
                    tls.context().getSocketFactory().createSocket(plain, address.host(), address.port(), true)) {
                SSLParameters parameters = socket.getSSLParameters();
                parameters.setEndpointIdentificationAlgorithm("HTTPS");
                socket.setSSLParameters(parameters);
                socket.startHandshake();
                X509Certificate[] chain = Stream.of(socket.getSession().getPeerCertificates())
                        .map(X509Certificate.class::cast)
                        .toArray(X509Certificate[]::new);
                Stream.of(chain).forEach(certificate -> issuers.add(certificate.getIssuerX500Principal()));
                return expiry(check, chain[0], now, RENEW);
            }
        } catch (IOException failed) {
            return Finding.fail(
                    check,
                    address + ": "
                            + TlsErrors.explain(failed).orElse("the TLS handshake failed: " + failed.getMessage()),
                    "check tls.certificate of that node, and the CA in --command-config");
        }
    }

    /** This client's certificate, and the CAs of the nodes that were checked. */
    List<Finding> clientAndCas() {
        return Stream.concat(
                        tls.material().chain().stream()
                                .limit(1)
                                .map(own -> expiry("client certificate", own, now, RENEW)),
                        tls.material().trusted().stream()
                                .filter(ca -> issuers.contains(ca.getSubjectX500Principal()))
                                .map(ca -> expiry(
                                        "CA certificate",
                                        ca,
                                        now,
                                        "move to a new CA; see docs/operations/security.md")))
                .toList();
    }

    /** The certificate of a node that is about to start, from its {@code Preview}. */
    static List<Finding> ofPreview(Map<String, String> node, String advertisedHost, Instant now) {
        String problem = node.get("certificate.problem");
        if (problem != null) {
            return List.of(Finding.fail("certificate", problem, "correct the tls options, or replace the file"));
        }
        String expiry = node.get("certificate.expiry");
        if (expiry == null) {
            return List.of();
        }
        List<String> hosts = List.of(node.getOrDefault("certificate.hosts", "").split(",", -1));
        return List.of(
                expiry("certificate", "it", Instant.parse(expiry), now, RENEW),
                ServedHosts.covers(hosts, advertisedHost)
                        ? Finding.pass("certificate hosts", "it is for " + hosts)
                        : Finding.fail(
                                "certificate hosts",
                                "it is for " + hosts + ", not for the advertised host " + advertisedHost,
                                "correct advertised.host, or add the name: lograft tls issue --node HOST --alt-name NAME"));
    }

    private static Finding expiry(String check, X509Certificate certificate, Instant now, String fix) {
        return expiry(
                check, certificate.getSubjectX500Principal().getName(), Certificates.expiry(certificate), now, fix);
    }

    private static Finding expiry(String check, String subject, Instant expiry, Instant now, String fix) {
        Duration left = Duration.between(now, expiry);
        if (left.isNegative()) {
            return Finding.fail(check, subject + " expired at " + expiry, fix);
        }
        String found = subject + " expires at " + expiry;
        return left.compareTo(WARNING_PERIOD) < 0
                ? Finding.warn(check, found + ", in " + left.toDays() + " d " + left.toHoursPart() + " h", fix)
                : Finding.pass(check, found);
    }
}
