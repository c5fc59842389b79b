package io.lograft.gateway;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.lograft.base.ErrorCode;
import io.lograft.client.core.Failures;
import io.lograft.proto.v1.DescribeTopicsResponse;
import io.lograft.proto.v1.Error;
import io.lograft.proto.v1.LeaderHint;
import io.lograft.proto.v1.PublishRequest;
import io.lograft.proto.v1.PublishResponse;
import io.lograft.proto.v1.PublishStatus;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Tells a response that only reports the failure of its whole request from one that has results. Pure. */
@NullMarked
public final class WholeFailures {
    private static final int TEXTS_MAX = 3;

    private WholeFailures() {}

    /** Whether a second attempt could write the request's records again. */
    public static boolean wouldDuplicate(Object request) {
        return request instanceof PublishRequest publish
                && !publish.hasProducer()
                && publish.getRecordsList().stream()
                        .anyMatch(record -> record.getMessageId().isEmpty());
    }

    /**
     * The error of the whole request; null if the caller needs the response.
     *
     * @param repeatable whether the request may be sent again as it is
     */
    public static @Nullable Error of(Message response, boolean repeatable) {
        if (response instanceof PublishResponse published) {
            return ofRecords(published.getStatusesList(), repeatable);
        }
        FieldDescriptor field = response.getDescriptorForType().findFieldByName("error");
        if (field == null || !(response.getField(field) instanceof Error error) || error.getCodeValue() == 0) {
            return null;
        }
        if (response instanceof DescribeTopicsResponse described && described.getTopicsCount() == 0) {
            return error;
        }
        return response.getAllFields().values().stream().anyMatch(WholeFailures::isResult) ? null : error;
    }

    /** Such as the state that follows an aborted transaction. */
    private static boolean isResult(Object value) {
        return value instanceof List<?>
                || (value instanceof Message part
                        && part.getSerializedSize() > 0
                        && !(part instanceof Error)
                        && !(part instanceof LeaderHint));
    }

    /** A request of which a repeat can write the rest has failed as a whole too, so that gRPC's retries cover it. */
    private static @Nullable Error ofRecords(List<PublishStatus> statuses, boolean repeatable) {
        List<Integer> failed = new ArrayList<>();
        boolean retriable = true;
        for (int record = 0; record < statuses.size(); record++) {
            Error error = statuses.get(record).getError();
            if (Failures.code(error) == ErrorCode.CONFLICT) {
                return null;
            }
            if (statuses.get(record).hasError()) {
                failed.add(record);
                retriable &= error.getRetriable();
            }
        }
        if (failed.isEmpty() || (failed.size() < statuses.size() && !(repeatable && retriable))) {
            return null;
        }
        failed.sort(Comparator.comparingInt(
                record -> rank(Failures.code(statuses.get(record).getError()))));
        Error first = statuses.get(failed.get(0)).getError();
        failed.removeIf(record -> statuses.get(record).getError().getMessage().startsWith("as record "));
        if (failed.size() <= 1) {
            return first;
        }
        return first.toBuilder()
                .setMessage(failed.stream()
                        .limit(TEXTS_MAX)
                        .map(record -> "record " + record + ": "
                                + statuses.get(record).getError().getMessage())
                        .collect(Collectors.joining(". ")))
                .build();
    }

    /** An unknown outcome must not be hidden, and records that were refused because of another have INVALID_REQUEST. */
    private static int rank(ErrorCode code) {
        if (code == ErrorCode.UNKNOWN_OUTCOME) {
            return 0;
        }
        if (code.retriable()) {
            return 3;
        }
        return code == ErrorCode.INVALID_REQUEST ? 2 : 1;
    }
}
