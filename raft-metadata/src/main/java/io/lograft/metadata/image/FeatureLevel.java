package io.lograft.metadata.image;

import com.google.protobuf.Message;
import io.lograft.proto.metadata.v1.MetadataRecord;

/**
 * What the cluster's metadata may hold: one number for all nodes, so that two releases can run a cluster together and the
 * older one can take over again. It grows only when somebody says so. Immutable.
 *
 * @param number 1 for what releases without feature levels know
 * @param release the first release that knows it
 */
public record FeatureLevel(int number, String release) {
    /** The oldest level that this release reads and writes. */
    public static final FeatureLevel OLDEST = new FeatureLevel(1, "0.1.0");

    /** The newest level that this release reads and writes. New clusters begin with it. */
    public static final FeatureLevel NEWEST = new FeatureLevel(10, "0.3.0");

    /** From here on every node learns from the controller who votes, so that the quorum may change. */
    public static final int QUORUM_CHANGES = 2;

    /** From here on every leader obeys the {@code message.timestamp.*} settings; older ones would ignore them. */
    private static final int TIMESTAMP_SETTINGS = 4;

    /** From here on every broker serves the Kafka protocol, and knows the settings and group records that come with it. */
    public static final int KAFKA_PROTOCOL = 5;

    /** From here on every broker knows transactional batches, markers and pending offsets. */
    public static final int TRANSACTIONS = 6;

    /** From here on every node knows users, ACLs and quotas. */
    public static final int SECURITY = 7;

    /** From here on every node can replay the journal of a data directory. */
    public static final int JOURNAL = 8;

    /** From here on every node keeps the copy of the journal's start up to date. */
    public static final int JOURNAL_COPY = 9;

    /** From here on every node keeps the files of evicted producer state consistent with its logs. */
    public static final int EVICTED_FILES = 9;

    /** From here on every leader tells the coordinator where a transaction starts in its partition. */
    public static final int TRANSACTION_STARTS = 9;

    /** From here on every broker applies the cluster's topic defaults, and reads and replicates batches above 8 MiB. */
    public static final int KAFKA_SETTINGS = 9;

    /** From here on every broker applies ACLs to a certificate's subject, also to one that is stored with a group's pattern. */
    public static final int CERTIFICATE_SUBJECTS = 9;

    /** From here on every broker enforces the quota {@code controller_mutation_rate}. */
    public static final int MUTATION_QUOTAS = 9;

    /** From here on a Kafka group's offsets in unused topics expire. Below it, a rollback finds them all. */
    public static final int OFFSET_EXPIRY = 9;

    /** From here on every in-sync follower serves the consumers in its rack. */
    public static final int FOLLOWER_READS = 9;

    /** From here on every node knows schemas, and validates records against them. */
    public static final int SCHEMAS = 9;

    /** From here on every node parses all that protoc does, and resolves a reference in the scope of its schema. */
    public static final int SCHEMA_GRAMMARS = 10;

    /** From here on every broker runs cluster links, and keeps mirrored topics read-only. */
    public static final int LINKS = 9;

    /** From here on every broker follows a source's deletions, and promotes mirror topics whose names begin with {@code __}. */
    public static final int LINK_DELETIONS = 10;

    /** From here on every broker knows that a log may begin in tiered storage. */
    public static final int TIERED_STORAGE = 9;

    /** From here on every broker knows share groups. */
    public static final int QUEUES = 9;

    /** From here on every broker knows a queue's stored start, and deliveries that cost no attempt. */
    public static final int QUEUE_RETRIES = 10;

    /** From here on every broker knows a queue's stored locks, its pages, and the delay and reason of a release. */
    public static final int QUEUE_PULLS = 10;

    /** From here on every node knows partitions that wait for an operator to accept a loss. */
    public static final int ACCEPTED_LOSS = 10;

    /** From here on the metadata remembers deleted topics and removed replicas. */
    public static final int REMOVALS = 10;

    /** From here on every transaction coordinator stores which request has used the state of a {@code Publish} producer. */
    public static final int STATE_RESERVATIONS = 10;

    /** From here on every leader checks message IDs and conditions, and every replica can keep a key index. */
    public static final int CHECKED_APPENDS = 10;

    /** Whether every node of a cluster at this level can read the message; its definition says since when it exists. */
    public boolean allows(Message message) {
        return SinceLevel.of(message) <= number && (number >= TIMESTAMP_SETTINGS || !setsTimestampSetting(message));
    }

    private static boolean setsTimestampSetting(Message message) {
        return message instanceof MetadataRecord record
                && record.getConfig().getSetList().stream()
                        .anyMatch(setting -> setting.getKey().startsWith("message.timestamp."));
    }

    /** Whether this release reads and writes the level. */
    public static boolean known(int number) {
        return number >= OLDEST.number && number <= NEWEST.number;
    }
}
