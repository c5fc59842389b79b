package io.lograft.dataplane.log.store;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.dataplane.log.LogStore;
import io.lograft.dataplane.log.checkpoint.CheckpointLog;
import io.lograft.dataplane.log.checkpoint.CheckpointRecord;
import io.lograft.dataplane.log.disk.SpaceReserve;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Neither a topic's name nor a slow shutdown costs data. */
class RestartTest {
    static Stream<String> topicNames() {
        List<String> parts =
                List.of(".", "..", "-", "_", "0", "-1", "X", ".log", ".tmp", ".stray", ".deleted", "checkpoint", "nul");
        Random random = new Random(1);
        Stream<String> generated = Stream.generate(() ->
                        random.ints(3, 0, parts.size()).mapToObj(parts::get).collect(Collectors.joining()))
                .limit(60);
        return Stream.concat(Stream.of("..x", "...", "-", "aux.events", ".".repeat(249), "a".repeat(249)), generated);
    }

    @ParameterizedTest
    @MethodSource("topicNames")
    void everyTopicNameSurvivesRestarts(String name) {
        LogFixture fixture = LogFixture.started(1);
        fixture.topic = name;
        writeAndClose(fixture);
        fixture.stopAndStart();
        assertIntact(fixture);
        fixture.powerCutAndStart();
        assertIntact(fixture);
    }

    @Test
    void aDirectoryThatStartsWithTwoDotsOpens() throws IOException {
        LogFixture fixture = LogFixture.started(2);
        writeAndClose(fixture);
        fixture.node.kill();
        fixture.node.restart();
        String name = "..x-0." + LogFixture.ID.topicId();
        fixture.disk.rename(fixture.directory(), LogFixture.DIRECTORY.resolve(name));
        CheckpointLog checkpoint = new CheckpointLog(
                fixture.disk,
                LogFixture.DIRECTORY,
                LogFixture.DIRECTORY_ID,
                new SpaceReserve(fixture.disk, LogFixture.DIRECTORY, 0));
        checkpoint.load();
        checkpoint.beginAppending();
        checkpoint.append(List.of(
                new CheckpointRecord.Removed(LogFixture.ID),
                new CheckpointRecord.Registered(LogFixture.ID, name, false),
                new CheckpointRecord.EpochBegun(LogFixture.ID, 0, 0),
                new CheckpointRecord.Positions(LogFixture.ID, 2, 2, 1)));
        checkpoint.close();

        fixture.start();
        assertIntact(fixture);
    }

    @Test
    void aLogThatOutlivesItsStoreDoesNotFailTheDisk() {
        LogFixture fixture = LogFixture.started(3);
        LogFixture.OpenLog log = fixture.writable();
        log.appended(0, Batches.of("kept"));
        log.synced();
        fixture.store.close(() -> {});
        fixture.scheduler.runFor(5_000);

        assertEquals(List.of(), fixture.diskFailures);
        fixture.killAndStart();
        assertIntact(fixture);
    }

    private static void writeAndClose(LogFixture fixture) {
        LogFixture.OpenLog log = fixture.writable();
        log.appended(0, Batches.of("deleted"));
        log.appended(0, Batches.of("kept"));
        log.synced().on(() -> log.log.advanceStartOffset(1));
        log.closed();
    }

    private static void assertIntact(LogFixture fixture) {
        assertEquals(LogStore.Health.GOOD, fixture.store.health(LogFixture.ID));
        assertEquals(List.of("kept"), fixture.open().values());
    }
}
