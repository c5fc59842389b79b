package io.lograft.torture.scenario.group;

import io.lograft.client.LograftClient;
import io.lograft.client.NewTopic;
import io.lograft.proto.v1.CommitRequest;
import io.lograft.proto.v1.ErrorCode;
import io.lograft.proto.v1.GroupOffset;
import io.lograft.proto.v1.JoinRequest;
import io.lograft.proto.v1.Leave;
import io.lograft.proto.v1.MemberStart;
import io.lograft.proto.v1.Subscription;
import io.lograft.proto.v1.TopicPartitions;
import io.lograft.testkit.Await;
import io.lograft.torture.cluster.ClusterState;
import io.lograft.torture.group.GroupHistory;
import io.lograft.torture.group.MemberApplication;
import io.lograft.torture.hostile.RawMember;
import io.lograft.torture.scenario.harness.Bench;
import io.lograft.torture.scenario.harness.BenchScenario;
import io.lograft.torture.scenario.harness.Report;
import io.lograft.torture.scenario.harness.Round;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Members that keep to no rule, in groups of their own, while two groups of others read. */
public final class HostileMembers implements BenchScenario {
    private static final int TOPICS = 2_000;
    private static final int NAMES_MAX = 10_000;
    private static final int TOPICS_AT_ONCE = 50;
    private static final String TOPIC_PREFIX = "one-of-many-";
    private static final int COMMITS = 10_000;
    private static final int CHANGES = 1_000;
    private static final int CROWD = 1_000;
    private static final int CROWD_AT_ONCE = 50;
    private static final long ANSWER_LIMIT_MS = 30_000;
    private static final int REBALANCE_TIMEOUT_MS = 1_000;
    private static final long CALM_MS = 2_000;

    @Override
    public String name() {
        return "hostile-members";
    }

    @Override
    public String summary() {
        return "members with one instance id, commits for others' partitions, subscriptions to nothing, to 10,000"
                + " topics and to all, members that never acknowledge, and floods: each refused or tolerated, and"
                + " other groups keep consuming";
    }

    @Override
    public void run(Bench bench, Report report) throws Exception {
        createTopics(bench);
        try (WatchedGroups groups = new WatchedGroups(bench, report)) {
            groups.begin();
            bench.await().pass(CALM_MS);
            long fromMs = bench.wallMs();
            ClusterState before = bench.describe();
            new Tricks(bench, report).all();
            long toMs = bench.wallMs();
            if (before.controllerEpoch() != bench.describe().controllerEpoch()) {
                report.violated("the controller changed");
            }
            groups.finish();
            judge(groups, MemberApplication.STORING, fromMs, toMs, report);
            long pause = judge(groups, MemberApplication.COMMITTING, fromMs, toMs, report)
                    .longestMsWithoutCommit(fromMs, toMs);
            report.figure("longest time without a commit of the other group, ms", pause);
            report.time("longest time without a commit of the other group, ms", pause);
            if (pause >= toMs - fromMs) {
                report.violated("hang: the other group committed nothing during the attack");
            }
        }
    }

    private static void createTopics(Bench bench) {
        bench.progress("creating " + TOPICS + " topics");
        try (LograftClient client = bench.cluster().admin().connect()) {
            for (int first = 0; first < TOPICS; first += TOPICS_AT_ONCE) {
                CompletableFuture<?>[] some = IntStream.range(first, first + TOPICS_AT_ONCE)
                        .mapToObj(i -> client.admin().createTopic(new NewTopic(TOPIC_PREFIX + i, 1, 1)))
                        .toArray(CompletableFuture<?>[]::new);
                CompletableFuture.allOf(some).join();
            }
        }
    }

    private static GroupHistory judge(WatchedGroups groups, String group, long fromMs, long toMs, Report report)
            throws IOException {
        GroupHistory history = groups.judge(group);
        long moved = history.handoversBetween(fromMs, toMs);
        if (moved > 0) {
            report.violated(group + ": " + moved + " partitions changed their reader because of strangers");
        }
        return history;
    }

    /** One after the other. */
    private record Tricks(Bench bench, Report report) {
        private interface Trick {
            void play() throws Exception;
        }

        void all() throws Exception {
            play("two members with one instance id", this::twins);
            play("commits for a partition that another has", this::foreignCommit);
            play("a subscription to nothing", this::nothing);
            play("a subscription to " + NAMES_MAX + " topics, and to one more", this::tooManyTopics);
            play("a pattern that matches all", this::everything);
            play("a member that never gives anything back", this::stubborn);
            play(COMMITS + " commits without waiting", this::commitFlood);
            play(CHANGES + " changes of a subscription", this::restless);
            play(CROWD + " members that come and go", this::crowd);
        }

        private void play(String name, Trick trick) throws Exception {
            long startNs = bench.nowNs();
            trick.play();
            long gapMs = bench.gapMsSince(startNs);
            report.add(new Round("trick", name, gapMs, bench.awaitFullIsr()));
            bench.progress(name + ": gap " + gapMs + " ms");
            bench.await().pass(CALM_MS);
        }

        private void twins() throws Exception {
            try (RawMember first = join("twins", true, start -> start.setInstanceId("one"))) {
                until("the first reads", () -> has(first, partitions()));
                try (RawMember second = join("twins", true, start -> start.setInstanceId("one"))) {
                    refused(second, ErrorCode.ERROR_CODE_INSTANCE_ID_IN_USE);
                }
                until("the first reads on", () -> has(first, partitions()));
            }
        }

