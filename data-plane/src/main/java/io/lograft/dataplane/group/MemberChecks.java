package io.lograft.dataplane.group;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.lograft.dataplane.api.group.GroupLimits;
import io.lograft.dataplane.api.group.GroupSubscription;
import io.lograft.dataplane.api.group.GroupType;
import io.lograft.dataplane.api.group.MemberStart;
import io.lograft.dataplane.group.assign.Assignors;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;

/** What a member may ask for. Each check gives what is wrong and what to do, or null. Pure. */
public final class MemberChecks {
    private static final long TIMEOUT_MIN_MS = 1_000;
    private static final long TIMEOUT_MAX_MS = 3_600_000;
    private static final long SESSION_TIMEOUT_DEFAULT_MS = 10_000;
    private static final long REBALANCE_TIMEOUT_DEFAULT_MS = 300_000;

    /** Instructions of a compiled pattern: matching takes at most these times the length of the name. */
    private static final int PROGRAM_MAX = 1_000;

    /** A pattern's length times its repetition counts: what compiling it may take. */
    private static final long EXPANDED_MAX = 20_000;

    private static final java.util.regex.Pattern REPETITION = java.util.regex.Pattern.compile("\\{(\\d+)(?:,(\\d*))?}");
    private static final int REPETITION_DIGITS_MAX = 4;

    private MemberChecks() {}

    /** For INVALID_REQUEST. */
    static String member(MemberStart start) {
        if (start.memberId().isEmpty()) {
            return "the member id is empty; choose one at random";
        }
        String problem = length("member id", start.memberId(), GroupLimits.MEMBER_ID_CHARACTERS);
        problem = problem != null ? problem : length("instance id", start.instanceId(), GroupLimits.NAME_CHARACTERS);
        problem = problem != null ? problem : length("client id", start.clientId(), GroupLimits.NAME_CHARACTERS);
        problem = problem != null ? problem : length("rack", start.rack(), GroupLimits.NAME_CHARACTERS);
        problem = problem != null ? problem : timeout("session timeout", start.sessionTimeoutMs());
        problem = problem != null ? problem : timeout("rebalance timeout", start.rebalanceTimeoutMs());
        problem = problem != null ? problem : assignor(start.assignor());
        return problem != null ? problem : subscription(start.subscription());
    }

    /** For INVALID_REQUEST. */
    static String subscription(GroupSubscription subscription) {
        int topics = subscription.topics().size();
        if (topics == 0 && subscription.pattern().isEmpty()) {
            return "the subscription names no topic and no pattern; subscribe to a topic or a pattern, or leave"
                    + " the group";
        }
        if (topics > GroupLimits.TOPICS) {
            return "the subscription names " + topics + " topics, the limit is " + GroupLimits.TOPICS
                    + "; use a pattern";
        }
        for (String topic : subscription.topics()) {
            if (topic.length() > GroupLimits.NAME_CHARACTERS) {
                return tooLong("name of a topic in the subscription", topic, GroupLimits.NAME_CHARACTERS);
            }
        }
        return subscription.pattern().isEmpty() ? null : pattern(subscription.pattern());
    }

    /** What is wrong with a client's RE2 pattern; null if nothing is. */
    public static String pattern(String pattern) {
        int bytes = pattern.getBytes(StandardCharsets.UTF_8).length;
        if (bytes > GroupLimits.PATTERN_BYTES) {
            return "the pattern has " + bytes + " bytes, the limit is " + GroupLimits.PATTERN_BYTES + "; simplify it";
        }
        long expanded = expanded(pattern);
        if (expanded > EXPANDED_MAX) {
            return "the pattern '" + brief(pattern) + "' repeats too much: its length times its repetition counts is "
                    + expanded + ", the limit is " + EXPANDED_MAX + "; use * or +";
        }
        try {
            int program = Pattern.compile(pattern).programSize();
            return program <= PROGRAM_MAX
                    ? null
                    : "the pattern '" + brief(pattern) + "' compiles to " + program + " steps, the limit is "
                            + PROGRAM_MAX + "; simplify it";
        } catch (PatternSyntaxException wrong) {
            return "the pattern '" + brief(pattern) + "' is not in RE2 syntax: " + wrong.getDescription()
                    + "; correct it";
        }
    }

    private static long expanded(String pattern) {
        long expanded = pattern.length();
        Matcher repetition = REPETITION.matcher(pattern);
        while (repetition.find() && expanded <= EXPANDED_MAX) {
            expanded *= Math.max(1, Math.max(count(repetition.group(1)), count(repetition.group(2))));
        }
        return expanded;
    }

    private static long count(String digits) {
        if (digits == null || digits.isEmpty()) {
            return 1;
        }
        return digits.length() > REPETITION_DIGITS_MAX ? EXPANDED_MAX : Long.parseLong(digits);
    }

    private static String length(String what, String value, int max) {
        return value.length() <= max ? null : tooLong(what, value, max);
    }

    private static String tooLong(String what, String value, int max) {
        return "the " + what + " '" + brief(value) + "' has " + value.length() + " characters, at most " + max
                + " are allowed; choose a shorter one";
    }

    private static String timeout(String what, long ms) {
        return ms == 0 || ms >= TIMEOUT_MIN_MS && ms <= TIMEOUT_MAX_MS
                ? null
                : "the " + what + " is " + ms + " ms, allowed are " + TIMEOUT_MIN_MS + ".." + TIMEOUT_MAX_MS
                        + ", or 0 for the default; correct it";
    }

    private static String assignor(String name) {
        return name.isEmpty()
                        || name.equals(GroupType.QUEUE_ASSIGNOR)
                        || Assignors.names().contains(name)
                ? null
                : "there is no assignor '" + brief(name) + "'; choose one of " + Assignors.names();
    }

    private static String brief(String text) {
        return text.length() <= 50 ? text : text.substring(0, 50) + "...";
    }

    /** With the defaults filled in, and topics in order, so that members that want the same say the same. */
    static MemberStart complete(MemberStart start) {
        return new MemberStart(
                start.group(),
                start.memberId(),
                start.resuming(),
                start.instanceId(),
                start.clientId(),
                start.clientHost(),
                start.rack(),
                inOrder(start.subscription()),
                start.assignor(),
                start.sessionTimeoutMs() == 0 ? SESSION_TIMEOUT_DEFAULT_MS : start.sessionTimeoutMs(),
                start.rebalanceTimeoutMs() == 0 ? REBALANCE_TIMEOUT_DEFAULT_MS : start.rebalanceTimeoutMs());
    }

    /** With the topics in order, each once. */
    static GroupSubscription inOrder(GroupSubscription subscription) {
        return new GroupSubscription(
                subscription.topics().stream().sorted().distinct().toList(),
                subscription.pattern(),
                subscription.subscriber());
    }
}
