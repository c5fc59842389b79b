package io.lograft.server.options;

import io.lograft.base.Peer;
import io.lograft.base.text.Values;
import io.lograft.metadata.image.AclTable;
import io.lograft.security.tls.NodeSubject;
import io.lograft.security.tls.TlsMode;
import java.net.URI;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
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
            "A file with the password of the PKCS#12 files, or of an encrypted key.");
    public static final Option<NodeSubject> NODE_SUBJECT = Option.fixed(
            "tls.node.subject",
            OptionTypes.of("text", "attributes of a subject, separated by commas", "", NodeSubject::parse),
            NodeSubject.DEFAULT.toString(),
            "What the subject of a node's certificate contains. The node and Raft ports refuse all other certificates; never issue it to a client.");
    public static final Option<TlsMode> MODE = Option.fixed(
            "tls.mode",
            OptionTypes.choice(TlsMode.class),
            "require",
            "For a rolling change from plaintext. With accept and dial, all ports also take plaintext; with accept, other nodes are still dialled in plaintext.");
    public static final Option<Set<String>> PLAINTEXT_LISTENERS = Option.derived(
            "plaintext.listeners",
            OptionTypes.of(
                    "list",
                    "default, http or names from listeners, separated by commas",
                    "",
                    text -> names(text.toLowerCase(Locale.ROOT), ",").collect(Collectors.toCollection(TreeSet::new))),
            "none",
            "Ports that take plaintext beside TLS with tls.mode=require: default is client.port, and http is http.port. Plaintext callers are anonymous unless they use SCRAM.");
    public static final Option<Boolean> ALLOW_ANONYMOUS = Option.fixed(
            "allow.anonymous",
            OptionTypes.bool(),
            "false",
            "Let TLS clients connect without a login, as User:ANONYMOUS.");
    public static final Option<Boolean> ACL_ENABLE = Option.derived(
            "acl.enable",
            OptionTypes.bool(),
            "true with tls.certificate and tls.mode=require",
            "Deny everything that no ACL allows.");
    public static final Option<Set<String>> SUPER_USERS = Option.derived(
            "super.users",
            OptionTypes.of(
                    "list",
                    "user names separated by commas, or User:NAME separated by semicolons",
                    "",
                    SecurityOptions::principals),
            "none",
            "Users that may do everything, whatever the ACLs say.");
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

    static final OptionSection SECTION = new OptionSection(
            "Security",
            List.of(
                    CERTIFICATE,
                    KEY,
                    CA,
                    PASSWORD_FILE,
                    NODE_SUBJECT,
                    MODE,
                    PLAINTEXT_LISTENERS,
                    ALLOW_ANONYMOUS,
                    ACL_ENABLE,
                    SUPER_USERS,
                    JWKS_URL,
                    JWKS_CA,
                    ISSUER,
                    AUDIENCE,
                    USER_CLAIM));

    private SecurityOptions() {}

    private static Stream<String> names(String text, String separator) {
        return Arrays.stream(Values.clean(text).split(separator, -1))
                .map(Values::strip)
                .filter(name -> !name.isEmpty());
    }

    private static Set<String> principals(String text) {
        return names(text, "[,;]")
                .map(name -> {
                    String user = name.replaceFirst("(?i)^User:", "");
                    if (user.isEmpty() || user.equals(AclTable.WILDCARD) || user.matches("(?i)(CN|OU|O)=.*")) {
                        throw new IllegalArgumentException("names " + Values.shown(name)
                                + "; write single users, and for a certificate only its common name, without CN=");
                    }
                    return user.equalsIgnoreCase(Peer.ANONYMOUS) ? AclTable.ANONYMOUS : AclTable.USER_PREFIX + user;
                })
                .collect(Collectors.toCollection(TreeSet::new));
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
            throw new IllegalArgumentException("is not a URL that keys can be trusted from, or it holds a password");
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
                || options.find(PLAINTEXT_LISTENERS).orElse(Set.of()).contains(listener.toLowerCase(Locale.ROOT));
    }

    static void check(NodeOptions options, List<String> problems) {
        for (Option<?> option : List.of(KEY, CA, PASSWORD_FILE, MODE, JWKS_URL)) {
            require(options, option, CERTIFICATE, problems);
        }
        require(options, CERTIFICATE, CA, problems);
        require(options, JWKS_URL, ISSUER, problems);
        require(options, JWKS_URL, AUDIENCE, problems);
        require(options, ISSUER, JWKS_URL, problems);
        if (!options.find(SUPER_USERS).orElse(Set.of()).isEmpty()) {
            require(options, SUPER_USERS, CERTIFICATE, problems);
        }
        if (enforcesAcls(options) && !requiresTls(options)) {
            problems.add(
                    "acl.enable=true needs tls.certificate and tls.mode=require, or anyone could bypass the ACLs on node.port; set up TLS first (docs/security.md)");
        }
        List<String> known = Stream.concat(
                        Stream.of(CLIENT_PORT, HTTP_PORT),
                        options.namedListeners().stream()
                                .map(listener -> listener.name().toLowerCase(Locale.ROOT)))
                .toList();
        options.find(PLAINTEXT_LISTENERS).orElse(Set.of()).stream()
                .filter(name -> !known.contains(name))
                .forEach(name -> problems.add("plaintext.listeners names " + Values.shown(name) + "; use "
                        + String.join(", ", known) + " (default is the listener on client.port)"));
    }

    private static void require(NodeOptions options, Option<?> given, Option<?> needed, List<String> problems) {
        if (options.source(given).isPresent() && options.source(needed).isEmpty()) {
            problems.add(
                    given.name() + " is set and " + needed.name() + " is not; set both, or neither (docs/security.md)");
        }
    }
}
