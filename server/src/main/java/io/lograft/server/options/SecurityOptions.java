package io.lograft.server.options;

import io.lograft.base.Peer;
import io.lograft.base.text.Values;
import io.lograft.features.api.option.Option;
import io.lograft.features.api.option.OptionSection;
import io.lograft.features.api.option.OptionTypes;
import io.lograft.kafka.security.KerberosRules;
import io.lograft.kafka.security.PrincipalRules;
import io.lograft.metadata.image.AclTable;
import io.lograft.security.tls.CertificateNames;
import io.lograft.security.tls.NodeSubject;
import io.lograft.security.tls.TlsMode;
import java.net.URI;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** TLS, logins and ACLs. No option holds a secret, because options are logged and described to clients. */
@NullMarked
public final class SecurityOptions {
    /** The names of two ports in {@link #PLAINTEXT_LISTENERS}. */
    public static final String CLIENT_PORT = "default";

    public static final String HTTP_PORT = "http";

    public static final Option<Path> CERTIFICATE = Option.derived(
            "tls.certificate",
            OptionTypes.file(),
            "none, which means plaintext",
            "This node's certificate chain, in PEM or PKCS#12. Setting it turns on TLS and logins on all ports. The TLS files are reloaded when they change.");
    public static final Option<Path> KEY =
            Option.derived("tls.key", OptionTypes.file(), "tls.certificate", "The certificate's private key.");
    public static final Option<Path> CA = Option.derived(
            "tls.ca",
            OptionTypes.file(),
            "none; required with tls.certificate",
            "The CA certificates that issue the certificates of nodes and clients, in PEM or PKCS#12.");
    public static final Option<Path> PASSWORD_FILE = Option.derived(
            "tls.password.file",
            OptionTypes.file(),
            "an empty password",
            "A file with the password of the key store in tls.certificate, and of the other TLS files unless they have their own.");

    public static final Option<Path> KEY_PASSWORD_FILE = Option.derived(
            "tls.key.password.file",
            OptionTypes.file(),
            "tls.password.file",
            "A file with the password of the private key.");

    public static final Option<Path> CA_PASSWORD_FILE = Option.derived(
            "tls.ca.password.file",
            OptionTypes.file(),
            "tls.password.file",
            "A file with the password of the trust store in tls.ca.");

    public static final Option<PrincipalRules> MAPPING_RULES = Option.derived(
            "ssl.principal.mapping.rules",
            OptionTypes.of(
                    "list",
                    "RULE:pattern/replacement/[L or U] or DEFAULT, separated by commas",
                    "",
                    text -> new PrincipalRules(KafkaSecurityNames.unescaped(text))),
            "DEFAULT with ssl.keystore.location; otherwise none, so a certificate has its common name and its subject",
            "Kafka's rules that give a client certificate its only name. The first that matches the subject applies; without one, the login fails.");
    public static final Option<NodeSubject> NODE_SUBJECT = Option.fixed(
            "tls.node.subject",
            OptionTypes.of("text", "attributes of a subject, separated by commas", "", NodeSubject::parse),
            NodeSubject.DEFAULT.toString(),
            "Text that the subject of a node's certificate must contain. The node and Raft ports refuse"
                    + " all other certificates; never issue it to a client.");
    public static final Option<TlsMode> MODE = Option.fixed(
            "tls.mode",
            OptionTypes.choice(TlsMode.class),
            "require",
            "For a rolling change from plaintext. With accept and dial, all ports also accept plaintext;"
                    + " with accept, other nodes are still dialled in plaintext.");
    public static final Option<Set<String>> PLAINTEXT_LISTENERS = Option.derived(
            "plaintext.listeners",
            OptionTypes.of(
                    "list",
                    "default, http or names from listeners, separated by commas",
                    "",
                    text -> names(text.toLowerCase(Locale.ROOT), ",").collect(Collectors.toCollection(TreeSet::new))),
            "none",
            "Ports that accept plaintext as well as TLS with tls.mode=require: default is client.port,"
                    + " and http is http.port. Plaintext callers are anonymous unless they use SCRAM.");
    public static final Option<Set<String>> PROXIED_LISTENERS = Option.derived(
            "tls.proxied.listeners",
            PLAINTEXT_LISTENERS.type(),
            "none",
            "Ports behind a proxy that terminates TLS. They accept plaintext and treat it as TLS:"
                    + " callers must log in, and may send passwords and tokens.");

    public static final Option<Boolean> ALLOW_ANONYMOUS = Option.derived(
            "allow.anonymous",
            OptionTypes.bool(),
            "false, except on Kafka's SSL listeners that require no certificate",
            "Let TLS clients connect without a login, as User:ANONYMOUS.");
    public static final Option<Boolean> ACL_ENABLE = Option.derived(
            "acl.enable",
            OptionTypes.bool(),
            "true with tls.certificate and tls.mode=require",
            "Deny everything that no ACL allows.");
    public static final Option<Boolean> ALLOW_WITHOUT_ACLS = Option.fixed(
            "allow.everyone.if.no.acl.found",
            OptionTypes.bool(),
            "false",
            "Let every user do everything with a resource to which no ACL applies. This includes the cluster itself.");

