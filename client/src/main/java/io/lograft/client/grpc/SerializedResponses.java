package io.lograft.client.grpc;

import io.grpc.Attributes;
import io.lograft.base.Link;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The attribute of a server's call that can write responses past gRPC's serializer. The methods are those of {@link Link}. */
@NullMarked
public interface SerializedResponses {
    Attributes.Key<SerializedResponses> KEY = Attributes.Key.create("serialized-responses");

    boolean takesSerialized();

    void sendSerialized(List<ByteBuffer> parts);

    void afterSent(Runnable task);
}
