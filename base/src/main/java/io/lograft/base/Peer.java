package io.lograft.base;

/**
 * Who is at the other end, as its connection's credential says; never taken from a message.
 *
 * @param address remote address and port, for people
 * @param principal the authenticated name; {@link #ANONYMOUS} without a login
 * @param clientId how a gRPC client names itself; not authenticated, and may be empty
 * @param subject a second name: the subject of the certificate whose common name is the principal; otherwise empty
 */
public record Peer(String address, String principal, String clientId, String subject) {
    public static final String ANONYMOUS = "anonymous";

    /** On the node port, a node that calls for itself. No login has this name. */
    public static final String NODE = "";

    public Peer(String address, String principal) {
        this(address, principal, "");
    }

    public Peer(String address, String principal, String clientId) {
        this(address, principal, clientId, "");
    }

    /** The address without its port, as {@code InetAddress.getHostAddress} writes it. */
    public String host() {
        int start = address.indexOf('/') + 1;
        int bracket = address.indexOf(']');
        if (bracket > start) {
            return address.substring(start + 1, bracket);
        }
        int port = address.lastIndexOf(':');
        return address.substring(start, port < start ? address.length() : port);
    }
}
