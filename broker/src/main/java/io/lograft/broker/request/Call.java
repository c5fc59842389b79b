package io.lograft.broker.request;

import com.google.protobuf.Message;
import io.lograft.base.CallType;
import io.lograft.proto.v1.Error;
import java.util.List;
import java.util.function.Function;

/**
 * One row of the table of calls.
 *
 * @param resources what the caller needs access to; one denial refuses the call
 * @param error reads the outcome from a response
 */
public record Call<Q extends Message, P extends Message>(
        CallType<Q, P> type,
        RequestKind kind,
        Function<Q, List<Resource>> resources,
        Function<P, Error> error,
        Handler<Q, P> handler) {}
