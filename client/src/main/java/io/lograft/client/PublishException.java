package io.lograft.client;

import io.lograft.base.LograftException;
import io.lograft.client.core.Failures;
import io.lograft.proto.v1.PublishResponse;
import io.lograft.proto.v1.PublishStatus;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.NullMarked;

/** Some records of a {@link Messaging#publish} were not written. The code and the message are those of the record that was refused first. */
@NullMarked
public final class PublishException extends LograftException {
    private static final long serialVersionUID = 1L;

    private final PublishResponse response;

    PublishException(PublishStatus refused, PublishResponse response) {
        super(Failures.code(refused.getError()), refused.getError().getMessage());
        this.response = response;
    }

    /** One for each record. The records of other partitions may have been written. */
    public List<PublishStatus> statuses() {
        return response.getStatusesList();
    }

    /** With {@code CONFLICT}, the offset that the first failed condition should have expected. */
    public OptionalLong actualOffset() {
        return statuses().stream()
                .filter(PublishStatus::hasActualOffset)
                .mapToLong(PublishStatus::getActualOffset)
                .findFirst();
    }
}
