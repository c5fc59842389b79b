package io.lograft.dataplane.api.group;

import java.util.List;

/**
 * What a member wants to read.
 *
 * @param topics names, also of topics that do not exist
 * @param pattern RE2 syntax, matched against whole names; empty for none
 */
public record GroupSubscription(List<String> topics, String pattern, Subscriber subscriber) {
    public GroupSubscription {
        topics = List.copyOf(topics);
        // Members that name the same topics share one subscription, whoever they are.
        subscriber = pattern.isEmpty() ? Subscriber.UNRESTRICTED : subscriber;
    }

    public GroupSubscription(List<String> topics, String pattern) {
        this(topics, pattern, Subscriber.UNRESTRICTED);
    }
}
