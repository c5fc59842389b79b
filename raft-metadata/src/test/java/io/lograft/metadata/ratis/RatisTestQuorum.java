package io.lograft.metadata.ratis;

import io.lograft.base.Address;
import io.lograft.base.FatalHandler;
import io.lograft.metadata.identity.QuorumIdentity;
import io.lograft.metadata.identity.QuorumVoters;
import io.lograft.metadata.identity.Voter;
import io.lograft.metadata.log.MetadataLog;
import io.lograft.metadata.log.RecordingListener;
import io.lograft.metadata.log.TestQuorum;
import io.lograft.security.tls.NodeTls;
import io.lograft.testkit.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/** Real Raft servers in this process, on free ports of the loopback interface. */
final class RatisTestQuorum implements TestQuorum {
    private static final UUID GROUP = new UUID(7, 7);

    private final Path directory;
    private final QuorumVoters voters;
    private final RaftOptions template;
    private final NodeTls tls;
    private final List<Integer> ports;
    private final TreeMap<Integer, RatisMetadataLog> logs = new TreeMap<>();
    private final TreeMap<Integer, RecordingListener> listeners = new TreeMap<>();
    private final List<String> fatals = new CopyOnWriteArrayList<>();
    private final TreeMap<Integer, Voter> newcomers = new TreeMap<>();
    private final Set<Integer> removed = ConcurrentHashMap.newKeySet();

    RatisTestQuorum(Path directory, int size, RaftOptions template) {
        this(directory, size, template, port -> new Address("127.0.0.1", port));
    }

    /** @param reachedAt where the others reach the voter that listens on a port of 127.0.0.1 */
    RatisTestQuorum(Path directory, int size, RaftOptions template, IntFunction<Address> reachedAt) {
        this(directory, size, template, reachedAt, null);
    }

    RatisTestQuorum(Path directory, int size, RaftOptions template, IntFunction<Address> reachedAt, NodeTls tls) {
        this.tls = tls;
        this.directory = directory;
        this.template = template;
        this.ports = FreePorts.of(size);
        this.voters = new QuorumVoters(IntStream.rangeClosed(1, size)
                .mapToObj(id -> voter(id, 0, reachedAt.apply(ports.get(id - 1))))
                .toList());
        ids().parallelStream().forEach(this::restart);
    }

    static RatisTestQuorum of(Path directory, int size) {
        // Twice as patient as in production: the machine that tests is often busy with other things.
        return new RatisTestQuorum(
                directory, size, new RaftOptions("127.0.0.1", 1, 500, 1_000, 20_000, 10_000, 600_000, 5_000));
    }

    private static Voter voter(int id, long generation, Address raft) {
        return new Voter(id, generation, raft, new Address(raft.host(), raft.port() - 1));
    }

    /** Nodes that were told that they vote no more. */
    Set<Integer> removed() {
        return removed;
    }

    @Override
    public Voter startNewcomer() {
        int id = voters.all().size() + newcomers.size() + 1;
        Voter newcomer = voter(id, 7, new Address("127.0.0.1", FreePorts.one()));
        newcomers.put(id, newcomer);
        restart(id);
        return newcomer;
    }

    QuorumVoters voters() {
        return voters;
    }

    List<String> fatals() {
        return fatals;
    }

    RatisMetadataLog newLog(int id, QuorumVoters asConfigured, Runnable beforeVoting) {
        Voter self = voters.find(id).orElseGet(() -> newcomers.get(id));
        QuorumIdentity identity = new QuorumIdentity(id, self.generation(), GROUP, raftDirectory(id), true);
        int port = id <= ports.size() ? ports.get(id - 1) : self.raft().port();
        RaftOptions options = new RaftOptions(
                "127.0.0.1",
                port,
                template.electionTimeoutMinMs(),
                template.electionTimeoutMaxMs(),
                template.snapshotEntries(),
                template.keptEntries(),
                template.snapshotIntervalMs(),
                template.closeTimeoutMs());
        FatalHandler fatal = (what, why) -> fatals.add("voter " + id + ": " + what + " " + why);
        return new RatisMetadataLog(identity, asConfigured, options, beforeVoting, () -> removed.add(id), fatal);
    }

    Path raftDirectory(int id) {
        return directory.resolve("node-" + id).resolve("raft");
    }

    /** Directory of the voter's snapshots. */
    Path snapshots(int id) {
        return raftDirectory(id).resolve(GROUP.toString()).resolve("sm");
    }

    void wipe(int id) {
        try (Stream<Path> all = Files.walk(raftDirectory(id))) {
            for (Path path : all.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    @Override
    public List<Integer> ids() {
        return voters.ids();
    }

    @Override
    public MetadataLog log(int id) {
        return ratis(id);
    }

    synchronized RatisMetadataLog ratis(int id) {
        return logs.get(id);
    }

    @Override
    public synchronized RecordingListener heard(int id) {
        return listeners.get(id);
    }

    @Override
    public void stop(int id) {
        ratis(id).close();
    }

    @Override
    public void restart(int id) {
        RatisMetadataLog log = newLog(id, voters, () -> {});
        RecordingListener listener = new RecordingListener();
        log.useTls(tls);
        log.start(listener);
        synchronized (this) {
            logs.put(id, log);
            listeners.put(id, listener);
        }
    }

    @Override
    public void await(String what, BooleanSupplier condition) {
        Awaitility.await(what)
                .atMost(Duration.ofSeconds(30))
                .pollInterval(Duration.ofMillis(10))
                .until(condition::getAsBoolean);
    }

    @Override
    public void close() {
        List<RatisMetadataLog> all;
        synchronized (this) {
            all = List.copyOf(logs.values());
        }
        all.parallelStream().forEach(RatisMetadataLog::close);
        if (!fatals.isEmpty()) {
            throw new IllegalStateException("fatal: " + fatals);
        }
    }
}
