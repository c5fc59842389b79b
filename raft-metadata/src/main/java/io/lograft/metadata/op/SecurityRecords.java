package io.lograft.metadata.op;

import io.lograft.base.Decision;
import io.lograft.base.ErrorCode;
import io.lograft.proto.metadata.v1.MetadataRecord;
import io.lograft.proto.metadata.v1.SecurityRecord;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** What the operations on users, ACLs and quotas share. Pure. */
@NullMarked
final class SecurityRecords {
    static final int NAME_LENGTH_MAX = 255;

    private SecurityRecords() {}

    static <R> Decision<MetadataRecord, R> write(SecurityRecord.Builder record, R reply) {
        return new Decision<>(
                List.of(MetadataRecord.newBuilder().setSecurity(record).build()), reply);
    }

    static Outcome invalid(String message) {
        return Outcome.of(ErrorCode.INVALID_REQUEST, message);
    }

    static Outcome tooMany(String what, int count, int max) {
        return Outcome.of(
                ErrorCode.REQUEST_TOO_LARGE,
                "the cluster would have " + count + " " + what + ", and at most " + max
                        + " are allowed; delete unused ones");
    }

    static boolean isText(String text, int lengthMax) {
        return !text.isEmpty() && text.length() <= lengthMax && text.chars().noneMatch(Character::isISOControl);
    }
}
