package io.lograft.features.links.schemas;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.features.links.copy.LinkedSubjects;
import io.lograft.metadata.schema.Subjects;
import io.lograft.proto.v1.AlterSchemaSettingsRequest;
import io.lograft.proto.v1.SchemaCompatibility;
import io.lograft.proto.v1.SchemaSettings;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class SubjectRoundsTest {
    private final MemoryRegistry source = new MemoryRegistry(10);
    private MemoryRegistry copy = new MemoryRegistry(10).linked("old");
    private SubjectRounds rounds = new SubjectRounds(copy, Runnable::run);

    private void round() {
        rounds.next(source, new LinkedSubjects(copy.image(), "old"));
    }

    /** On another broker than the link's coordinator. */
    private void promote(String topic) {
        new SubjectRounds(copy, Runnable::run).complete(source, new LinkedSubjects(copy.image(), "old"), Set.of(topic));
    }

    private void fill(int fromSubject, int toSubject, int versions) {
        for (int subject = fromSubject; subject < toSubject; subject++) {
            for (int version = 0; version < versions; version++) {
                source.add("t" + subject + "-value", subject + "." + version);
            }
        }
    }

    private int requestsOf(Runnable work) {
        int before = source.requests() + copy.requests();
        work.run();
        return source.requests() + copy.requests() - before;
    }

    @Test
    void anIdleRoundDoesNotGrowWithTheRegistry() {
        fill(0, 100, 3);
        round();
        round();
        int small = requestsOf(this::round);
        fill(0, 1, 500);
        fill(100, 1_200, 3);
        IntStream.range(0, 2).forEach(nothing -> round());
        assertEquals(source.all(), copy.all());

        int written = copy.requests();
        for (int i = 0; i < 30; i++) {
            assertTrue(requestsOf(this::round) <= small + SubjectRounds.SUBJECTS_IN_TURN);
        }
        assertEquals(written, copy.requests());
    }

    @Test
    void aNewVersionDoesNotWaitForItsSubjectsTurn() {
        fill(0, 400, 1);
        round();
        source.add("t99-value", "new");
        source.add("unheard-of", "new");
        round();
        assertEquals(source.all(), copy.all());
    }

    @Test
    void aPromotionReadsWhatIsNewAndWhatItsTopicsNeed() {
        fill(0, 1_200, 2);
        fill(998, 999, 500);
        round();
        source.add("t998-value", "new");
        source.add("record.Name", "new");
        source.remove("t999-value", 1, false);

        assertTrue(requestsOf(() -> promote("t999")) < 6 * SubjectRounds.SUBJECTS_IN_TURN);
        assertEquals(source.all(), copy.all());
    }

    @Test
    void aRegistryWithoutTheListOfVersionsIsCompleteAfterAPromotion() {
        source.withoutList();
        fill(0, 200, 1);
        round();
        source.add("t99-value", "new");
        promote("t1");
        assertEquals(source.all(), copy.all());
    }

    @Test
    void aPermanentDeletionHidesTheCopyAndKeepsItsId() {
        source.add("shared", "a");
        source.add("shared", "b");
        source.add("gone", "c");
        round();
        copy.add("shared", "own");
        copy.add("own", "a");
        source.remove("shared", 2, true);
        source.remove("gone", 0, true);
        round();
        round();
        assertEquals(
                List.of("gone 1 c deleted", "own 1 a", "shared 1 a", "shared 2 b deleted", "shared 3 own"), copy.all());
    }

    @Test
    void aSourceThatIsRestoredRevivesItsCopies() {
        source.add("other", "b");
        source.add("shared", "a");
        round();
        source.remove("shared", 0, true);
        round();
        round();
        assertEquals(List.of("other 1 b", "shared 1 a deleted"), copy.all());
        source.add("shared", "a");
        round();
        assertEquals(List.of("other 1 b", "shared 1 a"), copy.all());
    }

    @Test
    void aRevivalDoesNotWaitForItsSubjectsTurn() {
        fill(0, 120, 1);
        source.add("z", "a");
        round();
        source.remove("z", 0, true);
        IntStream.range(0, 3).forEach(nothing -> round());
        assertTrue(copy.all().contains("z 1 a deleted"));
        source.add("z", "a");
        round();
        assertEquals(source.all(), copy.all());
    }

    @Test
    void softDeletedSubjectsAddNothingToAnIdleRound() {
        fill(0, 200, 1);
        IntStream.range(0, 200).forEach(subject -> source.remove("t" + subject + "-value", 0, false));
        round();
        assertTrue(requestsOf(this::round) < 5 * SubjectRounds.SUBJECTS_IN_TURN);
    }

    @Test
    void aLaggingNodeDeletesNothing() {
        fill(0, 1, 2);
        round();
        for (Runnable comparison : List.<Runnable>of(
                this::round, this::round, () -> assertThrows(LograftException.class, () -> promote("t0")))) {
            source.listOnce(1);
            source.listOnce(1);
            comparison.run();
            assertEquals(source.all(), copy.all());
            round();
        }
    }

    @Test
    void oneStaleListOfLiveVersionsIsNoSoftDeletion() {
        fill(0, 1, 2);
        round();
        source.listOnce(1, 2);
        source.listOnce(1);
        round();
        assertEquals(source.all(), copy.all());
    }

    @Test
    void aVanishedVersionRefusesThePromotionOfItsTopicUntilItIsDeletedHere() {
        fill(0, 2, 2);
        round();
        source.remove("t0-value", 2, true);
        promote("t1");
        LograftException refused = assertThrows(LograftException.class, () -> promote("t0"));
        assertTrue(
                refused.getMessage().startsWith("version 2 of subject 't0-value' is live here"), refused::getMessage);
        round();
        round();
        promote("t0");
        assertTrue(copy.all().contains("t0-value 2 0.1 deleted"), copy.all()::toString);
    }

    @Test
    void anEmptyRegistryDeletesNothing() {
        fill(0, 200, 1);
        round();
        MemoryRegistry empty = new MemoryRegistry(10);
        IntStream.range(0, 10).forEach(nothing -> rounds.next(empty, new LinkedSubjects(copy.image(), "old")));
        rounds.complete(empty, new LinkedSubjects(copy.image(), "old"), Set.of("t0"));
        assertEquals(source.all(), copy.all());
    }

    @Test
    void aPromotionNeedsTheVersionsBelowACopiedOne() {
        fill(0, 60, 1);
        List.of("a", "b").forEach(text -> source.add("z", text));
        copy.failToRegister("a", ErrorCode.LINK_REFUSED);
        assertThrows(LograftException.class, this::round);
        assertThrows(LograftException.class, () -> promote("t0"));
        copy.recover();
        promote("t0");
        assertEquals(source.all(), copy.all());
    }

    @Test
    void aPromotionFinishesARecreatedSubjectWhoseCopyWasCutShort() {
        fill(0, 60, 1);
        source.add("z", "old");
        round();
        source.remove("z", 0, true);
        List.of("a", "b").forEach(text -> source.add("z", text));
        copy.failToRegister("a", ErrorCode.NOT_READY);
        assertThrows(LograftException.class, this::round);
        copy.recover();
        promote("t0");
        assertEquals(
                List.of("z 1 old deleted", "z 2 a", "z 3 b"),
                copy.all().stream().skip(60).toList());
    }

    @Test
    void aPromotionComparesEveryVersionOfItsTopics() {
        List.of("a", "b", "c").forEach(text -> source.add("s-value", text));
        round();
        source.remove("s-value", 0, true);
        List.of("a", "other", "c").forEach(text -> source.add("s-value", text));
        promote("s");
        assertEquals(List.of("s-value 1 a", "s-value 2 b deleted", "s-value 3 c", "s-value 4 other"), copy.all());
    }

    @Test
    void aHiddenSubjectRefusesOnlyThePromotionOfItsTopic() {
        fill(0, 2, 1);
        round();
        source.hide("t1-value");
        promote("t0");
        assertEquals(
                ErrorCode.NOT_ALLOWED,
                assertThrows(LograftException.class, () -> promote("t1")).code());
        assertEquals(source.all(), copy.all());
    }

    @Test
    void aSubjectThatIsHiddenFromTheLinkIsNotDeleted() {
        source.add("secret", "a");
        round();
        source.hide("secret");
        assertEquals(
                ErrorCode.NOT_ALLOWED,
                assertThrows(LograftException.class, this::round).code());
        assertEquals(List.of("secret 1 a"), copy.all());
    }

    @Test
    void aRecreatedSubjectIsRecognizedByAnyOfItsVersions() {
        List.of("a", "b", "c").forEach(text -> source.add("s", text));
        round();
        source.remove("s", 0, true);
        List.of("a", "other", "c").forEach(text -> source.add("s", text));
        IntStream.range(0, 3).forEach(nothing -> round());
        assertEquals(List.of("s 1 a", "s 2 b deleted", "s 3 c", "s 4 other"), copy.all());
        int written = copy.requests();
        IntStream.range(0, 3).forEach(nothing -> round());
        assertEquals(written, copy.requests());
    }

    @Test
    void aRemovedLevelFollows() {
        source.add("s", "a");
        SchemaSettings none = SchemaSettings.newBuilder()
                .setCompatibility(SchemaCompatibility.SCHEMA_COMPATIBILITY_NONE)
                .build();
        AlterSchemaSettingsRequest.Builder request =
                AlterSchemaSettingsRequest.newBuilder().setSubject("s");
        source.alter(request.setSet(none).build());
        round();
        assertEquals(none, Subjects.own(copy.image().schemas(), "s"));
        source.alter(request.clearSet().setClearConfig(true).build());
        round();
        assertEquals(
                SchemaSettings.getDefaultInstance(), Subjects.own(copy.image().schemas(), "s"));
    }

    @Test
    void copiesFromBeforeTheUpgradeFollowAfterIt() {
        copy = new MemoryRegistry(9).linked("old");
        rounds = new SubjectRounds(copy, Runnable::run);
        fill(0, 1, 20);
        round();
        int written = copy.requests();
        round();
        assertEquals(written, copy.requests());

        copy.upgrade(10);
        round();
        source.remove("t0-value", 20, true);
        round();
        round();
        assertEquals("t0-value 20 0.19 deleted", copy.all().get(19));
    }
}
