package io.lograft.gateway;

import com.google.protobuf.ByteString;
import io.lograft.proto.batch.TraceHeaders;
import io.lograft.proto.v1.Header;
import io.lograft.proto.v1.PublishRecord;
import io.lograft.proto.v1.PublishRequest;
import io.lograft.proto.v1.PublishStreamRequest;
import io.lograft.proto.v1.PublishTransactionRequest;
import io.lograft.proto.v1.TopicRecords;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** The W3C trace context of a call, as headers for the records that it publishes. Immutable. */
@NullMarked
public final class TraceContext {
    /** Later versions may append fields. */
    private static final Pattern PARENT =
            Pattern.compile("(?!ff)[0-9a-f]{2}-(?!0{32})[0-9a-f]{32}-(?!0{16})[0-9a-f]{16}-[0-9a-f]{2}(-.{0,200})?");

    /** What the standard asks a system to pass on. */
    private static final int STATE_CHARS_MAX = 512;

    private final List<Header> headers = new ArrayList<>();

    /** As the standard says, a malformed context is ignored, and so is a state that is too long. */
    public TraceContext(String parent, String state) {
        if (PARENT.matcher(parent).matches()) {
            headers.add(header(TraceHeaders.PARENT, parent));
            if (!state.isEmpty() && state.length() <= STATE_CHARS_MAX) {
                headers.add(header(TraceHeaders.STATE, state));
            }
        }
    }

    /** The request, with this context in each record that has none of its own and has space for it. */
    public <M> M addTo(M request) {
        return withRecords(
                request,
                record -> isTraced(record) || record.getHeadersCount() + headers.size() > GatewayLimits.HEADERS_MAX
                        ? record
                        : record.toBuilder().addAllHeaders(headers).build());
    }

    /** The request as all of its attempts have it. */
    static <M> M removeFrom(M request) {
        return withRecords(
                request,
                record -> isTraced(record)
                        ? record.toBuilder()
                                .clearHeaders()
                                .addAllHeaders(record.getHeadersList().stream()
                                        .filter(header -> !TraceHeaders.includes(header.getName()))
                                        .toList())
                                .build()
                        : record);
    }

    private static boolean isTraced(PublishRecord record) {
        return record.getHeadersList().stream().anyMatch(header -> TraceHeaders.includes(header.getName()));
    }

    @SuppressWarnings("unchecked") // A message's builder builds its own type.
    private static <M> M withRecords(M request, UnaryOperator<PublishRecord> change) {
        UnaryOperator<List<PublishRecord>> all =
                records -> records.stream().map(change).toList();
        if (request instanceof PublishRequest publish) {
            return (M) publish.toBuilder()
                    .clearRecords()
                    .addAllRecords(all.apply(publish.getRecordsList()))
                    .build();
        }
        if (request instanceof PublishStreamRequest publish) {
            return (M) publish.toBuilder()
                    .clearRecords()
                    .addAllRecords(all.apply(publish.getRecordsList()))
                    .build();
        }
        if (request instanceof PublishTransactionRequest transaction) {
            PublishTransactionRequest.Builder changed = transaction.toBuilder().clearPublish();
            for (TopicRecords topic : transaction.getPublishList()) {
                changed.addPublish(topic.toBuilder().clearRecords().addAllRecords(all.apply(topic.getRecordsList())));
            }
            return (M) changed.build();
        }
        return request;
    }

    private static Header header(String name, String value) {
        return Header.newBuilder()
                .setName(name)
                .setValue(ByteString.copyFromUtf8(value))
                .build();
    }
}
