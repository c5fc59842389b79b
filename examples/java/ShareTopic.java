import static java.nio.charset.StandardCharsets.UTF_8;

import io.lograft.client.Consumer;
import io.lograft.client.ConsumerConfig;
import io.lograft.client.ConsumerRecord;
import io.lograft.client.LograftClient;
import io.lograft.client.NewTopic;
import io.lograft.client.Producer;
import io.lograft.client.ProducerRecord;
import java.time.Duration;
import java.util.List;

/** Two consumers share a topic as members of a group, which remembers how far they have come. */
public class ShareTopic {
    private static final Duration SHORTLY = Duration.ofMillis(100);

    public static void main(String[] args) {
        try (LograftClient client = LograftClient.connect(args[0])) {
            client.admin().createTopic(new NewTopic("example-share", 4, NewTopic.DEFAULT)).join();
            ConsumerConfig config = ConsumerConfig.defaults()
                    .with(ConsumerConfig.GROUP_ID, "example-readers")
                    .with(ConsumerConfig.AUTO_OFFSET_RESET, "earliest"); // Only where nothing is committed yet.

            // In an application each would have a thread, or a process, of its own.
            try (Consumer one = client.consumer(config);
                    Consumer other = client.consumer(config)) {
                one.subscribe(List.of("example-share"));
                other.subscribe(List.of("example-share"));
                while (one.assignment().size() != 2 || other.assignment().size() != 2) {
                    one.poll(SHORTLY);
                    other.poll(SHORTLY);
                }
                System.out.println("each reads 2 of 4 partitions");

                send(client, 1_000);
                int read = 0;
                while (read < 1_000) {
                    read += one.poll(SHORTLY).size() + other.poll(SHORTLY).size();
                }
                System.out.println("read together: " + read);
                // Closing cannot know whether the last poll was processed, so it would leave those records to the next member.
                one.commitSync();
                other.commitSync();
            }

            send(client, 5);
            try (Consumer next = client.consumer(config)) {
                next.subscribe(List.of("example-share"));
                int read = 0;
                for (ConsumerRecord record : next.records()) {
                    if (++read == 5) {
                        break;
                    }
                }
                next.commitSync();
                System.out.println("the next one goes on where they stopped: " + read);
            }
        }
    }

    private static void send(LograftClient client, int count) {
        try (Producer producer = client.producer()) {
            for (int i = 0; i < count; i++) {
                producer.send(new ProducerRecord("example-share", ("key " + i).getBytes(UTF_8), "value".getBytes(UTF_8)));
            }
        }
    }
}
