package io.lograft.cli.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What somebody who knows ZooKeeper's shell finds, and what is said of what is not there. */
final class SessionTest {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    private boolean led = true;

    private Session session(boolean json) {
        Source source = new Source() {
            @Override
            public Metadata read() {
                return new SampleMetadata(led);
            }

            @Override
            public Watch watch(Listener listener) throws ShellException {
                throw ShellException.usage("nothing changes here");
            }
        };
        return new Session(source, new Printer(new PrintStream(out, true, StandardCharsets.UTF_8), json, false));
    }

    /** What is printed when these lines are typed one after the other. */
    private List<String> told(String... lines) throws IOException {
        Iterator<String> typed = List.of(lines).iterator();
        List<String> failures = new ArrayList<>();
        int code = new Conversation(session(false), failure -> {
                    failures.add(failure.getMessage());
                    return 5;
                })
                .hold(() -> typed.hasNext() ? typed.next() : null);
        assertEquals(failures.isEmpty() ? 0 : 5, code, failures::toString);
        List<String> answers =
                new ArrayList<>(out.toString(StandardCharsets.UTF_8).lines().toList());
        answers.addAll(failures);
        out.reset();
        return answers;
    }

    private String json(String... words) throws IOException, ShellException {
        session(true).run(List.of(words));
        String text = out.toString(StandardCharsets.UTF_8);
        out.reset();
        return text.replaceAll("\\s", "");
    }

    @Test
    void theTreeHasTheNamesThatZooKeeperHad() throws IOException {
        assertEquals(
                "admin brokers cluster config consumers controller controller_epoch isr_change_notification"
                        + " latest_producer_id_block log_dir_event_notification raft",
                String.join(" ", told("ls /")));
        assertEquals(List.of("ids", "topics", "seqid"), told("ls /brokers"));
        assertEquals(List.of("__consumer_offsets", "flights"), told("ls /brokers/topics"));
        assertEquals(List.of("Zm9v"), told("get /cluster/id"));
        assertEquals(List.of("broker id  2", "epoch      7"), told("get /controller"));
    }

    @Test
    void aBrokerIsThereWhileItIsInService() throws IOException {
        assertEquals(List.of("1", "2"), told("ls /brokers/ids"));
        assertEquals(List.of("there is no /brokers/ids/3: /brokers/ids has no '3'"), told("get /brokers/ids/3"));
        assertEquals(
                List.of(
                        "endpoint       localhost:9093",
                        "epoch          11",
                        "shutting down  no",
                        "registered at  2023-11-14T22:13:20Z",
                        "session age    12 s",
                        "silent         80 ms"),
                told("get /brokers/ids/1"));
        assertTrue(told("stat /brokers/ids/1").contains("ephemeral owner   broker 1, epoch 11"));
        assertTrue(told("stat /brokers/ids").contains("ephemeral owner   none"));
    }

    @Test
    void aPartitionSaysWhoLeadsAndWhoIsInSync() throws IOException, ShellException {
        assertEquals(
                "{\"leader\":1,\"leaderEpoch\":4,\"isr\":[1,2],\"elr\":[3],\"replicas\":[1,2,3],\"partitionEpoch\":9}",
                json("get", "/brokers/topics/flights/partitions/0/state"));
        assertEquals(
                "leader           none",
                told("get /brokers/topics/flights/partitions/1/state").get(0));
    }

    @Test
    void whatIsUnderWayIsInAdmin() throws IOException {
        assertEquals(
                List.of(
                        "admin",
                        "  delete_topics",
                        "  preferred_replica_election",
                        "  reassign_partitions",
                        "    flights-1  replicas 2,1, adding replicas 2, removing replicas 1, isr 2"),
                told("tree /admin"));
    }

    @Test
    void groupsHaveWhatTheyHadInZooKeeperWhateverTheirNames() throws IOException {
        assertEquals(List.of("my group%2F1"), told("ls /consumers"));
        assertEquals(List.of("offset  42"), told("get \"/consumers/my group%2F1/offsets/flights/0\""));
        assertEquals(List.of("m-1"), told("get /consumers/my\\ group%2F1/owners/flights/0"));
        assertEquals("%2E%2E", Names.of(".."));
        assertEquals("a%1B[0m%25", Names.of("a\033[0m%"));
    }

    @Test
    void theQuorumIsWhereZooKeeperWas() throws IOException {
        assertEquals(
                List.of(
                        "raft",
                        "  leader  2",
                        "  term  7",
                        "  voters",
                        "    1",
                        "    2  leader yes, commit index 61, silent 0 ms",
                        "    3",
                        "  log  first index 1, last index 62, commit index 61, applied index 61"),
                told("tree /raft"));
        assertEquals(List.of("next producer id  3000"), told("get /latest_producer_id_block"));
    }

    @Test
    void whoDecidedLastIsNotTakenForTheController() throws IOException {
        led = false;
        assertEquals(List.of("broker id  none", "epoch      7"), told("get /controller"));
        assertEquals(List.of("none"), told("get /raft/leader"));
    }

    @Test
    void pathsAreRelativeToWhereOneIs() throws IOException {
        assertEquals(
                List.of("/brokers/topics/flights", "partitions", "/brokers", "/"),
                told("cd brokers/topics", "cd ./flights/", "pwd", "ls", "cd ../..", "pwd", "cd", "cd ..", "pwd"));
        assertEquals(
                List.of("/", "there is no /brokres: / has no 'brokres'"), told("cd brokres", "pwd"), "nobody moved");
    }

    @Test
    void entriesAreFoundByName() throws IOException, ShellException {
        assertEquals(
                List.of("/brokers/topics/flights/partitions/0/state", "/brokers/topics/flights/partitions/1/state"),
                told("find /brokers st?te"));
        assertEquals(List.of("/config/topics/flights"), told("cd /config", "find fl*"));
        assertEquals(List.of("flights  retention.ms 86400000"), told("tree /config/topics/flights 0"));
        assertEquals(
                "{\"/config/topics/flights\":{\"retention.ms\":\"86400000\"}}", json("tree", "/config/topics/flights"));
    }

    @Test
    void whatCannotBeCarriedOutIsSaidAndTheRestIsDone() throws IOException {
        assertEquals(
                List.of(
                        "/",
                        "there is no command 'lss'; help lists them",
                        "unexpected argument 'c' in: ls [PATH]; quote a path that contains spaces",
                        "a quote is not closed in: ls \"/a b",
                        "DEPTH is how many levels are shown, 0 to 999, not 'x'"),
                told("lss", "", "# a remark", "ls b c", "ls \"/a b", "tree / x", "pwd"));
    }

    @Test
    void nothingFollowsAnExit() throws IOException {
        assertEquals(List.of("/", "pwd", "history"), told("pwd", "history", "quit", "pwd"));
    }

    @Test
    void anUnknownNameComesWithThoseThatAreKnown() {
        ShellException refused =
                assertThrows(ShellException.class, () -> session(false).run(List.of("get", "/brokers/id")));
        assertEquals(List.of("ids", "topics", "seqid"), refused.known());
        assertEquals(ShellException.Kind.NOT_FOUND, refused.kind());
    }
}
