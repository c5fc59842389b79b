package io.lograft.dataplane.api.group;

import org.jspecify.annotations.NullMarked;

/**
 * Whose rights limit the topics that a pattern matches.
 *
 * @param host the member's IP address
 */
@NullMarked
public record Subscriber(String principal, String host) {
    /** For subscriptions without a pattern, and those made while ACLs were not enforced. */
    public static final Subscriber UNRESTRICTED = new Subscriber("", "");
}