        private void foreignCommit() throws Exception {
            try (RawMember owner = join("thieves", true, start -> {});
                    RawMember thief = join("thieves", true, start -> start.setSubscription(names(List.of("absent"))))) {
                until("the owner reads", () -> has(owner, partitions()));
                thief.say(commit(owner.assignment().getPartitions(0), 1));
                until("the commit is refused", () -> {
                    var result = thief.committed();
                    return result != null
                                    && result.getRefusedCount() == 1
                                    && result.getRefused(0).getError().getCode() == ErrorCode.ERROR_CODE_NOT_ASSIGNED
                            ? null
                            : "the thief heard " + result;
                });
            }
        }

        private void nothing() throws Exception {
            try (RawMember member = join("idle", true, start -> start.setSubscription(names(List.of())))) {
                refused(member, ErrorCode.ERROR_CODE_INVALID_REQUEST);
            }
        }

        private void tooManyTopics() throws Exception {
            List<String> all = IntStream.range(0, NAMES_MAX)
                    .mapToObj(i -> TOPIC_PREFIX + i)
                    .toList();
            try (RawMember member = join("greedy", true, start -> start.setSubscription(names(all)))) {
                until("it reads those that there are", () -> has(member, TOPICS));
            }
            List<String> more = new ArrayList<>(all);
            more.add(Bench.TOPIC);
            try (RawMember member = join("greedy", true, start -> start.setSubscription(names(more)))) {
                refused(member, ErrorCode.ERROR_CODE_INVALID_REQUEST);
            }
        }

        private void everything() throws Exception {
            Subscription all = Subscription.newBuilder().setPattern(".*").build();
            try (RawMember member = join("all", true, start -> start.setSubscription(all))) {
                until("it reads all but internal topics", () -> has(member, TOPICS + partitions()));
            }
        }

        private void stubborn() throws Exception {
            try (RawMember holder =
                    join("stubborn", false, start -> start.setRebalanceTimeoutMs(REBALANCE_TIMEOUT_MS))) {
                until("it reads", () -> has(holder, partitions()));
                try (RawMember next = join("stubborn", true, start -> {})) {
                    refused(holder, ErrorCode.ERROR_CODE_UNKNOWN_MEMBER);
                    until("the next one has everything", () -> has(next, partitions()));
                }
            }
        }

        private void commitFlood() throws Exception {
            try (RawMember member = join("flood", true, start -> {})) {
                until("it reads", () -> has(member, partitions()));
                TopicPartitions own = member.assignment().getPartitions(0);
                for (int i = 1; i <= COMMITS; i++) {
                    member.say(commit(own, i));
                }
                until(
                        "every commit is answered",
                        () -> member.commits() == COMMITS ? null : member.commits() + " are answered");
                until("it is still a member", () -> has(member, partitions()));
            }
        }

        private void restless() throws Exception {
            try (RawMember member = join("restless", true, start -> {})) {
                until("it reads", () -> has(member, partitions()));
                for (int i = 0; i < CHANGES; i++) {
                    member.say(JoinRequest.newBuilder()
                            .setSubscription(names(List.of(TOPIC_PREFIX + i)))
                            .build());
                }
                until("it reads what it named last", () -> has(member, 1));
            }
        }

        private void crowd() throws Exception {
            Deque<RawMember> there = new ArrayDeque<>();
            for (int i = 0; i < CROWD; i++) {
                there.add(join("crowd", true, start -> {}));
                if (there.size() == CROWD_AT_ONCE) {
                    until("one more is let in", () -> {
                        RawMember oldest = there.element();
                        return oldest.assignment().getAssignment() > 0 || oldest.ended() != null ? null : "no answer";
                    });
                    RawMember oldest = there.remove();
                    oldest.say(JoinRequest.newBuilder()
                            .setLeave(Leave.getDefaultInstance())
                            .build());
                    oldest.close();
                }
            }
            there.forEach(RawMember::close);
        }

        private int partitions() {
            return bench.settings().load().partitions();
        }

        private RawMember join(String group, boolean releases, Consumer<MemberStart.Builder> more) throws IOException {
            int coordinator = bench.nodeView().coordinator(bench.cluster().node(1), group);
            MemberStart.Builder start = MemberStart.newBuilder()
                    .setGroup(group)
                    .setMemberId(group + "-" + bench.nowNs())
                    .setSubscription(names(List.of(Bench.TOPIC)));
            more.accept(start);
            return bench.nodeView().join(bench.cluster().node(coordinator), start.build(), releases);
        }

        private static Subscription names(List<String> topics) {
            return Subscription.newBuilder().addAllTopics(topics).build();
        }

        private static JoinRequest commit(TopicPartitions topic, int offset) {
            return JoinRequest.newBuilder()
                    .setCommit(CommitRequest.newBuilder()
                            .setCorrelationId(offset)
                            .addOffsets(GroupOffset.newBuilder()
                                    .setTopicId(topic.getTopicId())
                                    .setPartition(topic.getPartitions(0))
                                    .setOffset(offset)
                                    .setLeaderEpoch(-1)))
                    .build();
        }

        private void until(String what, Await.Obstacle obstacle) throws Exception {
            bench.await().until(what, ANSWER_LIMIT_MS, obstacle);
        }

        private static String has(RawMember member, int partitions) {
            if (member.ended() != null) {
                return "its membership ended: " + member.ended();
            }
            return member.partitions() == partitions
                    ? null
                    : "it has " + member.partitions() + " partitions of " + partitions;
        }

        private void refused(RawMember member, ErrorCode expected) throws Exception {
            until(
                    "refused with " + expected,
                    () -> member.ended() != null && member.ended().getCode() == expected
                            ? null
                            : "it heard " + member.ended());
        }
    }
}
