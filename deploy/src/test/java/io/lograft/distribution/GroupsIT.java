package io.lograft.distribution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Consumer groups from the command line, on one cluster of three nodes; each test has a topic and a group of its own. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("long")
final class GroupsIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final int KILLED_BY_INT = 130;
    private static final int KILLED_BY_TERM = 143;
    private static final int KILLED = 137;

    @TempDir
    private static Path directory;

    private Shell shell;
    private Path cluster;

    @BeforeAll
    void up() throws IOException, InterruptedException {
        shell = new Shell(directory);
        cluster = directory.resolve("cluster");
        shell.lograft("up", "--data", cluster.toString(), "--base-port", "" + FreePorts.base(3))
                .expect(0);
    }

    @AfterAll
    void down() throws IOException, InterruptedException {
        shell.wipe(cluster);
    }

    // ---- reading

    @Test
    void theNextOneGoesOnAfterWhatWasWritten() throws IOException, InterruptedException {
        create("resumed", 3);
        send("resumed", 1, 1_000);
        List<String> read = new ArrayList<>(lines(consume("resumed", "--max-messages", "7")));
        assertEquals(7, read.size());
        read.addAll(lines(consume("resumed", "--max-messages", "400", "--filter", "value!:9")));
        assertEquals(407, read.size());
        read.addAll(lines(consume("resumed", "--exit-at-end")));
        send("resumed", 1_001, 1_100);
        read.addAll(lines(consume("resumed", "--exit-at-end")));
        assertEquals(read.size(), Set.copyOf(read).size(), "nothing came twice");
        Set<String> missing = numbers(1, 1_100);
        read.forEach(missing::remove);
        assertTrue(missing.stream().allMatch(line -> line.contains("9")), missing::toString);
        assertEquals(List.of(), lines(consume("resumed", "--exit-at-end")));
    }

    @Test
    void aSignalCommitsExactlyWhatWasWritten() throws IOException, InterruptedException {
        create("signalled", 2);
        List<String> read = new ArrayList<>();
        int sent = 0;
        for (Map.Entry<String, Integer> signal :
                List.of(Map.entry("INT", KILLED_BY_INT), Map.entry("TERM", KILLED_BY_TERM))) {
            send("signalled", sent + 1, sent + 20_000);
            Running member = start("signalled");
            Awaitility.await().atMost(LIMIT).until(() -> !member.outSoFar().isEmpty());
            shell.bash("kill -" + signal.getKey() + " " + member.pid()).expect(0);
            Result ended = member.await(LIMIT).expect(signal.getValue());
            assertEquals("", ended.err());
            read.addAll(lines(ended));
            sent += 20_000;
        }
        read.addAll(lines(consume("signalled", "--exit-at-end")));
        assertEquals(sent, read.size());
        assertEquals(numbers(1, sent), new TreeSet<>(read));
    }

    @Test
    void oneThatOnlyWaitedHasAPlaceToo() throws IOException, InterruptedException {
        create("waited", 1);
        send("waited", 1, 5);
        Running member = shell.startLograft("consume", "waited", "--group", "waited");
        awaitGroup("waited", group -> committed(group) == 5);
        shell.bash("kill -TERM " + member.pid()).expect(0);
        assertEquals("", member.await(LIMIT).expect(KILLED_BY_TERM).out());
        send("waited", 6, 8);
        assertEquals(
                "6\n7\n8\n",
                shell.lograft("consume", "waited", "--group", "waited", "--exit-at-end")
                        .expect(0)
                        .out());
    }

    @Test
    void aReaderThatLeavesEndsTheMembership() throws IOException, InterruptedException {
        create("piped", 1);
        send("piped", 1, 50_000);
        Result head = shell.bash("\"$LOGRAFT\" consume piped --group piped --from-beginning | head -n 3")
                .expect(0);
        assertEquals("1\n2\n3\n", head.out());
        assertEquals("", head.err());
        Map<String, Object> group = describe("piped");
        assertEquals("empty", group.get("state"));
        long committed = committed(group);
        assertTrue(committed < 50_000, group::toString);
        assertEquals(
                committed + 1 + "\n",
                consume("piped", "--max-messages", "1").expect(0).out());
    }

    @Test
    void whenMembersDieAndComeNothingIsMissing() throws IOException, InterruptedException {
        create("shared", 6);
        int sent = 3_000;
        send("shared", 1, sent);
        List<Running> members = new ArrayList<>(List.of(start("shared"), start("shared"), start("shared")));
        awaitGroup("shared", group -> shares(group).equals(List.of(2, 2, 2)));
        for (int round = 0; round < 2; round++) {
            send("shared", sent + 1, sent + 3_000);
            sent += 3_000;
            Running victim = members.get(round);
            shell.bash("kill -9 " + victim.pid()).expect(0);
            victim.await(LIMIT).expect(KILLED);
            awaitGroup("shared", group -> shares(group).equals(List.of(3, 3)));
            members.add(start("shared"));
            awaitGroup("shared", group -> shares(group).equals(List.of(2, 2, 2)));
        }
        send("shared", sent + 1, sent + 3_000);
        Set<String> all = numbers(1, sent + 3_000);
        Awaitility.await().atMost(LIMIT).until(() -> read(members).equals(all));
        for (Running member : members.subList(2, members.size())) {
            shell.bash("kill -TERM " + member.pid()).expect(0);
            member.await(LIMIT).expect(KILLED_BY_TERM);
        }
        assertEquals("", consume("shared", "--exit-at-end").out());
    }

    // ---- looking and changing

    @Test
    void aGroupIsShownMovedAndForgotten() throws IOException, InterruptedException {
        create("moved", 2);
        send("moved", 1, 100);
        consume("moved", "--exit-at-end").expect(0);
        send("moved", 101, 130);
        Map<String, Object> lag = JsonDocument.object(
                shell.lograft("group", "lag", "moved", "-o", "json").expect(0).out());
        assertEquals(30L, lag.get("lag"));
        assertTrue(
                JsonDocument.objects(lag, "partitions").stream()
                        .filter(partition -> !partition.get("lag").equals(0L))
                        .allMatch(partition -> partition.get("behindMs") instanceof Long),
                lag::toString);
        Result trial = shell.lograft("group", "reset", "moved", "--shift-by", "-1000", "--dry-run")
                .expect(0);
        assertTrue(trial.err().contains("nothing was changed"), trial::toString);
        assertTrue(trial.err().contains("out of range in moved:0-1; the nearest offset"), trial::toString);
        assertEquals(30, consume("moved", "--exit-at-end").out().lines().count());
        shell.lograft("group", "reset", "moved", "--to-datetime", "-1h").expect(0);
        assertEquals(130, consume("moved", "--exit-at-end").out().lines().count());
        shell.lograft("group", "reset", "moved", "--to-offset", "0", "--topic", "moved:1")
                .expect(0);
        long ofSecond = consume("moved", "--exit-at-end").out().lines().count();
        assertTrue(ofSecond > 0 && ofSecond < 130, "records of one partition: " + ofSecond);
        shell.lograft("group", "delete-offsets", "moved", "--topic", "moved").expect(0);
        assertEquals(130, consume("moved", "--exit-at-end").out().lines().count());
        assertTrue(names().contains("moved"));
        shell.lograft("group", "delete", "moved").expect(0);
        assertTrue(!names().contains("moved"));
    }

    @Test
    void whileMembersLiveNothingIsChangedBehindThem() throws IOException, InterruptedException {
        create("living", 1);
        send("living", 1, 3);
        Running member = start("living");
        awaitGroup("living", group -> committed(group) == 3);
        Result described = shell.lograft("group", "describe", "living").expect(0);
        assertTrue(described.out().contains("lograft-cli"), described::toString);
        refused(1, "1 member (lograft-cli at ", "group", "reset", "living", "--to-earliest");
        refused(1, "1 member (lograft-cli at ", "group", "delete", "living");
        refused(1, "living:0", "group", "delete-offsets", "living", "--topic", "living");
        shell.bash("kill -TERM " + member.pid()).expect(0);
        member.await(LIMIT).expect(KILLED_BY_TERM);
        refused(5, "did you mean 'living'", "group", "describe", "livign");
        refused(5, "absent", "group", "lag", "absent");
        refused(5, "absent", "group", "delete", "living", "absent");
        shell.lograft("group", "describe", "living").expect(0);
        refused(2, "lograft group reset", "consume", "living", "--group", "living", "--offset", "-3");
        refused(2, "--to-earliest", "group", "reset", "living");
    }

    @Test
    void aGroupMayHaveAnOddName() throws IOException, InterruptedException {
        create("odd", 1);
        send("odd", 1, 2);
        for (String name : List.of("$(touch x) `y`; \"z\"", "-9", "a/b:c,d=e", "x".repeat(249))) {
            shell.lograft("consume", "odd", "--group=" + name, "--from-beginning", "--exit-at-end")
                    .expect(0);
            assertTrue(names().contains(name), name);
            shell.lograft("group", "describe", "--", name).expect(0);
            shell.lograft("group", "delete", "--", name).expect(0);
        }
        refused(1, "249", "group", "describe", "x".repeat(250));
        refused(2, "--group", "consume", "odd", "--group=");
    }

    // ---- helpers

    private void create(String topic, int partitions) throws IOException, InterruptedException {
        shell.lograft("topic", "create", topic, "--partitions", "" + partitions, "--replication-factor", "3")
                .expect(0);
    }

    /** These numbers, each with itself as its key, so that they are in all partitions. */
    private void send(String topic, int first, int last) throws IOException, InterruptedException {
        shell.bash("seq " + first + " " + last + " | sed 's/.*/&:&/' | \"$LOGRAFT\" produce " + topic
                        + " --key-separator :")
                .expect(0);
    }

    /** Reads as a member of the group that is named like the topic. */
    private Result consume(String topic, String... options) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("consume", topic, "--group", topic, "--from-beginning"));
        command.addAll(List.of(options));
        return shell.lograft(command.toArray(String[]::new)).expect(0);
    }

    private Running start(String topic) throws IOException {
        return shell.startLograft("consume", topic, "--group", topic, "--from-beginning");
    }

    private static List<String> lines(Result result) {
        return result.out().lines().toList();
    }

    private static Set<String> numbers(int first, int last) {
        return IntStream.rangeClosed(first, last)
                .mapToObj(Integer::toString)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Set<String> read(List<Running> members) {
        Set<String> all = new HashSet<>();
        members.forEach(member -> member.outSoFar().lines().forEach(all::add));
        return all;
    }

    private Map<String, Object> describe(String group) throws IOException, InterruptedException {
        return JsonDocument.object(shell.lograft("group", "describe", group, "--output", "json")
                .expect(0)
                .out());
    }

    private void awaitGroup(String group, Predicate<Map<String, Object>> condition) {
        Awaitility.await().atMost(LIMIT).until(() -> names().contains(group) && condition.test(describe(group)));
    }

    /** How many partitions each member reads, the least first. */
    private static List<Integer> shares(Map<String, Object> group) {
        return JsonDocument.objects(group, "members").stream()
                .map(member -> ((List<?>) member.get("assigned")).size())
                .sorted()
                .toList();
    }

    /** What is committed, over all partitions. */
    private static long committed(Map<String, Object> group) {
        return JsonDocument.objects(group, "partitions").stream()
                .map(partition -> partition.get("currentOffset"))
                .mapToLong(offset -> offset == null ? 0 : (long) offset)
                .sum();
    }

    private List<String> names() throws IOException, InterruptedException {
        return shell.lograft("group", "list", "--names").expect(0).out().lines().toList();
    }

    private void refused(int exitCode, String said, String... command) throws IOException, InterruptedException {
        Result result = shell.lograft(command).expect(exitCode);
        assertTrue(result.err().contains(said), result::toString);
        assertTrue(!result.err().contains("\tat "), () -> "a stack trace: " + result);
        assertEquals("", result.out());
    }
}
