package io.lograft.client.grpc;

import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.lograft.base.Peer;
import java.nio.charset.StandardCharsets;

/** How a port learns who calls it. */
public enum Peers {
    /** From the login, which the port has put into the call's attributes. */
    AS_CONNECTED,
    /** Other nodes, which say on whose behalf they call; what they say is believed. */
    NODES;

    /** The attribute of a call whose caller has logged in. */
    public static final Attributes.Key<String> USER = Attributes.Key.create("lograft-user");

    /** The attribute with {@link Peer#subject()}. */
    public static final Attributes.Key<String> USER_SUBJECT = Attributes.Key.create("lograft-user-subject");

    public static final Metadata.Key<String> AUTHORIZATION =
            Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);

    /** The IP address of the caller on whose behalf a node calls another one. */
    static final Metadata.Key<String> HOST = Metadata.Key.of("lograft-host", Metadata.ASCII_STRING_MARSHALLER);

    private static final Metadata.Key<String> USER_AGENT =
            Metadata.Key.of("user-agent", Metadata.ASCII_STRING_MARSHALLER);

    /** The principal on whose behalf a node calls another one. */
    static final Metadata.Key<byte[]> PRINCIPAL =
            Metadata.Key.of("lograft-principal-bin", Metadata.BINARY_BYTE_MARSHALLER);

    /** The second name of that principal, if it has one. */
    static final Metadata.Key<byte[]> SUBJECT = Metadata.Key.of("lograft-subject-bin", Metadata.BINARY_BYTE_MARSHALLER);

    Peer of(ServerCall<?, ?> call, Metadata headers) {
        String address = String.valueOf(call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR));
        if (this == AS_CONNECTED) {
            String user = call.getAttributes().get(USER);
            String subject = call.getAttributes().get(USER_SUBJECT);
            return new Peer(
                    address,
                    user == null ? Peer.ANONYMOUS : user,
                    clientId(headers.get(USER_AGENT)),
                    subject == null ? "" : subject);
        }
        byte[] told = headers.get(PRINCIPAL);
        byte[] subject = headers.get(SUBJECT);
        String host = headers.get(HOST);
        return new Peer(
                host == null ? address : "/[" + host + "]",
                told == null ? Peer.ANONYMOUS : new String(told, StandardCharsets.UTF_8),
                "",
                subject == null ? "" : new String(subject, StandardCharsets.UTF_8));
    }

    /** Every gRPC library puts its own name after the application's. */
    private static String clientId(String userAgent) {
        if (userAgent == null || userAgent.startsWith("grpc-")) {
            return "";
        }
        int library = userAgent.indexOf(" grpc-");
        return library < 0 ? userAgent : userAgent.substring(0, library);
    }
}
