package io.lograft.server.security;

import com.google.protobuf.Message;
import io.lograft.base.Clock;
import io.lograft.base.ErrorCode;
import io.lograft.base.Peer;
import io.lograft.broker.access.AclAuthorizer;
import io.lograft.broker.access.NamedResource;
import io.lograft.broker.login.Logins;
import io.lograft.broker.request.Audit;
import io.lograft.broker.request.Authorizer;
import io.lograft.broker.request.Caller;
import io.lograft.broker.request.ClientCertificates;
import io.lograft.broker.request.Listener;
import io.lograft.broker.request.Refusal;
import io.lograft.broker.request.Request;
import io.lograft.broker.request.RequestKind;
import io.lograft.broker.request.Resource;
import io.lograft.metadata.image.AclTable;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.proto.v1.AclOperation;
import io.lograft.proto.v1.AclResourceType;
import io.lograft.security.ClientSecurity;
import io.lograft.security.tls.CertificateNames;
import io.lograft.security.tls.Certificates;
import io.lograft.security.tls.KeyMaterial;
import io.lograft.security.tls.NodeSubject;
import io.lograft.security.tls.NodeTls;
import io.lograft.security.tls.Tls;
import io.lograft.security.tls.TlsMode;
import io.lograft.server.options.NodeOptions;
import io.lograft.server.options.PortLogins;
import io.lograft.server.options.SecurityOptions;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The security parts of a node that has {@code tls.certificate}. Thread-safe. */
public final class NodeSecurity {
    private static final int WAITING_MAX = 4_096;

    /** All clients of a node connect at once after its restart. A connection has one step of its handshake waiting at a time. */
    private static final int CLIENT_HANDSHAKES_WAITING_MAX = 16_384;

    private final NodeOptions options;
    private final Clock clock;
    private final NodeCertificates certificates;
    private final NodeTls nodes;
    private final Authorizer authorizer;
    private final AuditWriter auditWriter;
    private final AuditLog audit;
    private final Logins logins;
    private final LongAdder refusedConnections = new LongAdder();

    // Separate, so that neither clients nor a slow identity provider hold up the connections between nodes.
    private final BoundedWorkers nodeHandshakes = new BoundedWorkers("tls-nodes", 2, WAITING_MAX);
    private final BoundedWorkers clientHandshakes;
    private final BoundedWorkers hashing;
    private final BoundedWorkers tokens;

    /** Reads the TLS files; a {@link LograftException} names one that cannot be used. Starts no thread. */
    public NodeSecurity(NodeOptions options, Supplier<ClusterImage> images, Clock clock) {
        this.options = options;
        this.clock = clock;
        this.certificates = new NodeCertificates(options);
        NodeSubject subject = options.get(SecurityOptions.NODE_SUBJECT);
        this.nodes = new NodeTls(certificates.tls().requiring(subject), subject, options.get(SecurityOptions.MODE));
        this.authorizer = authorizer(options, images, certificates.tls());
        this.auditWriter = new AuditWriter(options.nodeId().value(), clock);
        this.audit = new AuditLog(auditWriter, images, clock);
        int threads = Math.max(1, options.dataLoops() / 2);
        this.clientHandshakes = new BoundedWorkers("tls-clients", threads, CLIENT_HANDSHAKES_WAITING_MAX);
        this.hashing = new BoundedWorkers("login", threads, WAITING_MAX / 4);
        this.tokens = new BoundedWorkers("token", threads + 1, WAITING_MAX / 16);
        this.logins = new Logins(
                images,
                options.find(SecurityOptions.ALLOW_ANONYMOUS).orElse(false),
                options.find(SecurityOptions.JWKS_URL)
                        .map(url -> new JwtVerifier(options, url, tokens, clock))
                        .orElse(null),
                options.find(SecurityOptions.KEYTAB)
                        .map(keytab -> new KeytabKerberos(
                                keytab,
                                options.find(SecurityOptions.KERBEROS_PRINCIPAL).orElseThrow(),
                                options.get(SecurityOptions.KERBEROS_RULES)))
                        .orElse(null),
                hashing,
                audit);
    }

