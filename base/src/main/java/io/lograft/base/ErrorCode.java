package io.lograft.base;

/**
 * Every failure that a client may meet, and what to do about it: {@code lograft errors}, {@code docs/reference/errors.md} and the
 * comments of the protobuf enum {@code lograft.v1.ErrorCode} are made from this table. Numbers are part of the protocol
 * and never reused; that enum has the same names (with the prefix {@code ERROR_CODE_}) and numbers, and a test holds the
 * two together. Retrying is a table look-up: {@link #retriable()} says whether the same request can succeed later,
 * {@link #refreshMetadata()} whether the client should first learn who leads.
 */
public enum ErrorCode {
    NONE(0, false, false, "no error", "no action is needed"),
    UNKNOWN(
            1,
            false,
            false,
            "the server encountered an unexpected error",
            "check the log of the responding node and report the bug"),
    INVALID_REQUEST(2, false, false, "the request is malformed", "correct the field named in the message"),
    NOT_LEADER(
            3, true, true, "this node is not the leader of the partition", "retry on the leader named in the response"),
    FENCED_LEADER_EPOCH(
            4,
            true,
            true,
            "the leader epoch in the request is older than the current one",
            "refresh the metadata and retry"),
    UNKNOWN_LEADER_EPOCH(5, true, true, "the leader epoch in the request is newer than this node's", "retry"),
    UNKNOWN_TOPIC(
            6, false, true, "the topic does not exist", "check the spelling (`lograft topic list`), or create it"),
    UNKNOWN_PARTITION(
            7,
            false,
            true,
            "the topic has no such partition",
            "list its partitions with `lograft topic describe TOPIC`"),
    TOPIC_EXISTS(8, false, false, "the topic already exists", "choose another name, or delete that topic first"),
    INVALID_TOPIC(
            9,
            false,
            false,
            "a topic name must be 1 to 249 of a-z A-Z 0-9 . _ - and not . or ..; internal topic names are reserved",
            "choose another name"),
    INVALID_PARTITIONS(
            10,
            false,
            false,
            "the partition count is out of range, or below the current count",
            "choose a count in the range given in the message"),
    INVALID_REPLICATION_FACTOR(
            11,
            false,
            false,
            "the replication factor is below 1, or above the number of registered brokers",
            "lower the replication factor or start more brokers (see `lograft cluster describe`)"),
    INVALID_CONFIG(
            12,
            false,
            false,
            "a setting is unknown, or its value is out of range",
            "correct the setting named in the message; `lograft topic config get TOPIC` lists a topic's settings"),
    NOT_CONTROLLER(
            13, true, true, "this node is not the active controller", "retry on the controller named in the response"),
    STALE_CONTROLLER(14, true, true, "the controller lost leadership before the change was applied", "retry"),
    STALE_BROKER_EPOCH(
            15,
            false,
            false,
            "the broker epoch is stale because the broker has registered again",
            "no action is needed: the node registers again automatically"),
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
            "a replica proposed for the ISR is fenced, shutting down or has a stale broker epoch",
            "no action is needed: the leader proposes it again"),
    INVALID_PARTITION_EPOCH(
            18,
            true,
            true,
            "the partition changed since the request was made",
            "retry with the current partition state"),
    NOT_ENOUGH_REPLICAS(
            19,
            true,
            false,
            "fewer than min.insync.replicas replicas are in sync, so nothing was written",
            "restart the missing brokers; `lograft topic describe TOPIC` shows the in-sync replicas"),
    UNKNOWN_OUTCOME(
            20,
            true,
            false,
            "the request timed out and may or may not have been applied",
            "retry if the request is idempotent, as with an idempotent producer; otherwise check the result first"),
    BATCH_TOO_LARGE(
            21,
            false,
            false,
            "the record batch is larger than the topic's max.message.bytes",
            "send smaller records, or raise that setting"),
    CORRUPT_BATCH(
            22,
            true,
            false,
            "checksum mismatch: the data was corrupted in transit or on disk",
            "retry; if the error persists, stop the leader and run `lograft log verify`"),
    INVALID_BATCH(
            23,
            false,
            false,
            "the record batch is malformed or violates a topic rule, such as a missing key in a compacted topic",
            "correct the records as the message describes"),
    OUT_OF_ORDER_SEQUENCE(
            24,
            false,
            false,
            "a sequence number is missing: an earlier batch of the producer was lost or never sent, or its state expired or was evicted",
            "create a new producer; an unacknowledged batch may be in the log, so check before resending it"),
    DUPLICATE_SEQUENCE(
            25,
            false,
            false,
            "the batch is a duplicate older than the producer's last five batches",
            "do not resend it; create a new producer"),
    FENCED_PRODUCER(
            26,
            false,
            false,
            "the producer was fenced by a newer epoch of the same producer ID",
            "stop this instance: another one has taken over"),
    OFFSET_OUT_OF_RANGE(
            27,
            false,
            false,
            "the offset is out of range; retention may have deleted older records",
            "seek to an offset between the log start and end offsets"),
    NOT_READY(
            28,
            true,
            false,
            "the broker is not ready: it has just started, or is a new leader that has not yet confirmed "
                    + "the high watermark",
            "retry"),
    DISK_FULL(
            29,
            true,
            false,
            "the disk has less free space than disk.reserve.bytes, so producers are refused",
            "free disk space or reduce topic retention; writes resume automatically"),
    STORAGE_ERROR(
            30,
            true,
            true,
            "the replica's disk failed or its files are corrupt",
            "another replica takes over; see the node's log for the file and the remedy"),
    NO_LEADER(
            31,
            true,
            true,
            "the partition currently has no leader",
            "start the brokers that host its replicas; `lograft topic describe TOPIC` lists them. If their data is "
                    + "permanently lost, run `lograft topic elect-leaders --accept-loss`"),
    SHUTTING_DOWN(32, true, true, "the node or the client is shutting down", "retry on another node"),
    THROTTLED(
            33,
            true,
            false,
            "a resource limit of the node was reached",
            "reduce the load, or raise the option named in the message"),
    TIMED_OUT(
            34,
            true,
            false,
            "timed out waiting for a response or for buffer space",
            "check that the cluster is reachable and not overloaded"),
    UNREACHABLE(
            35,
            true,
            true,
            "no node could be reached",
            "check the addresses and that the cluster is running (`lograft status` for a local cluster)"),
    CLUSTER_MISMATCH(
            36,
            false,
            false,
            "the node belongs to a different cluster or quorum",
            "check the addresses, quorum.voters and data.dir"),
    REQUEST_TOO_LARGE(
            37,
            false,
            false,
            "the change is too large for one metadata log entry or one batch of the internal topic",
            "split it"),
    NOT_ALLOWED(
            38,
            false,
            false,
            "the operation is not permitted; internal topics can only be read and reassigned",
            "use a principal with the required permission; the message names the protected resource"),
    UNKNOWN_BROKER(
            39,
            false,
            false,
            "no broker with this id is registered",
            "list the brokers with `lograft cluster describe`; a broker registers when it first starts"),
    NO_CONTROLLER(
            40,
            true,
            true,
            "there is no active controller: an election is in progress",
            "retry; if the error persists, check that a majority of quorum.voters are running and connected"),
    DIVERGED(
            41,
            true,
            false,
            "the log was truncated below the fetch offset after data loss on all replicas",
            "seek to the end offset given in the error"),
    UNSUPPORTED_VERSION(
            42,
            false,
            false,
            "a peer or file uses an unsupported version, or the request needs a higher feature level",
            "upgrade the older side, then run `lograft feature upgrade`"),
    UNSUPPORTED_COMPRESSION(
            43,
            false,
            false,
            "the compression codec is unknown or its library is missing",
            "add the library named in the message to the class path, or upgrade"),
    INVALID_REPLICA_ASSIGNMENT(
            44, false, false, "the replica assignment is invalid", "correct the assignment as the message describes"),
    NO_REASSIGNMENT(
            45,
            false,
            false,
            "the partition is not being reassigned, so there is nothing to cancel",
            "omit the partition; `lograft topic reassign --list` shows the reassignments in progress"),
    UNKNOWN_GROUP(46, false, false, "the group does not exist", "check the spelling (`lograft group list`)"),
    INVALID_GROUP(
            47, false, false, "group names are 1 to 249 characters without control characters", "choose another name"),
    GROUP_NOT_EMPTY(
            48,
            false,
            false,
            "the group has active members",
            "stop them first; `lograft group describe GROUP --members` lists them"),
    NOT_COORDINATOR(
            49,
            true,
            true,
            "this node is not the group's coordinator",
            "retry on the coordinator named in the response"),
    UNKNOWN_MEMBER(
            50,
            false,
            false,
            "the member was removed from the group after a session or poll timeout",
            "rejoin as a new member, and poll more often"),
    INSTANCE_ID_IN_USE(
            51,
            true,
            false,
            "an active member of the group already uses this instance ID",
            "give each process a unique instance ID"),
    NOT_ASSIGNED(
            52,
            false,
            false,
            "the partition is not assigned to this member; another member may have committed since",
            "commit a partition's offset before it is revoked"),
    QUORUM_CHANGE_REFUSED(
            53,
            false,
            false,
            "the quorum change was rejected: no majority would remain, or the node cannot be a voter",
            "follow the advice in the message; `lograft quorum describe` lists the voters"),
    UNKNOWN_TRANSACTIONAL_ID(
            54,
            false,
            false,
            "the transactional ID is not initialized, has expired, or belongs to another producer ID",
            "check the spelling (`lograft transaction list`), or initialize the producer again"),
    INVALID_TRANSACTION_STATE(
            55,
            false,
            false,
            "the request does not fit the state of the transaction, such as a commit without a begin",
            "correct the order of calls; `lograft transaction describe ID` shows the state"),
    INVALID_TRANSACTION_TIMEOUT(
            56,
            false,
            false,
            "the transaction timeout is below 1 ms or above transaction.max.timeout.ms",
            "choose a shorter timeout, or raise that option"),
    TRANSACTION_ABORTED(
            57,
            false,
            false,
            "the transaction timed out or was aborted, and cannot commit",
            "abort it in the producer too, then repeat it"),
    TRANSACTION_PENDING(
            58,
            true,
            false,
            "an earlier transaction has not completed yet",
            "retry; `lograft transaction list` shows the open transactions"),
    UNAUTHENTICATED(
            59,
            false,
            false,
            "the login or the TLS handshake failed",
            "correct the credentials or certificates; the message names the cause"),
    UNKNOWN_USER(
            60,
            false,
            false,
            "the user, or its credential for a mechanism, does not exist",
            "`lograft user list` shows the users"),
    USER_EXISTS(
            61,
            false,
            false,
            "a user of this name exists",
            "choose another name, or change its password with `lograft user password NAME`"),
    UNKNOWN_SUBJECT(62, false, false, "the subject does not exist", "`lograft schema list` shows the subjects"),
    UNKNOWN_SCHEMA_VERSION(
            63, false, false, "the subject has no such version", "`lograft schema list SUBJECT` shows its versions"),
    UNKNOWN_SCHEMA(
            64,
            false,
            false,
            "the schema is not registered",
            "register it, or check that the client uses the right registry"),
    INVALID_SCHEMA(
            65, false, false, "the schema or one of its references is invalid", "correct it as the message says"),
    INCOMPATIBLE_SCHEMA(
            66,
            false,
            false,
            "the schema breaks the subject's compatibility level",
            "correct the named fields, or change the level with `lograft schema config`"),
    SCHEMA_REFERENCED(67, false, false, "another schema references the version", "delete that schema first"),
    SCHEMA_DELETION_ORDER(
            68,
            false,
            false,
            "the version is soft-deleted already, or is not soft-deleted yet",
            "delete it once, and then permanently"),
    SCHEMA_CHANGE_REFUSED(
            69,
            false,
            false,
            "the subject's mode or the registry's content forbids the change",
            "the message names the cause; `lograft schema config` shows the mode"),
    UNKNOWN_LINK(70, false, false, "the cluster link does not exist", "`lograft link list` shows the links"),
    LINK_EXISTS(
            71,
            false,
            false,
            "another cluster link has this name",
            "choose another name, or change it with `lograft link update`"),
    LINK_REFUSED(
            72,
            false,
            false,
            "the cluster link or its source does not allow the change now",
            "the message names the cause; `lograft link status` shows more"),
    LOCK_LOST(
            73,
            false,
            false,
            "the worker's lock on the record has expired, or ended with a change of leader",
            "the record is delivered again; renew locks, or raise share.record.lock.duration.ms"),
    RECORD_FINISHED(
            74,
            false,
            false,
            "the record was already accepted, rejected or discarded",
            "acknowledge each delivery once"),
    RECORD_LOCKED(
            75,
            false,
            false,
            "another worker holds the record",
            "acknowledge a record on the stream that delivered it, before its lock expires"),
    CONFLICT(
            76,
            false,
            false,
            "a record's expected offset is not the actual one, so it was not written",
            "read what was written meanwhile, and decide again"),
    MESSAGE_ID_REUSED(
            77,
            false,
            false,
            "the message ID belongs to a record with another key or value",
            "give each message its own ID, and repeat a message unchanged"),
    RECORD_TOO_LARGE(
            78,
            false,
            false,
            "the record is larger than the messages that the subscriber takes",
            "raise max_message_bytes and gRPC's limit on received messages, or resume after the record");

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
