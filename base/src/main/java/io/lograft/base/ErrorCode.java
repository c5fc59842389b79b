package io.lograft.base;

/**
 * Every failure that a client may meet, and what to do about it: {@code lograft errors}, {@code docs/errors.md} and the
 * comments of the protobuf enum {@code lograft.v1.ErrorCode} are made from this table. Numbers are part of the protocol
 * and never reused; that enum has the same names (with the prefix {@code ERROR_CODE_}) and numbers, and a test holds the
 * two together. Retrying is a table look-up: {@link #retriable()} says whether the same request can succeed later,
 * {@link #refreshMetadata()} whether the client should first learn who leads.
 */
public enum ErrorCode {
    NONE(0, false, false, "no error", "nothing to do"),
    UNKNOWN(
            1,
            false,
            false,
            "the server met an unexpected condition",
            "look into the log of the node that answered, and report it: it is a defect"),
    INVALID_REQUEST(2, false, false, "the request is malformed", "correct the field that the message names"),
    NOT_LEADER(3, true, true, "this node does not lead the partition", "ask the leader that is named"),
    FENCED_LEADER_EPOCH(
            4,
            true,
            true,
            "the request names an older leader epoch: the leader has changed since",
            "ask any node who leads now, and retry"),
    UNKNOWN_LEADER_EPOCH(5, true, true, "the request names a newer leader epoch than this node knows yet", "retry"),
    UNKNOWN_TOPIC(
            6, false, true, "no topic has this name or id", "check the spelling (`lograft topic list`), or create it"),
    UNKNOWN_PARTITION(
            7,
            false,
            true,
            "the topic has no such partition",
            "`lograft topic describe TOPIC` shows those that it has"),
    TOPIC_EXISTS(8, false, false, "a topic of this name exists", "choose another name, or delete that topic first"),
    INVALID_TOPIC(
            9,
            false,
            false,
            "topic names are 1 to 249 of a-z A-Z 0-9 . _ - and not . or .., and those that begin with __ are reserved",
            "choose another name"),
    INVALID_PARTITIONS(
            10,
            false,
            false,
            "the number of partitions is out of range, or less than the topic has",
            "choose one in the range that the message names"),
    INVALID_REPLICATION_FACTOR(
            11,
            false,
            false,
            "the replication factor is below 1, or above the number of brokers in service",
            "choose a lower one, or start more brokers (`lograft cluster describe` shows them)"),
    INVALID_CONFIG(
            12,
            false,
            false,
            "a setting is unknown, or its value is out of range",
            "correct what the message names; `lograft topic config get TOPIC` lists the settings of a topic"),
    NOT_CONTROLLER(13, true, true, "this node is not the active controller", "ask the one that is named"),
    STALE_CONTROLLER(14, true, true, "the controller lost its term before the change was applied", "retry"),
    STALE_BROKER_EPOCH(
            15,
            false,
            false,
            "the broker has registered again since, so this incarnation of it is fenced",
            "nothing to do: the node registers anew by itself"),
    DUPLICATE_BROKER(
            16,
            true,
            false,
            "a live broker with the same id is registered",
            "give each node its own node.id, or stop the other process"),
    INELIGIBLE_REPLICA(
            17,
            true,
            false,
            "a replica that should count as in sync is fenced, shutting down or of an older incarnation",
            "nothing to do: its leader proposes it again"),
    INVALID_PARTITION_EPOCH(
            18, true, true, "the partition changed since the request was made", "retry on its new state"),
    NOT_ENOUGH_REPLICAS(
            19,
            true,
            false,
            "fewer replicas are in sync than min.insync.replicas demands, so nothing was written",
            "bring the missing brokers back; `lograft topic describe TOPIC` shows which replicas are in sync"),
    UNKNOWN_OUTCOME(
            20,
            true,
            false,
            "the deadline passed with the result unknown: the change may have been made",
            "repeat it if it is idempotent, as records of an idempotent producer are; else look first"),
    BATCH_TOO_LARGE(
            21,
            false,
            false,
            "the records of one batch take more than the topic's max.message.bytes",
            "send smaller records, or raise that setting"),
    CORRUPT_BATCH(
            22,
            true,
            false,
            "a checksum does not match: the bytes changed on the way or on a disk",
            "retry; if it stays, `lograft log verify` on the stopped leader names the damage"),
    INVALID_BATCH(
            23,
            false,
            false,
            "the record batch breaks the format or a rule of the topic, such as a key for each record where it is compacted",
            "obey the rule that the message names"),
    OUT_OF_ORDER_SEQUENCE(
            24,
            false,
            false,
            "a sequence number is missing: an earlier batch of the producer was lost or never sent, or its state expired or was evicted",
            "open a new producer; an attempt that got no answer may be in the log, so check before sending it again"),
    DUPLICATE_SEQUENCE(
            25,
            false,
            false,
            "the batch is older than the last five that are remembered: it was written before",
            "do not send it again; open a new producer"),
    FENCED_PRODUCER(
            26,
            false,
            false,
            "a newer epoch of the same producer id has written since",
            "stop this instance: another one has taken over"),
    OFFSET_OUT_OF_RANGE(
            27,
            false,
            false,
            "the offset lies outside the log; older records may have been deleted by retention",
            "seek to an offset from the log's start to its end"),
    NOT_READY(
            28,
            true,
            false,
            "the node is not as far yet: a new leader has still to confirm what is committed, or the node has just started",
            "retry"),
    DISK_FULL(
            29,
            true,
            false,
            "the disk has less free space than disk.reserve.bytes, so nothing is written to it",
            "free space, or shorten the retention of topics; the node goes on by itself"),
    STORAGE_ERROR(
            30,
            true,
            true,
            "the replica's disk failed or its files are damaged",
            "another replica takes over; the node's log names the file and what to do"),
    NO_LEADER(
            31,
            true,
            true,
            "the partition has no leader at the moment",
            "start the brokers that have its replicas; `lograft topic describe TOPIC` names them"),
    SHUTTING_DOWN(32, true, true, "the node or the client is stopping", "go to another node"),
    THROTTLED(
            33,
            true,
            false,
            "a limit of the node is reached",
            "send less at a time, or raise the option that the message names"),
    TIMED_OUT(
            34,
            true,
            false,
            "there was no answer, or no room to send, within the time allowed",
            "check that the cluster can be reached and keeps up"),
    UNREACHABLE(
            35,
            true,
            true,
            "no node could be reached",
            "check the addresses, and that the cluster runs (`lograft status` for a local one)"),
    CLUSTER_MISMATCH(
            36,
            false,
            false,
            "the node belongs to another cluster, or to a quorum of other nodes",
            "check the addresses, quorum.voters and data.dir"),
    REQUEST_TOO_LARGE(
            37,
            false,
            false,
            "the change does not fit one entry of the metadata log or one batch of the internal topic",
            "split it"),
    NOT_ALLOWED(
            38,
            false,
            false,
            "the caller may not do this, or nobody may: internal topics can only be read and moved",
            "do it as somebody who may; the message says what is protected"),
    UNKNOWN_BROKER(
            39,
            false,
            false,
            "no broker with this id is registered",
            "`lograft cluster describe` shows the brokers; one registers when it first starts"),
    NO_CONTROLLER(
            40,
            true,
            true,
            "there is no active controller at the moment: the quorum is electing one",
            "retry; if it stays, most of the nodes in quorum.voters are down or cannot reach each other"),
    DIVERGED(
            41,
            true,
            false,
            "the log was cut below the reader's position, after a loss on all of its replicas",
            "seek to the end offset that is named"),
    UNSUPPORTED_VERSION(
            42,
            false,
            false,
            "a peer or a file has a version that this release does not know, or the cluster's feature level is too old for"
                    + " what is asked",
            "upgrade the older side, then `lograft feature upgrade`"),
    UNSUPPORTED_COMPRESSION(
            43,
            false,
            false,
            "a codec is unknown here, or its library is missing",
            "add the library that the message names to the class path, or upgrade"),
    INVALID_REPLICA_ASSIGNMENT(
            44, false, false, "the replicas asked for cannot be the partition's", "correct what the message names"),
    NO_REASSIGNMENT(
            45,
            false,
            false,
            "the partition is not being reassigned, so there is nothing to cancel",
            "leave it out; `lograft topic reassign --list` shows what is under way"),
    UNKNOWN_GROUP(46, false, false, "no group has this name", "check the spelling (`lograft group list`)"),
    INVALID_GROUP(
            47, false, false, "group names are 1 to 249 characters without control characters", "choose another name"),
    GROUP_NOT_EMPTY(
            48,
            false,
            false,
            "the group has members that read the partitions",
            "stop them first; `lograft group describe GROUP --members` names them"),
    NOT_COORDINATOR(49, true, true, "this node does not coordinate the group", "ask the node that is named"),
    UNKNOWN_MEMBER(
            50,
            false,
            false,
            "the group has gone on without the member, which was silent or did not poll for too long",
            "join again as a new one, and poll more often"),
    INSTANCE_ID_IN_USE(
            51, true, false, "a living member of the group has this instance id", "give each process its own"),
    NOT_ASSIGNED(
            52,
            false,
            false,
            "the partition is not assigned to the member; another one may have committed since",
            "commit what was read of a partition before it is taken away"),
    QUORUM_CHANGE_REFUSED(
            53,
            false,
            false,
            "the metadata quorum stays as it is: the change would leave it without a majority, or the node cannot vote",
            "do what the message says; `lograft quorum describe` shows the voters");

