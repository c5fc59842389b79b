package io.lograft.torture.group;

import io.lograft.base.Clock;
import io.lograft.base.real.LoopThread;
import io.lograft.base.real.SystemClock;
import io.lograft.client.ConsumerConfig;
import io.lograft.client.LograftClient;
import io.lograft.testkit.tls.ClientAccess;
import io.lograft.torture.load.HarnessFault;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * A process that is a member of two groups: {@code CLIENT_FILE TOPIC NAME DIRECTORY}. One group remembers its offsets, the
 * other keeps them with its results. Runs until its standard input ends, then leaves both in good order.
 */
public final class MemberApplication {
    /** The group whose offsets are committed. */
    public static final String COMMITTING = "committing";

    /** The group that keeps offsets with its results. */
    public static final String STORING = "storing";

    private MemberApplication() {}

    /** Where the member of this name writes down what happens to it in one of the groups. */
    public static Path journal(Path directory, String name, String group) {
        return directory.resolve(name + "-" + group + ".journal");
    }

    public static void main(String[] args) throws IOException {
        Path directory = Path.of(args[3]);
        Clock clock = new SystemClock();
        try (MemberJournal committing = new MemberJournal(journal(directory, args[2], COMMITTING), clock);
                MemberJournal storing = new MemberJournal(journal(directory, args[2], STORING), clock);
                LograftClient client = ClientAccess.read(Path.of(args[0]))
                        .builder()
                        .clientId(args[2])
                        .connect(Duration.ofSeconds(30))) {
            StoredProgress results = new StoredProgress(new ResultStore(directory), storing);
            List<MemberReader> readers = List.of(
                    reader(client, args[1], COMMITTING, new CommittedProgress(committing), committing, clock),
                    reader(client, args[1], STORING, results, storing, clock));
            while (System.in.read() >= 0) {
                // Whoever started us says nothing; when it is gone, or has had enough, its end of the pipe closes.
            }
            readers.forEach(MemberReader::close);
        }
    }

    private static MemberReader reader(
            LograftClient client,
            String topic,
            String group,
            MemberReader.Progress progress,
            MemberJournal journal,
            Clock clock) {
        ConsumerConfig config = ConsumerConfig.defaults()
                .with(ConsumerConfig.GROUP_ID, group)
                .with(ConsumerConfig.AUTO_OFFSET_RESET, "earliest")
                .with(ConsumerConfig.ENABLE_AUTO_COMMIT, false);
        return new MemberReader(
                topic, client.consumer(config), progress, journal, new LoopThread(group, clock, HarnessFault::end));
    }
}
