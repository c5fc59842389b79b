package io.lograft.compat.tier;

import io.lograft.compat.Programs;
import io.lograft.compat.service.Workspace;
import io.lograft.testkit.FreePorts;
import java.io.IOException;
import java.util.Map;

/** An S3-compatible store on loopback, with one bucket. It ends with its workspace. */
final class SeaweedFs {
    static final String BUCKET = "s3://backups";

    private final Workspace workspace;
    private final int port = FreePorts.base(3);
    private final Workspace.Running server;

    SeaweedFs(Workspace workspace) throws IOException, InterruptedException {
        this.workspace = workspace;
        workspace.export(Map.of(
                "AWS_ACCESS_KEY_ID",
                "lograft",
                "AWS_SECRET_ACCESS_KEY",
                "test-only-secret",
                "AWS_EC2_METADATA_DISABLED",
                "true",
                "WEED",
                Programs.installed("seaweedfs").resolve("bin/weed").toString()));
        StringBuilder command = new StringBuilder(
                "mkdir weed; exec \"$WEED\" server -dir=weed -ip=127.0.0.1 -ip.bind=127.0.0.1 -s3 -s3.port.iceberg=0"
                        + " -master.telemetry=false -master.volumeSizeLimitMB=64 -volume.max=32 -volume.minFreeSpace=0");
        int next = port;
        for (String service : new String[] {"s3", "master", "volume", "filer"}) {
            command.append(" -%1$s.port=%2$d -%1$s.port.grpc=%3$d".formatted(service, next, next + 1));
            next += 2;
        }
        server = workspace.start(command.toString());
        Workspace.eventually()
                .until(() -> !server.process().isAlive() || server.output().contains("Start Seaweed S3 API Server"));
        workspace.run("echo 's3.bucket.create -name backups' | timeout 60 \"$WEED\" shell -master=127.0.0.1:%d.%d"
                .formatted(port + 2, port + 3));
    }

    /** The node options for a store below this prefix. */
    String options(String prefix) {
        return "remote.storage.url=" + BUCKET + "/" + prefix + "\nremote.storage.endpoint=http://127.0.0.1:" + port
                + "\nremote.storage.region=us-east-1\n";
    }

    void signal(String name) throws IOException, InterruptedException {
        workspace.run("kill -" + name + " " + server.process().pid());
    }
}
