package io.lograft.bench.group;

import io.lograft.base.Clock;
import io.lograft.base.Decision;
import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.dataplane.api.group.GroupLimits;
import io.lograft.dataplane.api.group.GroupOffset;
import io.lograft.dataplane.api.group.GroupSubscription;
import io.lograft.dataplane.api.group.MemberStart;
import io.lograft.dataplane.api.group.TopicCatalog;
import io.lograft.dataplane.coordinator.Operation;
import io.lograft.dataplane.coordinator.StateRecord;
import io.lograft.dataplane.group.image.GroupStateMachine;
import io.lograft.dataplane.group.image.GroupsImage;
import io.lograft.dataplane.group.op.CommitOffsets;
import io.lograft.dataplane.group.op.JoinGroup;
import io.lograft.dataplane.group.op.Rebalance;
import java.io.PrintStream;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/** What a coordinator's decisions take, without log and network. */
final class GroupCore {
    private static final String TOPIC = "orders";
    private static final TopicId TOPIC_ID = new TopicId(0, 1);
    private static final GroupSubscription WANTED = new GroupSubscription(List.of(TOPIC), "");
    private static final GroupLimits NO_LIMITS = new GroupLimits(10_000, 10_000, Long.MAX_VALUE, 1);
    private static final int[][] LARGE_GROUPS = {{50, 600}, {3_000, 10_000}, {5_000, 10_000}};
    private static final int ROUNDS = 10;
    private static final int COMMITS = 100_000;
    private static final int GROUPS = 1_000;
    private static final double NS_PER_US = 1e3;
    private static final double NS_PER_MS = 1e6;

    private final Clock clock;
    private final GroupStateMachine machine = new GroupStateMachine();
    private GroupsImage image = GroupsImage.EMPTY;

    GroupCore(Clock clock) {
        this.clock = clock;
    }

    /** One topic and nothing else. */
    private record SoleTopic(int partitions) implements TopicCatalog {
        @Override
        public long version() {
            return 1;
        }

        @Override
        public Entry topic(String name) {
            return name.equals(TOPIC) ? new Entry(TOPIC_ID, TOPIC, partitions) : null;
        }

        @Override
        public Entry topic(TopicId id) {
            return id.equals(TOPIC_ID) ? topic(TOPIC) : null;
        }

        @Override
        public Collection<String> names() {
            return List.of(TOPIC);
        }
    }

    void run(PrintStream out) {
        commits(out);
        for (int[] size : LARGE_GROUPS) {
            rebalances(size[0], size[1], out);
        }
    }

    private void commits(PrintStream out) {
        TopicCatalog topics = new SoleTopic(3);
        for (int group = 0; group < GROUPS; group++) {
            fill("group" + group, 3, topics);
        }
        TopicIdPartition first = new TopicIdPartition(TOPIC_ID, 0);
        for (int round = 0; round < ROUNDS; round++) {
            long beforeNs = clock.monotonicNs();
            for (int i = 0; i < COMMITS; i++) {
                List<GroupOffset> offsets = List.of(new GroupOffset(first, i, 1, "", 0));
                decide(new CommitOffsets("group" + i % GROUPS, "member0", offsets, topics));
            }
            out.printf("a commit takes %.1f us%n", (clock.monotonicNs() - beforeNs) / NS_PER_US / COMMITS);
        }
    }

    private void rebalances(int members, int partitions, PrintStream out) {
        TopicCatalog topics = new SoleTopic(partitions);
        image = GroupsImage.EMPTY;
        fill("large", members, topics);
        for (int round = 0; round < ROUNDS; round++) {
            decide(new JoinGroup(start("large", "new" + round), NO_LIMITS));
            long beforeNs = clock.monotonicNs();
            decide(rebalance("large", topics));
            out.printf(
                    "one more for %d members on %d partitions takes %.2f ms%n",
                    members, partitions, (clock.monotonicNs() - beforeNs) / NS_PER_MS);
        }
    }

    private void fill(String group, int members, TopicCatalog topics) {
        for (int i = 0; i < members; i++) {
            decide(new JoinGroup(start(group, "member" + i), NO_LIMITS));
        }
        decide(rebalance(group, topics));
    }

    private static MemberStart start(String group, String member) {
        return new MemberStart(group, member, false, "", "client", "10.0.0.1", "", WANTED, "", 10_000, 10_000);
    }

    private static Rebalance rebalance(String group, TopicCatalog topics) {
        return new Rebalance(group, Map.of(WANTED, List.of(topics.topic(TOPIC))));
    }

    private <T> void decide(Operation<GroupsImage, T> operation) {
        long nowMs = clock.wallMs();
        Decision<StateRecord, T> decision = operation.decide(image, nowMs);
        decision.records().forEach(record -> image = machine.apply(image, record, nowMs));
    }
}
