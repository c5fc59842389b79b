package io.lograft.client.core;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.proto.batch.RecordHeader;
import io.lograft.proto.v1.HeaderFilter;
import io.lograft.proto.v1.RecordFilter;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Decides which records a {@link RecordFilter} selects, for nodes, clients and tools alike. Immutable. */
@NullMarked
public final class RecordMatcher {
    private static final int HEADERS_MAX = 16;
    private static final int BYTES_MAX = 4 << 10;
    private static final int VALUES_MAX = 100;

    /** @param values empty for any */
    private record Condition(String name, Set<ByteBuffer> values) {
        boolean isMetBy(RecordHeader header) {
            return header.key().equals(name)
                    && (values.isEmpty()
                            || (header.value() != null && values.contains(ByteBuffer.wrap(header.value()))));
        }
    }

    private final byte[] keyPrefix;
    private final List<Condition> conditions = new ArrayList<>();

    /** @throws LograftException {@link ErrorCode#INVALID_REQUEST} if the filter is malformed or too large */
    public RecordMatcher(RecordFilter filter) {
        if (filter.getHeadersCount() > HEADERS_MAX) {
            throw invalid("has " + filter.getHeadersCount() + " conditions on headers; allowed: " + HEADERS_MAX);
        }
        if (filter.getSerializedSize() > BYTES_MAX) {
            throw invalid("takes " + filter.getSerializedSize() + " bytes; allowed: " + BYTES_MAX);
        }
        int valueCount = filter.getHeadersList().stream()
                .mapToInt(HeaderFilter::getValuesCount)
                .sum();
        if (valueCount > VALUES_MAX) {
            throw invalid("has " + valueCount + " header values; allowed: " + VALUES_MAX);
        }
        keyPrefix = filter.getKeyPrefix().toByteArray();
        for (HeaderFilter header : filter.getHeadersList()) {
            if (header.getName().isEmpty()) {
                throw invalid("has a condition on a header without a name; name the header");
            }
            Set<ByteBuffer> values = new HashSet<>();
            header.getValuesList().forEach(value -> values.add(ByteBuffer.wrap(value.toByteArray())));
            conditions.add(new Condition(header.getName(), values));
        }
    }

    /** Whether there is no condition. */
    public boolean matchesAll() {
        return keyPrefix.length == 0 && conditions.isEmpty();
    }

    /** Asks for the key and the headers only if they decide, because a reader must copy them. */
    public boolean matches(Supplier<byte @Nullable []> key, Supplier<List<RecordHeader>> headers) {
        return (keyPrefix.length == 0 || hasPrefix(key.get())) && (conditions.isEmpty() || meetAll(headers.get()));
    }

    private boolean hasPrefix(byte @Nullable [] key) {
        return key != null
                && key.length >= keyPrefix.length
                && Arrays.equals(key, 0, keyPrefix.length, keyPrefix, 0, keyPrefix.length);
    }

    private boolean meetAll(List<RecordHeader> headers) {
        for (Condition condition : conditions) {
            if (headers.stream().noneMatch(condition::isMetBy)) {
                return false;
            }
        }
        return true;
    }

    private static LograftException invalid(String problem) {
        return new LograftException(ErrorCode.INVALID_REQUEST, "the filter " + problem);
    }
}
