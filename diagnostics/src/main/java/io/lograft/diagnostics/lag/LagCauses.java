package io.lograft.diagnostics.lag;

import io.lograft.base.TopicPartition;
import io.lograft.base.text.Values;
import io.lograft.client.GroupMemberDescription;
import io.lograft.diagnostics.lag.Diagnosis.Cause;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/** Names the causes of a group's lag from two samples. A partition counts for the first cause that explains it. Pure. */
final class LagCauses {
    /** A member's restart takes two. */
    private static final int REBALANCES_MIN = 3;

    private static final double HOT_LAG_SHARE = 0.8;
    private static final double HOT_LOAD_FACTOR = 3;
    private static final int PER_CAUSE_MAX = 10;

    private final GroupSample before;
    private final GroupSample after;
    private final double seconds;
    private final List<Flow> flows;
    private final Set<TopicPartition> explained = new HashSet<>();
    private final List<Cause> causes = new ArrayList<>();

    private LagCauses(GroupSample before, GroupSample after) {
        this.before = before;
        this.after = after;
        this.seconds = (after.atMs() - before.atMs()) / 1e3;
        this.flows = Flow.between(before, after);
    }

    /** The samples may be the same one if the group has no members. */
    static Diagnosis of(GroupSample before, GroupSample after, ReadQuotas quotas, List<String> unchecked) {
        LagCauses found = new LagCauses(before, after);
        if (after.partitions().isEmpty() && !after.group().members().isEmpty()) {
            String summary = "The group's lag is unknown, because its members have no partitions.";
            return new Diagnosis(
                    after.group().group(), null, Math.round(found.seconds), null, summary, List.of(), unchecked);
        }
        boolean behind = found.flows.stream().anyMatch(Flow::isBehind);
        if (behind) {
            found.find(quotas);
        }
        List<GroupPartition> unknown =
                after.partitions().stream().filter(GroupPartition::isLagUnknown).toList();
        found.explain(unknown);
        found.deletedRecords();
        long lag = GroupPartition.knownLag(after.partitions());
        return new Diagnosis(
                after.group().group(),
                unknown.isEmpty() ? lag : null,
                Math.round(found.seconds),
                (behind || unknown.isEmpty()) ? behind : null,
                unknown.isEmpty() ? found.summary(lag, behind) : unknownSummary(unknown.size(), lag),
                List.copyOf(found.causes),
                unchecked);
    }

    private void explain(List<GroupPartition> unknown) {
        List<TopicPartition> leaderless = unknown.stream()
                .filter(position -> position.logEnd() == null)
                .map(GroupPartition::partition)
                .toList();
        if (!leaderless.isEmpty()) {
            add("no-leader", Evidence.withoutLeader(leaderless), List.of());
        }
        List<TopicPartition> beyond = unknown.stream()
                .filter(GroupPartition::isBeyondEnd)
                .map(GroupPartition::partition)
                .toList();
        if (!beyond.isEmpty()) {
            add(
                    "offset-beyond-end",
                    "the committed offset is beyond the end of " + Evidence.named(beyond)
                            + "; if the log reaches it before a consumer starts, the records before it are skipped, so"
                            + " reset the group",
                    List.of());
        }
        List<GroupPartition> uncommitted = unknown.stream()
                .filter(position -> position.logEnd() != null && position.committed() == null)
                .filter(position -> !explained.contains(position.partition()))
                .toList();
        if (!uncommitted.isEmpty()) {
            long records = uncommitted.stream()
                    .mapToLong(position -> Objects.requireNonNull(position.logEnd()) - position.logStart())
                    .sum();
            add(
                    "no-commits",
                    "the group has committed nothing in "
                            + Evidence.named(uncommitted.stream()
                                    .map(GroupPartition::partition)
                                    .toList())
                            + ", with " + Evidence.number((double) records)
                            + " records in all; "
                            + (uncommitted.stream().allMatch(position -> position.member() == null)
                                    ? "no member reads there, and one that starts follows its auto.offset.reset"
                                    : "unless its members started at the end, they hang or never commit, so check their"
                                            + " logs and their threads"),
                    List.of());
        }
    }

    private void deletedRecords() {
        List<GroupPartition> overtaken =
                after.partitions().stream().filter(each -> each.deleted() > 0).toList();
        if (!overtaken.isEmpty()) {
            long offsets = overtaken.stream().mapToLong(GroupPartition::deleted).sum();
            add(
                    "records-deleted",
                    Evidence.number((double) offsets) + " offsets of "
                            + Evidence.named(overtaken.stream()
                                    .map(GroupPartition::partition)
                                    .toList())
                            + " were deleted before the group committed them; its lag does not include them"
                            + (offsets == overtaken.size() ? ", and they may have been transaction markers" : ""),
                    List.of());
        }
    }

    private static String unknownSummary(int partitions, long lag) {
        return "The group's lag is unknown in " + partitions + (partitions == 1 ? " partition" : " partitions")
                + (lag == 0 ? "." : ", and " + Evidence.number((double) lag) + " in the others.");
    }

    private void find(ReadQuotas quotas) {
        if (after.group().members().isEmpty()) {
            List<Flow> waiting = unexplained();
            add(
                    "no-members",
                    "the group has no members, and " + Evidence.lagIn(waiting) + " to read; start its consumers",
                    waiting);
        }
        openTransactions();
        if (rebalances()) {
            return;
        }
        unassigned();
        stuckMembers();
        quotas.find(
                        flows.stream()
                                .filter(flow -> !explained.contains(flow.partition()))
                                .toList(),
                        seconds)
                .forEach(throttled -> add("quota", throttled.evidence(), throttled.flows()));
        flows.stream()
                .collect(Collectors.groupingBy(flow -> flow.partition().topic(), TreeMap::new, Collectors.toList()))
                .values()
                .forEach(this::hotPartition);
        slowConsumers();
    }