    private static final ErrorCode[] BY_NUMBER = values();

    private final int number;
    private final boolean retriable;
    private final boolean refreshMetadata;
    private final String meaning;
    private final String remedy;

    ErrorCode(int number, boolean retriable, boolean refreshMetadata, String meaning, String remedy) {
        this.number = number;
        this.retriable = retriable;
        this.refreshMetadata = refreshMetadata;
        this.meaning = meaning;
        this.remedy = remedy;
    }

    /** The code with this number; a number of a newer version reads as {@link #UNKNOWN}. */
    public static ErrorCode of(int number) {
        return number >= 0 && number < BY_NUMBER.length ? BY_NUMBER[number] : UNKNOWN;
    }

    /** The number on the wire. */
    public int number() {
        return number;
    }

    /** Whether the same request can succeed later. */
    public boolean retriable() {
        return retriable;
    }

    /** Whether the client should refresh its metadata before it retries. */
    public boolean refreshMetadata() {
        return refreshMetadata;
    }

    /** What it means, in one line. */
    public String meaning() {
        return meaning;
    }

    /** What to do, in one line. */
    public String remedy() {
        return remedy;
    }

    /** What it means and what to do, in one line: the message where there is no better one. */
    public String text() {
        return meaning + "; " + remedy;
    }
}
