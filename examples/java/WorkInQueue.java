import static java.nio.charset.StandardCharsets.UTF_8;

import io.lograft.client.LograftClient;
import io.lograft.client.NewTopic;
import io.lograft.client.Producer;
import io.lograft.client.ProducerRecord;
import io.lograft.client.QueueWorker;
import io.lograft.client.WorkerConfig;
import java.util.List;

/** A worker accepts, retries and rejects the records of a queue. Any number of workers can share a partition. */
public class WorkInQueue {
    public static void main(String[] args) {
        try (LograftClient client = LograftClient.connect(args[0])) {
            client.admin().createTopic(new NewTopic("example-jobs", 1, NewTopic.DEFAULT)).join();
            try (Producer producer = client.producer()) {
                for (String job : List.of("easy", "broken", "flaky")) {
                    producer.send(new ProducerRecord("example-jobs", job.getBytes(UTF_8)));
                }
            }

            QueueWorker worker = client.worker(WorkerConfig.of("example-workers", "example-jobs"));
            // A record is accepted when the handler returns, and released when it throws. Its lock is renewed meanwhile.
            worker.run(delivery -> {
                String job = new String(delivery.record().value(), UTF_8);
                System.out.println(job + ", delivery " + delivery.deliveryCount());
                if (job.equals("flaky") && delivery.deliveryCount() == 1) {
                    delivery.release().join(); // It returns after a second.
                } else if (job.equals("broken")) {
                    delivery.reject().join(); // It goes to the queue's dead-letter topic, if there is one.
                } else if (job.equals("flaky")) {
                    worker.close();
                }
            });
        }
    }
}
