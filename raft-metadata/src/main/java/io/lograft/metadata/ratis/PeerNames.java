package io.lograft.metadata.ratis;

import io.lograft.base.Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import org.apache.ratis.thirdparty.io.grpc.EquivalentAddressGroup;
import org.apache.ratis.thirdparty.io.grpc.NameResolver;
import org.apache.ratis.thirdparty.io.grpc.NameResolverProvider;
import org.apache.ratis.thirdparty.io.grpc.NameResolverRegistry;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.StatusOr;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Lets Ratis reach voters whose host names are not valid in a URI, such as Docker Swarm's {@code stack_node1}. gRPC's DNS resolver
 * refuses them, so they get a target scheme and a resolver of their own. Thread-safe.
 */
@NullMarked
final class PeerNames extends NameResolverProvider {
    /** Not a possible host name: gRPC reads the host of {@code host:port} as a scheme first. */
    private static final String SCHEME = "lograft+host";

    private static final String PREFIX = SCHEME + ":///";

    static {
        NameResolverRegistry.getDefaultRegistry().register(new PeerNames());
    }

    private PeerNames() {}

    /** The gRPC target for an address: the address itself wherever gRPC accepts it. */
    static String target(Address address) {
        try {
            return new URI("//" + address).parseServerAuthority().getRawAuthority();
        } catch (URISyntaxException notAUriHost) {
            return PREFIX + address;
        }
    }

    static Address address(String target) {
        return Address.parse(target.startsWith(PREFIX) ? target.substring(PREFIX.length()) : target);
    }

    @Override
    public @Nullable NameResolver newNameResolver(URI target, NameResolver.Args args) {
        return SCHEME.equals(target.getScheme())
                ? new Lookup(address(target.toString()), Objects.requireNonNull(args.getOffloadExecutor()))
                : null;
    }

    @Override
    public String getDefaultScheme() {
        return SCHEME;
    }

    @Override
    protected boolean isAvailable() {
        return true;
    }

    /** Below that of DNS, which stays the default scheme. */
    @Override
    protected int priority() {
        return 0;
    }

    private static final class Lookup extends NameResolver {
        private final Address address;
        private final Executor executor;
        private Runnable resolve = () -> {};

        Lookup(Address address, Executor executor) {
            this.address = address;
            this.executor = executor;
        }

        @Override
        public String getServiceAuthority() {
            return address.toString();
        }

        @Override
        public void start(Listener2 listener) {
            resolve = () -> resolve(listener);
            refresh();
        }

        @Override
        public void refresh() {
            executor.execute(resolve);
        }

        @Override
        public void shutdown() {
            resolve = () -> {};
        }

        private void resolve(Listener2 listener) {
            try {
                List<EquivalentAddressGroup> found = Arrays.stream(InetAddress.getAllByName(address.host()))
                        .map(ip -> new EquivalentAddressGroup(new InetSocketAddress(ip, address.port())))
                        .toList();
                listener.onResult(ResolutionResult.newBuilder()
                        .setAddressesOrError(StatusOr.fromValue(found))
                        .build());
            } catch (UnknownHostException notFound) {
                listener.onError(Status.UNAVAILABLE
                        .withDescription("cannot resolve " + address.host())
                        .withCause(notFound));
            }
        }
    }
}
