package io.lograft.broker.audit;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.lograft.base.ErrorCode;
import io.lograft.base.Peer;
import io.lograft.base.TopicIdPartition;
import java.util.Optional;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;
import org.jspecify.annotations.NullMarked;

/** Logs one line for each change that a client makes to topics, settings or the cluster. Thread-safe. */
@NullMarked
final class AdminLog {
    private static final Logger LOG = LogManager.getLogger(AdminLog.class);
    private static final int REQUEST_CHARS_MAX = 1_000;

    private AdminLog() {}

    static void onAnswered(Peer peer, Message request, ErrorCode outcome) {
        line(peer, request, outcome).ifPresent(LOG::info);
    }

    static void onRecordsDeleted(Peer peer, TopicIdPartition partition, long logStartOffset) {
        LOG.info(
                "{} at {} deleted the records of partition {} before offset {}",
                peer.principal(),
                peer.address(),
                partition,
                logStartOffset);
    }

    /** Empty if nothing can have changed. The text format escapes line breaks in what the client sent. */
    static Optional<String> line(Peer peer, Message request, ErrorCode outcome) {
        Descriptor type = request.getDescriptorForType();
        FieldDescriptor validateOnly = type.findFieldByName("validate_only");
        boolean readOnly =
                type.getName().startsWith("Describe") || (validateOnly != null && request.hasField(validateOnly));
        if (readOnly || (outcome != ErrorCode.NONE && outcome != ErrorCode.UNKNOWN_OUTCOME)) {
            return Optional.empty();
        }
        FieldDescriptor id = type.findFieldByName("topic_id");
        String fields = TextFormat.printer()
                .emittingSingleLine(true)
                .printToString(id == null ? request : request.toBuilder().clearField(id))
                .strip();
        return Optional.of(peer.principal() + " at " + peer.address() + " ran "
                + type.getName().replace("Request", "") + " {"
                + (fields.length() > REQUEST_CHARS_MAX ? fields.substring(0, REQUEST_CHARS_MAX) + "..." : fields)
                + (outcome == ErrorCode.NONE ? "}" : "} with an unknown outcome"));
    }
}
