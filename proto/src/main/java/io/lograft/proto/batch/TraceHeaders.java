package io.lograft.proto.batch;

import org.jspecify.annotations.NullMarked;

/** The record headers of W3C Trace Context. They can differ between the attempts of one request, so they do not identify a record. */
@NullMarked
public final class TraceHeaders {
    public static final String PARENT = "traceparent";
    public static final String STATE = "tracestate";

    private TraceHeaders() {}

    public static boolean includes(String name) {
        return name.equals(PARENT) || name.equals(STATE);
    }
}
