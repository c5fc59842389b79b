package io.lograft.features.links.schemas;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.text.Values;
import io.lograft.features.links.copy.LinkedSubjects;
import io.lograft.metadata.schema.Subjects;
import io.lograft.proto.metadata.v1.StoredVersion;
import io.lograft.proto.v1.SchemaVersion;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Chooses the subjects that a link compares with its source. A registry does not announce its changes, so each round reads one page of the subjects'
 * highest versions, which shows new ones, and compares a few subjects in turn, which finds the rest. Blocks; one call at a time.
 */
final class SubjectRounds {
    static final int PAGE = 500;
    static final int SUBJECTS_IN_TURN = 50;

    private final LocalRegistry registry;
    private final Executor readers;
    private final Queue<String> waiting = new ArrayDeque<>();

    /** Kept until they are in line. */
    private final Set<String> due = new TreeSet<>();

    /** The copies whose versions the last round was the first to miss at the source. */
    private Set<StoredVersion> missed = Set.of();

    private List<String> inOtherContexts = List.of();
    private int offset;
    private int turn;

    SubjectRounds(LocalRegistry registry, Executor readers) {
        this.registry = registry;
        this.readers = readers;
    }

    void next(SourceRegistry source, LinkedSubjects local) {
        if (waiting.isEmpty()) {
            waiting.addAll(subjects(source, local, name -> true));
            waiting.stream()
                    .filter(name -> local.image().schemas().versions(name).isEmpty())
                    .forEach(due::add);
            turn++;
        }
        for (int taken = 0; taken < SUBJECTS_IN_TURN && !waiting.isEmpty(); taken++) {
            due.add(waiting.remove());
        }
        List<SchemaVersion> page = source.highest(offset, PAGE);
        offset = page.size() == PAGE ? offset + PAGE : 0;
        page.stream()
                .filter(version -> !isInOtherContext(version.getSubject()) && !isCopied(version, local))
                .forEach(version -> due.add(version.getSubject()));
        SubjectCopy copy = new SubjectCopy(source, registry, local, readers);
        Map<String, LograftException> refusals = copy.follow(due, turn, name -> false);
        due.clear();
        followRemovals(source, copy);
        refusals.keySet().stream().filter(name -> !name.isEmpty()).forEach(due::add);
        report(refusals);
    }

    /** A node that lags, or a registry that has lost its data, lacks versions too. So two rounds must agree, and the source must have a subject. */
    private void followRemovals(SourceRegistry source, SubjectCopy copy) {
        Set<StoredVersion> absent = copy.absent().collect(Collectors.toCollection(HashSet::new));
        if (!absent.isEmpty() && source.subjects().isEmpty()) {
            absent.clear();
        }
        copy.delete(absent.stream().filter(missed::contains));
        absent.removeAll(missed);
        absent.forEach(version -> due.add(version.getSubject()));
        missed = absent;
    }

    /** Compares every version in the subjects of these topics, and each other subject that is not known to be here. */
    void complete(SourceRegistry source, LinkedSubjects local, Set<String> topics) {
        Predicate<String> promoted = name -> topics.contains(Subjects.topic(name));
        Set<String> names = subjects(source, local, promoted);
        Set<String> unchanged = unchanged(source, local);
        names.stream().limit(SUBJECTS_IN_TURN).forEach(unchanged::remove);
        names.removeIf(name -> unchanged.contains(name) && !promoted.test(name));
        SubjectCopy copy = new SubjectCopy(source, registry, local, readers);
        report(copy.follow(names, 0, promoted));
        copy.absent()
                .filter(version -> promoted.test(version.getSubject()))
                .findFirst()
                .filter(version -> !source.subjects().isEmpty())
                .ifPresent(version -> {
                    throw undecided(version);
                });
    }

    /** One look cannot tell a removal from a node that lags, and after the promotion no round would correct a wrong guess. */
    private static LograftException undecided(StoredVersion version) {
        return new LograftException(
                ErrorCode.LINK_REFUSED,
                "version " + version.getVersion() + " of subject " + Values.shown(version.getSubject())
                        + " is live here, but the source no longer shows it; if it was removed there, delete it here"
                        + " with `lograft schema delete SUBJECT --version " + version.getVersion()
                        + "`, or wait until the link has done so; then promote again");
    }

    /** Changes nothing. */
    void check(SourceRegistry source, LinkedSubjects local) {
        report(new SubjectCopy(source, registry, local, readers).check(subjects(source, local, name -> false)));
    }

    /** The source's, and the {@code unlisted} ones with a live copy, which it may have removed or hidden. */
    private Set<String> subjects(SourceRegistry source, LinkedSubjects local, Predicate<String> unlisted) {
        Set<String> names = new TreeSet<>(source.subjects());
        inOtherContexts = names.stream().filter(SubjectRounds::isInOtherContext).toList();
        inOtherContexts.forEach(names::remove);
        long mark = local.mark();
        local.image().schemas().subjects().forEach((name, versions) -> {
            if (mark != 0
                    && unlisted.test(name)
                    && local.isFollowed(name)
                    && versions.values().stream().anyMatch(copy -> copy.getLink() == mark && !copy.getDeleted())) {
                names.add(name);
            }
        });
        return names;
    }

    private static Set<String> unchanged(SourceRegistry source, LinkedSubjects local) {
        Set<String> listed = new HashSet<>();
        Set<String> unchanged = new HashSet<>();
        // A registry that ignores the offset repeats its page.
        for (int from = 0; listed.size() == from; from += PAGE) {
            for (SchemaVersion version : source.highest(from, PAGE)) {
                if (listed.add(version.getSubject())
                        && isCopied(version, local)
                        && hasNoGap(version.getSubject(), local)) {
                    unchanged.add(version.getSubject());
                }
            }
        }
        return unchanged;
    }

    private static boolean isCopied(SchemaVersion version, LinkedSubjects local) {
        StoredVersion copy = SourceSubject.copies(local, version.getSubject()).get(version.getVersion());
        return copy != null
                && copy.getId() == version.getRegistered().getId()
                && (!copy.getDeleted() || version.getDeleted() || !local.isFollowed(version.getSubject()));
    }

    /** The highest version is imported first, and leaves a free number for each lower one that is not here yet. */
    private static boolean hasNoGap(String subject, LinkedSubjects local) {
        NavigableMap<Integer, StoredVersion> versions = local.image().schemas().versions(subject);
        return versions.size() == versions.lastKey();
    }

    private static boolean isInOtherContext(String subject) {
        return subject.startsWith(":.");
    }

    private void report(Map<String, LograftException> refusals) {
        refusals.values().stream().findFirst().ifPresent(first -> {
            throw first;
        });
        if (!inOtherContexts.isEmpty()) {
            throw new LograftException(
                    ErrorCode.LINK_REFUSED,
                    "subjects in other contexts, such as " + Values.shown(inOtherContexts.get(0))
                            + ", cannot be copied; register their schemas under plain names");
        }
    }
}
