package io.lograft.cli.node;

import io.lograft.cli.common.Launcher;
import io.lograft.cli.local.LocalCluster;
import java.io.PrintStream;

/** What to try after the demonstration or {@code up --secure}, ready to be copied. */
final class NextSteps {
    private NextSteps() {}

    static String ofSecure(LocalCluster cluster) {
        return """

                The cluster requires TLS and a login. Commands without -b log in as admin; Kafka's tools need
                  --command-config %2$s
                Add a user who may use one topic:
                  %1$s topic create orders
                  %1$s user create alice --save-config alice.properties
                  %1$s acl grant --user alice --topic orders --operation read,write
                  %1$s produce orders --command-config alice.properties""".formatted(Launcher.command(), cluster.security().adminConfig());
    }

    static void print(PrintStream out, LocalCluster cluster, String topic) {
        String lograft = Launcher.command();
        String data = cluster.directory()
                        .equals(LocalCluster.defaultDirectory().toAbsolutePath().normalize())
                ? ""
                : " --data " + cluster.directory();
        out.println();
        out.println("The cluster keeps running. Open its web console at " + cluster.consoleUrl() + ", or try:");
        out.println("  " + lograft + " cluster describe");
        out.println("  " + lograft + " topic describe " + topic);
        out.println("  " + lograft + " consume " + topic + " --from-beginning --max-messages 3");
        out.println("  " + lograft + " sql -e \"SELECT COUNT(*) AS n FROM " + topic + "\"");
        out.println("  " + lograft + " status" + data);
        out.println("  " + lograft + " down --wipe" + data);
    }
}
