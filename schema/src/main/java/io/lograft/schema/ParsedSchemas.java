package io.lograft.schema;

import io.lograft.proto.v1.RegisteredSchema;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;

/** Keeps the schemas of one source that were used last, parsed. An ID never changes its meaning, so none goes stale. Thread-safe. */
public final class ParsedSchemas {
    private final SchemaSource source;
    private final long bytesMax;

    /** By ID or GUID, the least recently used first. Guarded by this, like {@link #bytes}. */
    private final Map<Object, Resolved> cache = new LinkedHashMap<>(16, 0.75f, true);

    private long bytes;

    public ParsedSchemas(SchemaSource source, long bytesMax) {
        this.source = source;
        this.bytesMax = bytesMax;
    }

    public Resolved of(Frame frame) {
        UUID guid = frame.guid();
        return guid == null ? byId(frame.id()) : get(guid, () -> source.byGuid(guid));
    }

    public Resolved byId(int id) {
        return get(id, () -> source.byId(id));
    }

    private Resolved get(Object key, Supplier<RegisteredSchema> lookup) {
        synchronized (this) {
            Resolved known = cache.get(key);
            if (known != null) {
                return known;
            }
        }
        Resolved parsed = Resolved.of(lookup.get().getSchema(), source);
        synchronized (this) {
            if (cache.putIfAbsent(key, parsed) == null) {
                bytes += parsed.heapBytes();
            }
            for (Iterator<Resolved> oldest = cache.values().iterator();
                    bytes > bytesMax && cache.size() > 1;
                    oldest.remove()) {
                bytes -= oldest.next().heapBytes();
            }
        }
        return parsed;
    }
}
