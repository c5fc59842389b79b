package io.lograft.distribution;

import static io.lograft.distribution.Fault.SAFE;
import static io.lograft.distribution.Fault.UNSAFE;

import java.util.List;
import java.util.stream.Stream;

/** Faults of certificates and services, on one secure node with Connect and SQL. */
final class ServiceFaults {
    /** Starts the cluster. */
    static final String SETUP = """
            lg up --secure --nodes 1 --with connect,sql --base-port $PORT
            """;

    private ServiceFaults() {}

    static Stream<Fault> all() {
        return Stream.of(security(), services()).flatMap(List::stream);
    }

    private static List<Fault> security() {
        return List.of(
                new Fault(
                        "a certificate expires soon",
                        "healthy",
                        SAFE,
                        "certificate-expiring",
                        "CertificateExpiring",
                        "lg tls issue --dir \"$TLS\" --node node-1 --days 5",
                        "lg tls issue --dir \"$TLS\" --node node-1"),
                new Fault(
                        "a certificate is replaced by a broken one",
                        "degraded",
                        UNSAFE,
                        "certificate-reload-failed",
                        "CertificateReloadFailed",
                        "cp \"$TLS/nodes/node-1.pem\" \"$WORK/node.pem\"; echo broken >\"$TLS/nodes/node-1.pem\"",
                        "cp \"$WORK/node.pem\" \"$TLS/nodes/node-1.pem\""),
                Fault.ofAlert(
                        "Prometheus may not describe the cluster",
                        "MetricsDenied",
                        """
                        lg tls issue --dir "$TLS" --user nobody
                        cp "$TLS/clients/admin.pem" "$WORK/admin.pem"; cp "$TLS/clients/nobody.pem" "$TLS/clients/admin.pem"
                        """,
                        "cp \"$WORK/admin.pem\" \"$TLS/clients/admin.pem\""));
    }

    private static List<Fault> services() {
        return List.of(
                Fault.ofAlert(
                        "a connector's task fails",
                        "ConnectTaskFailed",
                        "backlog lines; connector export FileStreamSink topics=lines file=$WORK/none/lines || true",
                        "lg connect delete export"),
                Fault.ofAlert("a connector's file is missing", "ConnectorCopiesNothing", """
                        connector absent FileStreamSource topic=absent "file=$WORK/absent.txt"
                        lg connect list | grep 'absent.*has not copied a record yet'
                        lg connect status absent -o json | grep -E '"hasCopied" *: *false'
                        """, """
                        echo line >"$WORK/absent.txt"
                        until lg connect status absent -o json | grep -E '"hasCopied" *: *true'; do sleep 1; done
                        """),
                Fault.ofAlert("a Connect worker is killed", "NodeDown", "halt service-connect", "lg up"),
                Fault.ofAlert(
                        "a query skips a record",
                        "SqlQueryDropsRecords",
                        "copying_query messy; keep_producing messy 1",
                        "lg sql -e \"DROP STREAM messy_out;\""),
                Fault.ofAlert(
                        "a query fails on a record",
                        "SqlQueryStalled",
                        "copying_query huge; echo '{\"n\": 2000000000}' | lg produce huge",
                        "lg sql -e \"DROP STREAM huge_out;\""));
    }
}