    private void openTransactions() {
        for (Flow flow : unexplained()) {
            Long start = after.transactionStarts().get(flow.partition());
            // The committed offset may precede the previous transaction's marker.
            if (start != null
                    && start.equals(before.transactionStarts().get(flow.partition()))
                    && flow.next() <= start
                    && flow.next() >= start - 1) {
                add(
                        "open-transaction",
                        "a transaction that starts at offset " + start + " stayed open for all " + window()
                                + ", and holds back " + Evidence.lagIn(List.of(flow))
                                + " from read_committed consumers; see `lograft transaction list --open`",
                        List.of(flow));
            }
        }
    }

    private boolean rebalances() {
        int count = after.group().groupEpoch() - before.group().groupEpoch();
        if (count < REBALANCES_MIN) {
            return false;
        }
        add(
                "repeated-rebalances",
                "the group rebalanced " + count + " times in " + window()
                        + "; look for members that restart, or that exceed max.poll.interval.ms",
                List.of());
        return true;
    }

    private void unassigned() {
        List<Flow> unread = unexplained().stream().filter(Flow::isUnassigned).toList();
        if (!unread.isEmpty()) {
            add(
                    "no-members",
                    "no member is assigned to " + Evidence.lagIn(unread)
                            + "; subscribe to the topic, or delete the group's offsets in it",
                    unread);
        }
    }

    private void stuckMembers() {
        Set<String> moving = new HashSet<>();
        flows.stream()
                .filter(flow -> flow.consumed() > 0 || flow.isFirstCommit())
                .forEach(flow -> flow.owner().ifPresent(member -> moving.add(member.memberId())));
        Map<String, List<Flow>> stuck = new TreeMap<>();
        for (Flow flow : unexplained()) {
            flow.owner()
                    .map(GroupMemberDescription::memberId)
                    .filter(id -> !moving.contains(id))
                    .ifPresent(id -> stuck.computeIfAbsent(id, first -> new ArrayList<>())
                            .add(flow));
        }
        for (List<Flow> own : stuck.values()) {
            GroupMemberDescription member = own.get(0).owner().orElseThrow();
            add(
                    "stuck-member",
                    "member " + Values.shown(member.memberId()) + " (client " + Values.shown(member.clientId()) + " at "
                            + Values.shown(member.host()) + ") made no progress in " + window() + ", with "
                            + Evidence.lagIn(own)
                            + " to read; check its log and its threads",
                    own);
        }
    }

    private void hotPartition(List<Flow> topic) {
        Flow top = Collections.max(topic, Comparator.comparingLong(Flow::lag));
        if (topic.size() < 2
                || !top.isBehind()
                || explained.contains(top.partition())
                || top.consumed() > top.produced()) {
            return;
        }
        ToLongFunction<Flow> load = Flow.sum(topic, Flow::produced) > 0 ? Flow::produced : Flow::size;
        double own = (double) load.applyAsLong(top);
        double total = (double) Flow.sum(topic, load);
        double lagShare = (double) top.lag() / (double) Flow.sum(topic, Flow::lag);
        if (lagShare >= HOT_LAG_SHARE && own >= HOT_LOAD_FACTOR * (total - own) / (topic.size() - 1)) {
            add(
                    "hot-partition",
                    top.partition() + " gets " + Math.round(100 * own / total) + "% of the topic's records and has "
                            + Math.round(100 * lagShare)
                            + "% of its lag; more consumers will not help, so spread the keys",
                    List.of(top));
        }
    }

    private void slowConsumers() {
        List<Flow> rest =
                unexplained().stream().filter(flow -> !flow.isFirstCommit()).toList();
        if (Flow.sum(rest, Flow::consumed) < Flow.sum(rest, Flow::produced)) {
            int members = after.group().members().size();
            add(
                    "slow-consumers",
                    rates(rest) + ", with " + Evidence.lagIn(rest) + " to read; "
                            + (members < after.partitions().size() ? "add consumers" : "add partitions and consumers")
                            + ", or make them faster",
                    rest);
        }
    }

    private String summary(long lag, boolean behind) {
        String records = "a lag of " + Evidence.number((double) lag) + (lag == 1 ? " record" : " records");
        if (!behind) {
            return "The group keeps up, with " + records + ".";
        }
        if (seconds == 0) {
            return "The group has " + records + ".";
        }
        boolean shrinks = Flow.sum(flows, Flow::consumed) > Flow.sum(flows, Flow::produced);
        return "The group " + (shrinks ? "is catching up on " : "has ") + records + ": " + rates(flows) + ".";
    }

    private String rates(List<Flow> of) {
        return "producers write " + Evidence.number((double) Flow.sum(of, Flow::produced) / seconds)
                + " records/s and consumers commit " + Evidence.number((double) Flow.sum(of, Flow::consumed) / seconds);
    }

    private String window() {
        return Math.round(seconds) + " s";
    }

    private List<Flow> unexplained() {
        return flows.stream()
                .filter(flow -> flow.isBehind() && !explained.contains(flow.partition()))
                .toList();
    }

    private void add(String cause, String evidence, List<Flow> affected) {
        affected.forEach(flow -> explained.add(flow.partition()));
        if (causes.stream().filter(known -> known.cause().equals(cause)).count() < PER_CAUSE_MAX) {
            causes.add(new Cause(cause, evidence));
        }
    }
}
