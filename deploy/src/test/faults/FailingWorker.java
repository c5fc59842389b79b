import io.lograft.client.LograftClient;
import io.lograft.client.QueueWorker;
import io.lograft.client.WorkerConfig;
import java.time.Duration;

/** A worker that gives every record back. Its arguments are the cluster's address and the topic, which also names the queue. */
final class FailingWorker {
    private FailingWorker() {}

    public static void main(String[] args) {
        try (LograftClient client = LograftClient.connect(args[0]);
                QueueWorker worker = client.worker(WorkerConfig.of(args[1], args[1]))) {
            while (true) {
                worker.poll(Duration.ofSeconds(1)).ifPresent(record -> record.release().join());
            }
        }
    }
}