    private static Authorizer authorizer(NodeOptions options, Supplier<ClusterImage> images, Tls tls) {
        ClientCertificates clients = new ClientCertificates(
                SecurityOptions.certificateNames(options),
                SecurityOptions.takesClientCertificates(options) ? tls.trustManager() : null,
                options.get(SecurityOptions.NODE_SUBJECT),
                options.find(SecurityOptions.JWKS_URL).isPresent());
        if (SecurityOptions.enforcesAcls(options)) {
            return new AclAuthorizer(
                    images,
                    options.find(SecurityOptions.SUPER_USERS).orElse(Set.of()),
                    options.get(SecurityOptions.ALLOW_WITHOUT_ACLS),
                    clients);
        }
        return new Authorizer() {
            @Override
            public boolean allows(Caller caller, RequestKind kind, Resource resource) {
                return true;
            }

            @Override
            public ClientCertificates certificates() {
                return clients;
            }
        };
    }

    public void start() {
        certificates.start();
    }

    public SecurityStatus measurements() {
        return new SecurityStatus(
                earliest(material -> Certificates.expiry(material.chain().get(0))),
                earliest(KeyMaterial::issuersExpiry),
                certificates.isStale(),
                refusedConnections.sum(),
                audit.events());
    }

    private Instant earliest(Function<KeyMaterial, Instant> expiry) {
        return certificates.all().stream()
                .map(tls -> expiry.apply(tls.material()))
                .min(Comparator.naturalOrder())
                .orElseThrow();
    }

    public NodeTls nodes() {
        return nodes;
    }

    /** How this node dials the others. */
    public ClientSecurity dialling() {
        return nodes.mode() == TlsMode.ACCEPT ? ClientSecurity.PLAINTEXT : new ClientSecurity(nodes.tls(), null);
    }

    public PortTls nodePort() {
        return new PortTls(
                "node port",
                PortTls.Kind.NODES,
                nodes.tls(),
                new PortTls.Callers(
                        nodes.mode() != TlsMode.REQUIRE, false, PortLogins.NODES, CertificateNames.WITHOUT_RULES),
                nodeHandshakes,
                clock,
                refusedConnections);
    }

    public PortTls clientPort(Listener listener) {
        return port(
                listener.equals(Listener.DEFAULT) ? "client port" : "listener " + listener.name(),
                PortTls.Kind.CLIENTS,
                listener.name());
    }

    public PortTls httpPort() {
        return port("HTTP port", PortTls.Kind.HTTP, SecurityOptions.HTTP_PORT);
    }

    private PortTls port(String name, PortTls.Kind kind, String listener) {
        return new PortTls(
                name,
                kind,
                certificates.tls(listener),
                new PortTls.Callers(
                        SecurityOptions.takesPlaintext(options, listener),
                        SecurityOptions.isProxied(options, listener),
                        SecurityOptions.logins(options, listener),
                        SecurityOptions.certificateNames(options)),
                clientHandshakes,
                clock,
                refusedConnections);
    }

    /** For requests to services on behalf of users. */
    public Tls serviceTls() {
        return certificates.tls();
    }

    public Logins logins() {
        return logins;
    }

    public Authorizer authorizer() {
        return authorizer;
    }

    /** The audit log; changes also go to {@code nodeLog}. */
    public Audit audit(Audit nodeLog) {
        return new Audit() {
            @Override
            public void onDenied(Caller caller, RequestKind kind, Resource resource) {
                audit.onDenied(caller, kind, resource);
            }

            @Override
            public void onAnswered(Request request, Message message, Message response, ErrorCode outcome) {
                audit.onAnswered(request, message, response, outcome);
                nodeLog.onAnswered(request, message, response, outcome);
            }
        };
    }

    /** Why a user may not read the HTTP page at this path; null if it may. A denial is audited. */
    public @Nullable Refusal authorizePage(Peer peer, String path) {
        Caller caller = new Caller(peer, new Listener(SecurityOptions.HTTP_PORT), "");
        Resource cluster = new Resource.Cluster();
        if (authorizer.allows(caller, RequestKind.DESCRIBE_CLUSTER, cluster)) {
            return null;
        }
        audit.onDenied(
                peer,
                "GET " + path,
                AclOperation.ACL_OPERATION_DESCRIBE,
                new NamedResource(AclResourceType.ACL_RESOURCE_TYPE_CLUSTER, AclTable.CLUSTER_NAME));
        return authorizer.refusal(caller, RequestKind.DESCRIBE_CLUSTER, cluster);
    }

    public void close() {
        certificates.close();
        List.of(nodeHandshakes, clientHandshakes, hashing, tokens).forEach(BoundedWorkers::shutdown);
        auditWriter.close();
    }

    /** The certificate that a node with these options would use. Fails as the constructor does. */
    public static X509Certificate certificate(NodeOptions options) {
        NodeCertificates loaded = new NodeCertificates(options);
        loaded.close();
        return loaded.tls().material().chain().get(0);
    }
}
