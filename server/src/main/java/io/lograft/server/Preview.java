package io.lograft.server;

import io.lograft.base.LograftException;
import io.lograft.security.tls.Certificates;
import io.lograft.server.options.NodeOptions;
import io.lograft.server.options.OptionsException;
import io.lograft.server.options.ReplicationOptions;
import io.lograft.server.options.SecurityOptions;
import io.lograft.server.security.NodeSecurity;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** What a node would do with a file of options, for a look before its start. Changes nothing. */
public final class Preview {
    private Preview() {}

    /**
     * Where the node would listen, how others would reach it, and where it would write: {@code advertised}, {@code bind},
     * {@code ports}, {@code voters}, {@code directories}, {@code disk.reserve.bytes}, {@code memory}, and {@code notice} if there is one.
     * With TLS also {@code certificate.hosts} and {@code certificate.expiry}, or else {@code certificate.problem}.
     *
     * @throws OptionsException with every mistake in the file or the environment
     */
    public static Map<String, String> of(Path file) throws OptionsException {
        NodeOptions options =
                NodeOptions.read(file, System.getenv(), List.of(), Path.of(System.getProperty("user.home")));
        Map<String, String> preview = new LinkedHashMap<>();
        preview.put("advertised", options.clientAddress().toString());
        preview.put("bind", options.bindAddress());
        preview.put(
                "ports",
                options.clientPort() + "," + options.nodePort() + "," + options.raftPort() + "," + options.httpPort()
                        + options.namedListeners().stream()
                                .map(listener -> "," + listener.bind().port())
                                .collect(Collectors.joining()));
        preview.put(
                "voters",
                options.voters().all().stream()
                        .filter(voter -> voter.id() != options.nodeId().value())
                        .map(voter -> voter.raft().toString())
                        .collect(Collectors.joining(",")));
        List<Path> directories = new ArrayList<>(options.isBroker() ? options.dataDirs() : List.of());
        if (options.isController()) {
            directories.add(options.metadataDir());
        }
        preview.put("directories", directories.stream().map(Path::toString).collect(Collectors.joining("\0")));
        preview.put(
                "disk.reserve.bytes",
                options.get(ReplicationOptions.DISK_RESERVE).toString());
        preview.put("memory", options.memory().toString());
        options.notice().ifPresent(notice -> preview.put("notice", notice));
        if (SecurityOptions.isOn(options)) {
            try {
                X509Certificate certificate = NodeSecurity.certificate(options);
                preview.put("certificate.hosts", String.join(",", Certificates.hosts(certificate)));
                preview.put(
                        "certificate.expiry", Certificates.expiry(certificate).toString());
            } catch (LograftException unusable) {
                preview.put("certificate.problem", unusable.getMessage());
            }
        }
        return preview;
    }
}
