package io.lograft.diagnostics.redrive;

import static io.lograft.base.sim.Refusals.assertMentions;
import static io.lograft.base.sim.Refusals.assertRefused;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.base.ErrorCode;
import io.lograft.base.TopicPartition;
import io.lograft.base.real.LoopThread;
import io.lograft.base.real.SystemClock;
import io.lograft.base.sim.SimScheduler;
import io.lograft.client.ConsumerConfig;
import io.lograft.client.GroupDescription;
import io.lograft.client.GroupState;
import io.lograft.client.GroupType;
import io.lograft.client.LograftClient;
import io.lograft.client.OffsetAndMetadata;
import io.lograft.client.QueueDescription;
import io.lograft.client.core.WaitListener;
import io.lograft.proto.batch.RecordHeader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Dry runs of the manual's table of cases. The queue {@code jobs} reads {@code work}, which has one record from time 500. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class RedriveTest {
    private final FixedLogs broker = new FixedLogs();
    private final List<String> warnings = new ArrayList<>();

    /** Each change is NAME=VALUE, and overrides a header. */
    private void addDeadLetter(String copy, String changes) {
        broker.append(
                "dead",
                600,
                copy,
                Stream.of(("group=jobs topic=work partition=0 offset=0 " + changes).split(" "))
                        .map(header -> header.split("=", 2))
                        .map(parts -> new RecordHeader("__dlq.errors." + parts[0], parts[1].getBytes(UTF_8)))
                        .toList());
    }

    private long redrive(boolean allowsUnverified, boolean passesSkipped) {
        broker.append("work", 500, "job", List.of());
        QueueDescription queue = new QueueDescription(
                new GroupDescription(
                        "jobs",
                        GroupState.EMPTY,
                        GroupType.SHARE,
                        1,
                        "",
                        List.of(),
                        Map.of(new TopicPartition("work", 0), new OffsetAndMetadata(1))),
                List.of());
        try (LoopThread loop = new LoopThread("client", new SystemClock(), (what, why) -> {
                    throw new AssertionError(what, why);
                });
                LograftClient client = LograftClient.over(
                        broker,
                        loop,
                        new SimScheduler(1).rng("client"),
                        List.of(FixedLogs.ADDRESS),
                        WaitListener.NONE);
                Redrive redrive = new Redrive(
                        client,
                        ConsumerConfig.defaults(),
                        queue,
                        true,
                        allowsUnverified,
                        warnings::add,
                        records -> records)) {
            redrive.run("dead", Long.MAX_VALUE, passesSkipped, () -> true);
            assertEquals(warnings.size(), redrive.skipped());
            return redrive.returned();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "job,offset=9,1,[]",
        "job,group=other,0,[]",
        "job,topic=secret,0,names no partition",
        "job,offset=-1,0,names no partition",
        ",timestamp=500,1,[]",
        ",timestamp=499,0,no longer in work-0",
        ",offset=0,1,[]",
        "job,transactional=true,1,[]",
        "other,transactional=true,0,--allow-unverified"
    })
    void aDeadLetterIsReturnedOnlyIfItsRecordIsCertain(String copy, String changes, long returned, String warning) {
        addDeadLetter(copy, changes);
        assertEquals(returned, redrive(false, false));
        assertMentions(warning, warnings);
    }

    @Test
    void allowingUnverifiedCopiesReturnsNoAbortedRecord() {
        broker.aborted = true;
        addDeadLetter("job", "transactional=true offset=9");
        addDeadLetter("job", "transactional=true");
        assertEquals(1, redrive(true, false));
        assertMentions("offset 1 of dead-0: its transaction was aborted", warnings);
    }

    @Test
    void anOpenTransactionFailsTheRun() {
        broker.open = true;
        addDeadLetter("job", "transactional=true");
        assertRefused(ErrorCode.NOT_READY, "an open transaction", () -> redrive(true, true));
    }

    @ParameterizedTest
    @CsvSource({"false,0", "true,1"})
    void aMissingOriginalStopsTheRunUnlessItMaySkip(boolean passesSkipped, long returned) {
        addDeadLetter(null, "offset=9");
        addDeadLetter("job", "offset=0");
        assertEquals(returned, redrive(false, passesSkipped));
    }
}
