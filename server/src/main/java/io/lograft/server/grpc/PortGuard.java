package io.lograft.server.grpc;

import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.Timer;
import io.lograft.broker.login.Logins;
import io.lograft.broker.login.Transport;
import io.lograft.server.security.NodeSecurity;
import io.lograft.server.security.PortTls;
import io.netty.channel.Channel;
import java.util.function.BiFunction;
import org.jspecify.annotations.NullMarked;

/** How a gRPC port with TLS decides who may call it. Thread-safe. */
@NullMarked
public interface PortGuard {
    PortTls tls();

    /** The interceptor of one connection's calls. Called, and used, on the connection's loop once its protocol is known. */
    ServerInterceptor guard(Channel channel, EventLoop loop);

    /** For the node port: only nodes may call. */
    static PortGuard ofNodes(NodeSecurity security) {
        PortTls tls = security.nodePort();
        return new PortGuard() {
            @Override
            public PortTls tls() {
                return tls;
            }

            @Override
            public ServerInterceptor guard(Channel channel, EventLoop loop) {
                String refusal = security.nodes().refusal(PortTls.session(channel));
                return new ServerInterceptor() {
                    @Override
                    public <Q, P> ServerCall.Listener<Q> interceptCall(
                            ServerCall<Q, P> call, Metadata headers, ServerCallHandler<Q, P> next) {
                        return refusal == null
                                ? next.startCall(call, headers)
                                : MemoryGate.refuse(call, ErrorCode.UNAUTHENTICATED, refusal);
                    }
                };
            }
        };
    }

    /** For a client port: callers log in. {@code accessChanges} is {@code BrokerApi::onAccessChange}. */
    static PortGuard ofClients(PortTls tls, Logins logins, BiFunction<EventLoop, Runnable, Timer> accessChanges) {
        return new PortGuard() {
            @Override
            public PortTls tls() {
                return tls;
            }

            @Override
            public ServerInterceptor guard(Channel channel, EventLoop loop) {
                Transport transport = PortTls.transport(channel);
                return new ConnectionLogins(logins, transport, tls.refusal(transport), loop, accessChanges);
            }
        };
    }
}
