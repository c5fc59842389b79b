package io.lograft.security.tls;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Refuses a reloaded certificate that clients would reject for its names, although they accept the one in use. It
 * remembers the last certificate that it has passed, so it must be the last check of one {@link Tls}. Thread-safe.
 */
public final class ServedHosts implements Consumer<KeyMaterial> {
    private final TlsFiles files;
    private final BiFunction<List<String>, List<String>, List<String>> lostHosts;
    private @Nullable List<String> namesInUse;

    private ServedHosts(TlsFiles files, BiFunction<List<String>, List<String>, List<String>> lostHosts) {
        this.files = files;
        this.lostHosts = lostHosts;
    }

    /** Keeps each of the hosts covered. One that the certificate in use does not cover is evidently not verified against it. */
    public static ServedHosts advertised(TlsFiles files, Collection<String> hosts) {
        return new ServedHosts(
                files,
                (before, after) -> hosts.stream()
                        .filter(host -> covers(before, host) && !covers(after, host))
                        .distinct()
                        .toList());
    }

    /** For a server that does not know how clients reach it: a new certificate must share a host with the one in use. */
    public static ServedHosts unknown(TlsFiles files) {
        return new ServedHosts(
                files,
                (before, after) -> before.stream().anyMatch(host -> covers(after, host))
                                || after.stream().anyMatch(host -> covers(before, host))
                        ? List.of()
                        : before);
    }

    /** Whether a certificate with these names, which may be wildcards, is valid for the host. */
    public static boolean covers(List<String> names, String host) {
        if (isAddress(host)) {
            return names.stream()
                    .filter(ServedHosts::isAddress)
                    .anyMatch(name -> new InetSocketAddress(name, 0).equals(new InetSocketAddress(host, 0)));
        }
        String relative = host.replaceFirst("\\.$", "");
        String wildcard = relative.replaceFirst("^[^.]+\\.", "*.");
        return names.stream().anyMatch(name -> name.equalsIgnoreCase(relative) || name.equalsIgnoreCase(wildcard));
    }

    private static boolean isAddress(String host) {
        return host.matches("\\d+(\\.\\d+){3}|\\p{XDigit}*:[\\p{XDigit}:.]+");
    }

    /** As in RFC 2818, the common name counts only in a certificate without a DNS name. */
    private static List<String> names(X509Certificate certificate) {
        List<String> names = Certificates.hosts(certificate);
        String commonName = Certificates.user(certificate);
        return names.stream().allMatch(ServedHosts::isAddress) && !isAddress(commonName)
                ? Stream.concat(names.stream(), Stream.of(commonName)).toList()
                : names;
    }

    @Override
    public synchronized void accept(KeyMaterial material) {
        List<String> names = names(material.chain().get(0));
        List<String> lost = namesInUse == null ? List.of() : lostHosts.apply(namesInUse, names);
        if (!lost.isEmpty()) {
            throw new LograftException(
                    ErrorCode.INVALID_CONFIG,
                    files.certificate() + ": the new certificate is for " + names + ", not for " + lost
                            + ", so clients would reject it; install this host's certificate, or restart if its name has changed");
        }
        namesInUse = names;
    }
}
