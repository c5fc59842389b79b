import io.lograft.client.LograftClient;
import io.lograft.client.Producer;
import io.lograft.client.ProducerConfig;
import io.lograft.client.ProducerRecord;

/** Leaves a transaction open with one record. Its topic and its transactional ID are both "undecided". */
public class OpenTransaction {
    public static void main(String[] args) {
        Producer producer = LograftClient.connect(args[0])
                .producer(ProducerConfig.defaults()
                        .with(ProducerConfig.TRANSACTIONAL_ID, "undecided")
                        .with(ProducerConfig.TRANSACTION_TIMEOUT_MS, 600_000));
        producer.initTransactions();
        producer.beginTransaction();
        producer.send(new ProducerRecord("undecided", new byte[1])).join();
        Runtime.getRuntime().halt(0);
    }
}