    public static final Option<Set<String>> SUPER_USERS = Option.derived(
            "super.users",
            OptionTypes.of(
                    "list",
                    "user names separated by commas, or User:NAME and User:SUBJECT separated by semicolons",
                    "",
                    SecurityOptions::principals),
            "none",
            "Users that may perform any operation, regardless of ACLs.");
    public static final Option<URI> JWKS_URL = Option.derived(
            "oauth.jwks.url",
            OptionTypes.of("url", "https:, file:, or http: on loopback", "", SecurityOptions::url),
            "none, so tokens are refused",
            "The keys that sign OAuth bearer tokens.");
    public static final Option<Path> JWKS_CA = Option.derived(
            "oauth.jwks.ca",
            OptionTypes.file(),
            "the JDK's trust store",
            "The CA certificates of the server in oauth.jwks.url.");
    public static final Option<String> ISSUER = Option.derived(
            "oauth.issuer",
            OptionTypes.text(1_000),
            "none; required with oauth.jwks.url",
            "The iss claim that a token must have.");
    public static final Option<String> AUDIENCE = Option.derived(
            "oauth.audience",
            OptionTypes.text(1_000),
            "none; required with oauth.jwks.url",
            "A value that a token's aud claim must contain.");
    public static final Option<String> USER_CLAIM =
            Option.fixed("oauth.user.claim", OptionTypes.text(255), "sub", "The claim that holds the user's name.");

    public static final Option<Path> KEYTAB = Option.derived(
            "kerberos.keytab",
            OptionTypes.file(),
            "none, so Kerberos is refused",
            "The keytab with which the node accepts Kerberos logins.");

    public static final Option<String> KERBEROS_PRINCIPAL = Option.derived(
            "kerberos.principal",
            OptionTypes.text(1_000),
            "none; required with kerberos.keytab",
            "This node's principal, as SERVICE/HOST@REALM. SERVICE is the clients' sasl.kerberos.service.name.");

    public static final Option<KerberosRules> KERBEROS_RULES = Option.fixed(
            "sasl.kerberos.principal.to.local.rules",
            OptionTypes.of(
                    "list",
                    "RULE:... or DEFAULT, separated by commas",
                    "",
                    text -> new KerberosRules(KafkaSecurityNames.unescaped(text))),
            "DEFAULT",
            "Kafka's rules that give a Kerberos principal its user name. DEFAULT takes the first component of a principal in the node's realm.");

    static final OptionSection SECTION = new OptionSection(
            "Security",
            List.of(
                    CERTIFICATE,
                    KEY,
                    CA,
                    PASSWORD_FILE,
                    KEY_PASSWORD_FILE,
                    CA_PASSWORD_FILE,
                    MAPPING_RULES,
                    NODE_SUBJECT,
                    MODE,
                    PLAINTEXT_LISTENERS,
                    PROXIED_LISTENERS,
                    ALLOW_ANONYMOUS,
                    ACL_ENABLE,
                    ALLOW_WITHOUT_ACLS,
                    SUPER_USERS,
                    JWKS_URL,
                    JWKS_CA,
                    ISSUER,
                    AUDIENCE,
                    USER_CLAIM,
                    KEYTAB,
                    KERBEROS_PRINCIPAL,
                    KERBEROS_RULES));

    private SecurityOptions() {}

    private static Stream<String> names(String text, String separator) {
        return Arrays.stream(Values.clean(text).split(separator, -1))
                .map(Values::strip)
                .filter(name -> !name.isEmpty());
    }

