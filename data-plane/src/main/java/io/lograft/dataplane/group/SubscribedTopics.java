package io.lograft.dataplane.group;

import io.lograft.base.EventLoop;
import io.lograft.base.TopicId;
import io.lograft.dataplane.api.group.GroupSubscription;
import io.lograft.dataplane.api.group.Subscriber;
import io.lograft.dataplane.api.group.TopicAccess;
import io.lograft.dataplane.api.group.TopicCatalog;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * What the subscriptions of groups mean among the topics that there are. Patterns are matched in small steps with pauses, so
 * that no pattern and no number of topics holds up the loop; each name is matched once. Owned by the partition's loop.
 */
final class SubscribedTopics {
    private static final long STEP_NS = 1_000_000;
    private static final long PAUSE_MS = 4;

    private final EventLoop loop;
    private final Map<String, PatternTopics> patterns = new HashMap<>();
    private TopicCatalog catalog;
    private TopicAccess access = TopicAccess.ALL;
    private boolean matching;

    SubscribedTopics(EventLoop loop) {
        this.loop = loop;
    }

    /** Estimated heap use of the compiled patterns and their matches. */
    long bytes() {
        long bytes = 0;
        for (PatternTopics pattern : patterns.values()) {
            bytes += pattern.bytes();
        }
        return bytes;
    }

    /** Rights have changed, and with them what patterns match. */
    void restrict(TopicAccess newer) {
        access = newer;
        patterns.values().forEach(pattern -> pattern.users().forEach(LiveGroup::rebalanceSoon));
    }

    /** Null before the first metadata. */
    TopicCatalog catalog() {
        return catalog;
    }

    /**
     * Takes newer metadata; false if it is not newer.
     *
     * @param changed names of topics that are new, gone, made again, or have more partitions
     */
    boolean update(TopicCatalog newer, Set<String> changed) {
        if (catalog != null && newer.version() <= catalog.version()) {
            return false;
        }
        catalog = newer;
        patterns.values().forEach(pattern -> pattern.look(changed));
        matchSoon();
        return true;
    }

    /**
     * The topics of each subscription, by id. Null while a pattern has yet to be matched: then the group will be told to
     * rebalance.
     */
    Map<GroupSubscription, List<TopicCatalog.Entry>> resolve(LiveGroup group, Set<GroupSubscription> subscriptions) {
        if (catalog == null) {
            return null;
        }
        Map<GroupSubscription, List<TopicCatalog.Entry>> topics = new HashMap<>();
        boolean complete = true;
        for (GroupSubscription subscription : subscriptions) {
            Map<TopicId, TopicCatalog.Entry> named = new TreeMap<>();
            subscription.topics().forEach(name -> add(named, name));
            if (!subscription.pattern().isEmpty()) {
                PatternTopics pattern = patterns.computeIfAbsent(subscription.pattern(), this::begin);
                pattern.users().add(group);
                complete &= pattern.isMatched();
                Subscriber subscriber = subscription.subscriber();
                pattern.names().stream()
                        .filter(name ->
                                subscriber.equals(Subscriber.UNRESTRICTED) || access.mayDescribe(subscriber, name))
                        .forEach(name -> add(named, name));
            }
            topics.put(subscription, List.copyOf(named.values()));
        }
        forgetOthers(group, subscriptions);
        matchSoon();
        return complete ? topics : null;
    }

    private void add(Map<TopicId, TopicCatalog.Entry> topics, String name) {
        TopicCatalog.Entry topic = catalog.topic(name);
        if (topic != null) {
            topics.put(topic.id(), topic);
        }
    }

    private PatternTopics begin(String pattern) {
        PatternTopics topics = new PatternTopics(pattern);
        topics.look(catalog.names());
        return topics;
    }

    /** The group subscribes to nothing any more. */
    void forget(LiveGroup group) {
        forgetOthers(group, Set.of());
    }

    private void forgetOthers(LiveGroup group, Set<GroupSubscription> current) {
        if (patterns.isEmpty()) {
            return;
        }
        patterns.forEach((text, pattern) -> {
            if (current.stream()
                    .noneMatch(subscription -> subscription.pattern().equals(text))) {
                pattern.users().remove(group);
            }
        });
        patterns.values().removeIf(pattern -> pattern.users().isEmpty());
    }

    private void matchSoon() {
        if (!matching && patterns.values().stream().anyMatch(pattern -> !pattern.isMatched())) {
            matching = true;
            loop.execute(this::match);
        }
    }

    private void match() {
        long endNs = loop.clock().monotonicNs() + STEP_NS;
        for (PatternTopics pattern : List.copyOf(patterns.values())) {
            while (!pattern.isMatched()) {
                if (loop.clock().monotonicNs() > endNs) {
                    loop.schedule(PAUSE_MS, this::match);
                    return;
                }
                pattern.matchNext(catalog);
            }
            if (pattern.takeNews()) {
                pattern.users().forEach(LiveGroup::rebalanceSoon);
            }
        }
        matching = false;
    }
}
