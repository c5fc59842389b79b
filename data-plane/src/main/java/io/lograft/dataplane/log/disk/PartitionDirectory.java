package io.lograft.dataplane.log.disk;

import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import java.util.regex.Pattern;

/**
 * Names of partition directories: {@code <topic>-<partition>.<topic id>}. The topic is there for people, cut to 180
 * characters so that every name fits a file system's 255; identity is the rest.
 */
public final class PartitionDirectory {
    /** Ends the name of a directory that nobody claims; the wall-clock time of its renaming, in ms, follows. */
    public static final String STRAY_MARK = ".stray~";

    /** Ends the name of a replica's second copy, which only an operator deletes; the time follows. */
    public static final String SUPERSEDED_MARK = ".superseded~";

    /** Ends the name of a replica that is newer than the metadata, which only an operator deletes; the time follows. */
    public static final String UNKNOWN_MARK = ".unknown~";

    /** Ends the name of a directory whose files are being deleted. */
    public static final String DELETED_MARK = ".deleted~";

    private static final Pattern PLAIN = Pattern.compile("[a-zA-Z0-9._~-]+");

    /**
     * Topic names that get a leading {@code ~}: Windows reserves device names before a dot, and release 0.1.0 cannot read
     * a checkpoint that names a directory starting with two dots.
     */
    private static final Pattern ESCAPED = Pattern.compile("(?i)(\\.|con|prn|aux|nul|com\\d|lpt\\d)\\.");

    private static final int TOPIC_CHARACTERS = 180;
    private static final int TOPIC_ID_CHARACTERS = 22;

    private PartitionDirectory() {}

    public static String name(String topic, TopicIdPartition id) {
        String shown = topic.length() > TOPIC_CHARACTERS ? topic.substring(0, TOPIC_CHARACTERS) : topic;
        return (ESCAPED.matcher(topic).lookingAt() ? "~" : "") + shown + "-" + id.partition() + "." + id.topicId();
    }

    /** Whether the name can be that of a directory here, and leads nowhere else. */
    public static boolean isPlain(String name) {
        return PLAIN.matcher(name).matches() && !name.chars().allMatch(character -> character == '.');
    }

    /** The partition whose directory has this name; null if it is not a partition directory's name. */
    public static TopicIdPartition parse(String name) {
        int dot = name.lastIndexOf('.');
        int dash = dot < 0 ? -1 : name.lastIndexOf('-', dot);
        if (dash < 1 || name.length() - dot - 1 != TOPIC_ID_CHARACTERS) {
            return null;
        }
        try {
            TopicId topicId = TopicId.parse(name.substring(dot + 1));
            return new TopicIdPartition(topicId, Integer.parseInt(name.substring(dash + 1, dot)));
        } catch (IllegalArgumentException notOurs) {
            return null;
        }
    }
}