    private static Set<String> principals(String text) {
        return names(text, ";")
                .flatMap(SecurityOptions::splitUnlessSubject)
                .map(name -> {
                    String user = name.replaceFirst("(?i)^User:", "");
                    if (user.isEmpty() || user.equals(AclTable.WILDCARD) || name.matches("(?i)Group:.*")) {
                        throw new IllegalArgumentException("names " + Values.shown(name) + "; write single users");
                    }
                    return user.equalsIgnoreCase(Peer.ANONYMOUS) ? AclTable.ANONYMOUS : AclTable.USER_PREFIX + user;
                })
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Stream<String> splitUnlessSubject(String entry) {
        String unescaped = KafkaSecurityNames.unescaped(entry);
        if (CertificateNames.asSubject(unescaped.replaceFirst("(?i)^User:", "")).isPresent()) {
            return Stream.of(unescaped);
        }
        if (entry.matches("(?i)(.*[,:]\\s*)?(CN|OU|O)=.*")) {
            throw new IllegalArgumentException(
                    "has a malformed subject in " + Values.shown(entry) + "; separate users with semicolons");
        }
        return names(entry, ",");
    }

    private static URI url(String text) {
        URI url = URI.create(Values.clean(text).replace("\\:", ":"));
        String host = String.valueOf(url.getHost());
        boolean trustworthy = "https".equals(url.getScheme())
                ? url.getHost() != null
                : "http".equals(url.getScheme())
                        ? host.matches("localhost|127(\\.\\d+){3}|\\[::1]")
                        : "file".equals(url.getScheme());
        if (!trustworthy || url.getUserInfo() != null) {
            throw new IllegalArgumentException(
                    "is not a URL from which keys can be trusted, or it contains a password");
        }
        return url;
    }

    public static boolean isOn(NodeOptions options) {
        return options.find(CERTIFICATE).isPresent();
    }

    public static boolean requiresTls(NodeOptions options) {
        return isOn(options) && options.get(MODE) == TlsMode.REQUIRE;
    }

    public static boolean enforcesAcls(NodeOptions options) {
        return options.find(ACL_ENABLE).orElse(requiresTls(options));
    }

    /** Whether the listener of this name, {@link #CLIENT_PORT} or {@link #HTTP_PORT} takes plaintext. */
    public static boolean takesPlaintext(NodeOptions options, String listener) {
        return !requiresTls(options)
                || isProxied(options, listener)
                || options.find(PLAINTEXT_LISTENERS).orElse(Set.of()).contains(listener.toLowerCase(Locale.ROOT));
    }

    /** Whether a proxy ends TLS in front of the listener, which is named as for {@link #takesPlaintext}. */
    public static boolean isProxied(NodeOptions options, String listener) {
        return options.find(PROXIED_LISTENERS).orElse(Set.of()).contains(listener.toLowerCase(Locale.ROOT));
    }

    public static CertificateNames certificateNames(NodeOptions options) {
        return new CertificateNames(options.find(MAPPING_RULES).orElse(null));
    }

    /** Whether a certificate can log in on any listener, and therefore on the HTTP port and at services. */
    public static boolean takesClientCertificates(NodeOptions options) {
        return logins(options, HTTP_PORT).certificateLogsIn();
    }

    /**
     * The logins of {@link #CLIENT_PORT}, {@link #HTTP_PORT} or a {@link NamedListener}. Case matters: a listener's name is in upper case,
     * and may be {@code DEFAULT} or {@code HTTP}.
     */
    public static PortLogins logins(NodeOptions options, String listener) {
        return options.kafkaNames().security().logins(listener);
    }

    /** The key stores of the listeners that do not present the node's certificate, named as for {@link #logins}. */
    public static Map<String, ListenerKeyStore> keyStores(NodeOptions options) {
        Map<String, ListenerKeyStore> stores = options.kafkaNames().security().keyStores();
        stores.replaceAll((listener, store) ->
                new ListenerKeyStore(options.inHome(store.file()), store.password(), store.keyPassword()));
        return stores;
    }

    /** The password that Kafka's setting gives in place of one of the password files. */
    public static Optional<String> inlinePassword(NodeOptions options, Option<Path> passwordFile) {
        return options.kafkaNames().security().password(passwordFile);
    }

    static void check(NodeOptions options, List<String> problems) {
        for (Option<?> option : List.of(
                KEY,
                CA,
                PASSWORD_FILE,
                KEY_PASSWORD_FILE,
                CA_PASSWORD_FILE,
                MAPPING_RULES,
                PROXIED_LISTENERS,
                MODE,
                JWKS_URL,
                KEYTAB)) {
            require(options, option, CERTIFICATE, problems);
        }
        require(options, CERTIFICATE, CA, problems);
        require(options, JWKS_URL, ISSUER, problems);
        require(options, JWKS_URL, AUDIENCE, problems);
        require(options, ISSUER, JWKS_URL, problems);
        require(options, KEYTAB, KERBEROS_PRINCIPAL, problems);
        require(options, KERBEROS_PRINCIPAL, KEYTAB, problems);
        if (!options.find(SUPER_USERS).orElse(Set.of()).isEmpty()) {
            require(options, SUPER_USERS, CERTIFICATE, problems);
        }
        options.find(SUPER_USERS).orElse(Set.of()).stream()
                .map(principal -> principal.substring(AclTable.USER_PREFIX.length()))
                .flatMap(user -> certificateNames(options).mismatch(user).stream())
                .forEach(why -> problems.add("super.users: " + why));
        if (enforcesAcls(options) && !requiresTls(options)) {
            problems.add(
                    "acl.enable=true needs tls.certificate and tls.mode=require, or anyone could bypass the ACLs on node.port; set up TLS first (docs/operations/security.md)");
        }
        List<String> known = Stream.concat(
                        Stream.of(CLIENT_PORT, HTTP_PORT),
                        options.namedListeners().stream()
                                .map(listener -> listener.name().toLowerCase(Locale.ROOT)))
                .toList();
        for (Option<Set<String>> option : List.of(PLAINTEXT_LISTENERS, PROXIED_LISTENERS)) {
            options.find(option).orElse(Set.of()).stream()
                    .filter(name -> !known.contains(name))
                    .forEach(name -> problems.add(option.name() + " names " + Values.shown(name) + "; use "
                            + String.join(", ", known) + " (default is the listener on client.port)"));
        }
    }

    private static void require(NodeOptions options, Option<?> given, Option<?> needed, List<String> problems) {
        if (options.source(given).isPresent() && options.source(needed).isEmpty()) {
            problems.add(given.name() + " is set and " + needed.name()
                    + " is not; set both, or neither (docs/operations/security.md)");
        }
    }
}
