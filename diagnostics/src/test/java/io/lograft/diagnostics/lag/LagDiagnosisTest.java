package io.lograft.diagnostics.lag;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.lograft.base.TopicPartition;
import io.lograft.client.GroupDescription;
import io.lograft.client.GroupMemberDescription;
import io.lograft.client.GroupState;
import io.lograft.client.GroupType;
import io.lograft.client.QueueDescription;
import io.lograft.proto.v1.QueuePartition;
import io.lograft.proto.v1.Quota;
import io.lograft.proto.v1.QuotaEntity;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The table of causes in the manual, from two samples that are 10 s apart. */
final class LagDiagnosisTest {
    private static final TopicPartition FIRST = new TopicPartition("t", 0);
    private static final GroupMemberDescription MEMBER =
            new GroupMemberDescription("m", "", "app", "host", "", List.of("t"), "", List.of(), List.of());

    private GroupMemberDescription member = MEMBER;
    private Map<TopicPartition, Long> transactions = Map.of();
    private ReadQuotas quotas = ReadQuotas.NONE;
    private long logStart;
    private int rebalances;

    /** Each partition is COMMITTED/END, with a question mark for what is unknown. */
    private GroupSample sample(long atMs, int epoch, String partitions) {
        List<GroupPartition> positions = new ArrayList<>();
        for (String partition : partitions.split(" ", -1)) {
            List<Long> offsets = Stream.of(partition.split("/", -1))
                    .map(text -> text.equals("?") ? null : Long.valueOf(text))
                    .toList();
            positions.add(new GroupPartition(
                    new TopicPartition("t", positions.size()), offsets.get(0), logStart, offsets.get(1), member));
        }
        return new GroupSample(
                atMs,
                new GroupDescription(
                        "g",
                        GroupState.STABLE,
                        GroupType.CONSUMER,
                        epoch,
                        "",
                        Stream.ofNullable(member).toList(),
                        Map.of()),
                positions,
                transactions);
    }

    private Diagnosis diagnose(String before, String after) {
        return LagCauses.of(sample(0, 0, before), sample(10_000, rebalances, after), quotas, List.of());
    }

    private String causes(String before, String after) {
        return diagnose(before, after).causes().stream()
                .map(Diagnosis.Cause::cause)
                .collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @CsvSource({
        "90/100,150/200,50,false,''",
        "99/100,99/100,1,false,''",
        "0/100,50/110,60,true,''",
        "0/100,0/100,100,true,stuck-member",
        "0/100,10/200,190,true,slow-consumers",
        "0/100 0/10,10/400 10/20,400,true,hot-partition",
        "0/100 0/10,10/129 10/20,129,true,slow-consumers",
        "0/? 5/5,0/? 5/5,,,no-leader",
        "0/? 0/9,0/? 0/9,,true,stuck-member no-leader",
        "?/100,?/100,,,no-commits",
        "?/0,?/0,0,false,''",
        "101/100,101/100,,,offset-beyond-end"
    })
    void twoSamplesGiveTheCausesAndNeverAnUnknownLagAsZero(
            String before, String after, Long lag, Boolean behind, String causes) {
        assertEquals(causes, causes(before, after));
        assertEquals(lag, diagnose(before, after).lag());
        assertEquals(behind, diagnose(before, after).behind());
    }

    @Test
    void anEmptyGroupHasNoMembers() {
        member = null;
        assertEquals("no-members", causes("99/100", "99/100"));
    }

    @Test
    void threeRebalancesHideTheLaterCauses() {
        rebalances = 2;
        assertEquals("stuck-member", causes("0/100", "0/100"));
        rebalances = 3;
        assertEquals("repeated-rebalances", causes("0/100", "0/100"));
    }

    @Test
    void aTransactionIsBlamedOnlyIfTheGroupWaitsAtItsStart() {
        transactions = Map.of(FIRST, 50L);
        assertEquals("open-transaction", causes("49/100", "49/100"));
        assertEquals("stuck-member", causes("48/100", "48/100"));
    }

    @Test
    void deletedRecordsAreNamedAndAreNoLag() {
        logStart = 100;
        assertEquals("records-deleted", causes("0/100", "0/100"));
        assertEquals(0, diagnose("0/100", "0/100").lag());
    }

    @ParameterizedTest
    @CsvSource({
        "app,50,quota",
        "'',200,quota",
        "app,49,slow-consumers",
        "app,201,slow-consumers",
        "other,100,slow-consumers"
    })
    void aQuotaIsBlamedForHalfToTwiceItsRate(String clientId, double limit, String cause) {
        Quota quota = Quota.newBuilder()
                .setEntity(QuotaEntity.newBuilder().setClientId(clientId))
                .putLimits("consumer_byte_rate", limit)
                .build();
        quotas = new ReadQuotas(List.of(quota), Map.of(FIRST, new ReadQuotas.LeaderLog(1, 20_000)));
        assertEquals(cause, causes("0/100", "10/200"));
    }

    private Diagnosis diagnose(QueuePartition.Builder partition) {
        QueueSample queue = new QueueSample(
                new QueueDescription(
                        sample(0, 0, "0/0").group(),
                        List.of(partition.setTopic("t").build())),
                transactions);
        return QueueCauses.between(queue, queue, 10, List.of());
    }

    @Test
    void aQueueWithASilentLeaderHasAnUnknownLag() {
        Diagnosis unknown = diagnose(QueuePartition.newBuilder().setWaiting(-1));
        assertNull(unknown.lag());
        assertNull(unknown.behind());
        assertEquals("no-leader", unknown.causes().get(0).cause());
    }

    @Test
    void aQueueHasCausesOfItsOwn() {
        Supplier<QueuePartition.Builder> waiting =
                () -> QueuePartition.newBuilder().setWaiting(30);
        assertEquals(
                List.of(
                        "slow-consumers",
                        "full-window",
                        "hot-key",
                        "unreadable-records",
                        "dead-letters-blocked",
                        "failing-records"),
                Stream.of(
                                waiting.get(),
                                waiting.get().setWindowFull(true),
                                waiting.get().setHotKeyRecords(20),
                                waiting.get().setProblem("p"),
                                waiting.get().setProblem("p").setDeadPending(1),
                                waiting.get().setProblem("p").setProblemIsFailing(true))
                        .flatMap(partition -> diagnose(partition).causes().stream())
                        .map(Diagnosis.Cause::cause)
                        .toList());
    }
}
