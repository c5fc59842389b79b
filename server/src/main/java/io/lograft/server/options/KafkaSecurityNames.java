package io.lograft.server.options;

import static io.lograft.server.options.ListenerSettings.CLIENT_AUTH;
import static io.lograft.server.options.ListenerSettings.KEY_PASSWORD;
import static io.lograft.server.options.ListenerSettings.KEY_STORE;
import static io.lograft.server.options.ListenerSettings.KEY_STORE_PASSWORD;
import static io.lograft.server.options.ListenerSettings.MECHANISMS;

import io.lograft.base.text.Values;
import io.lograft.broker.login.Logins;
import io.lograft.features.api.option.Option;
import io.lograft.features.api.option.OptionTypes;
import io.lograft.security.ClientSecurity;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Translates the security keys of Kafka's {@code server.properties}. Passwords stay here, because options are logged and described. */
@NullMarked
final class KafkaSecurityNames {
    private static final String MAPPING_RULES = "ssl.principal.mapping.rules";
    private static final String JWKS_URL = "sasl.oauthbearer.jwks.endpoint.url";
    private static final String USER_CLAIM = "sasl.oauthbearer.sub.claim.name";
    private static final String TRUST_STORE = "ssl.truststore.location";

    /** A listener, a SASL mechanism if the key is for one, and the setting. */
    private static final Pattern PREFIXED = Pattern.compile(
            "listener\\.name\\.([^.]+)\\.(?:(plain|scram-sha-256|scram-sha-512|oauthbearer|gssapi)\\.)?(.+)");

    /** Each listener can have its own. */
    private static final Set<String> OWN_KEYS = Set.of(KEY_STORE, KEY_STORE_PASSWORD, KEY_PASSWORD);

    /** Options whose values mean the same. */
    private static final Map<String, String> SAME = Map.ofEntries(
            Map.entry(KEY_STORE, "tls.certificate"),
            Map.entry(TRUST_STORE, "tls.ca"),
            Map.entry(JWKS_URL, "oauth.jwks.url"),
            Map.entry("sasl.oauthbearer.expected.issuer", "oauth.issuer"),
            Map.entry("sasl.oauthbearer.expected.audience", "oauth.audience"),
            Map.entry(USER_CLAIM, "oauth.user.claim"));

    /** The options that these passwords replace. */
    private static final Map<String, String> PASSWORDS = Map.ofEntries(
            Map.entry(KEY_STORE_PASSWORD, "tls.password.file"),
            Map.entry(KEY_PASSWORD, "tls.key.password.file"),
            Map.entry("ssl.truststore.password", "tls.ca.password.file"));

    /** Values, in lower case, that a node with TLS satisfies without being told. Nodes always log in with their certificates. */
    private static final Map<String, String> SATISFIED = Map.ofEntries(
            Map.entry("ssl.keystore.type", "jks|pkcs12|pem"),
            Map.entry("ssl.truststore.type", "jks|pkcs12|pem"),
            Map.entry("ssl.protocol", "tls|tlsv1\\.[23]"),
            Map.entry("ssl.enabled.protocols", ".*tlsv1\\.2.*"),
            Map.entry("ssl.secure.random.implementation", ".*"),
            Map.entry("ssl.endpoint.identification.algorithm", "https"),
            Map.entry("principal.builder.class", "org\\.apache\\.kafka\\..*\\.defaultkafkaprincipalbuilder"),
            Map.entry(
                    "sasl.server.callback.handler.class",
                    "org\\.apache\\.kafka\\..*\\.(oauthbearervalidator|scramserver)callbackhandler"),
            Map.entry("sasl.login.callback.handler.class", ".*"),
            Map.entry("sasl.kerberos.service.name", ".*"),
            Map.entry("sasl.oauthbearer.token.endpoint.url", ".*"),
            Map.entry("sasl.mechanism.inter.broker.protocol", ".*"),
            Map.entry("sasl.mechanism.controller.protocol", ".*"),
            Map.entry("security.inter.broker.protocol", ".*"));

    /** What to do instead, by the start of a refused setting. */
    private static final Map<String, String> REPLACEMENTS = Map.of(
            "ssl.cipher.suites",
                    "nodes use the JDK's forward-secret AEAD suites; remove it, and restrict them with jdk.tls.disabledAlgorithms",
            "ssl.enabled.protocols",
                    "nodes take TLS 1.2 and 1.3; remove it, and restrict them with jdk.tls.disabledAlgorithms",
            "ssl.keystore.",
                    "put the key and its certificates into a JKS, PKCS#12 or PEM file, and name it in ssl.keystore.location",
            "ssl.truststore.",
                    "put the certificates into a JKS, PKCS#12 or PEM file, and name it in ssl.truststore.location",
            "principal.builder.class", "use ssl.principal.mapping.rules or oauth.user.claim",
            "sasl.server.callback.handler.class",
                    "create users with `lograft user create`, or check tokens with oauth.jwks.url",
            "connections.max.reauth.ms", "remove it: a connection ends when its token expires or its password changes");

    /** What became of a key. */
    enum Result {
        TRANSLATED,
        WITHOUT_EFFECT,
        UNKNOWN
    }

    private final Map<String, OptionSource> written;
    private final List<ListenerSettings> listeners;
    private final Predicate<String> isController;
    private final Map<String, String> passwords = new HashMap<>();

    /** {@code listeners} are those for clients, the default one first. */
    KafkaSecurityNames(
            Map<String, OptionSource> written, List<ListenerSettings> listeners, Predicate<String> isController) {
        this.written = written;
        this.listeners = listeners;
        this.isController = isController;
    }

    /** Undoes the escapes that a Java properties file needs. Other backslashes stay. */
    static String unescaped(String text) {
        return text.replaceAll("\\\\([\\\\=:])", "$1");
    }

    /** The key without its prefix for a listener and a mechanism, if it has one. */
    static String withoutListener(String key) {
        Matcher prefixed = PREFIXED.matcher(key);
        return prefixed.matches() ? String.valueOf(prefixed.group(3)) : key;
    }

    boolean hasTls() {
        return written.containsKey("tls.certificate") || nodeOrigin(KEY_STORE).isPresent();
    }

    /** The logins of a port, named as for {@link SecurityOptions#logins}. */
    PortLogins logins(String port) {
        if (port.equals(SecurityOptions.HTTP_PORT)) {
            return PortLogins.ofHttp(
                    listeners.stream().map(ListenerSettings::logins).toList());
        }
        return listeners.stream()
                .filter(listener -> listener.port().equals(port))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no port " + port))
                .logins();
    }

    /** The listeners whose key store is not the node's, by port. */
    Map<String, ListenerKeyStore> keyStores() {
        Map<String, ListenerKeyStore> stores = new HashMap<>();
        String ofNode = nodeOrigin(KEY_STORE).map(this::text).orElse("");
        for (ListenerSettings listener : listeners) {
            String file = listener.text(KEY_STORE);
            if (!file.isEmpty() && !file.equals(ofNode)) {
                String password =
                        listener.origin(KEY_STORE_PASSWORD).map(this::password).orElse("");
                stores.put(
                        listener.port(),
                        new ListenerKeyStore(
                                OptionTypes.file().parse(unescaped(file)),
                                password,
                                listener.origin(KEY_PASSWORD)
                                        .map(this::password)
                                        .orElse(password)));
            }
        }
        return stores;
    }

    /** The key that gives one of {@link #OWN_KEYS} to the node's certificate. */
    private Optional<String> nodeOrigin(String setting) {
        Optional<String> general = Optional.of(setting).filter(key -> !text(key).isEmpty());
        return written.containsKey("tls.certificate")
                ? general
                : nodeListener().map(listener -> listener.origin(setting)).orElse(general);
    }

    /** The inter-broker listener if it has a key store, or else the first that has one. */
    private Optional<ListenerSettings> nodeListener() {
        String named = text("inter.broker.listener.name");
        String interBroker = Values.keyword(named.isEmpty() ? text("security.inter.broker.protocol") : named);
        return Stream.concat(
                        listeners.stream().filter(listener -> listener.name().equals(interBroker)), listeners.stream())
                .filter(listener -> listener.origin(KEY_STORE).isPresent())
                .findFirst();
    }

    private String text(String key) {
        OptionSource source = written.get(key);
        return source == null ? "" : source.text();
    }

    /** {@code set} takes an option's name and value. An {@link IllegalArgumentException} if the key cannot be honoured. */
    Result translate(String key, BiConsumer<String, String> set) {
        if (!hasTls() || text(key).isEmpty()) {
            return Result.UNKNOWN;
        }
        Matcher prefixed = PREFIXED.matcher(key);
        if (!prefixed.matches()) {
            return translate(key, key, set);
        }
        String name = String.valueOf(prefixed.group(1));
        String mechanism = prefixed.group(2);
        String setting = String.valueOf(prefixed.group(3));
        if (isController.test(name)) {
            return Result.WITHOUT_EFFECT;
        }
        if (listeners.stream().noneMatch(listener -> listener.name().equals(name))) {
            throw new IllegalArgumentException("there is no listener " + Values.shown(name) + "; use one of "
                    + listeners + ", or add it to listeners");
        }
        if (mechanism == null) {
            return switch (setting) {
                case "num.network.threads" -> Result.WITHOUT_EFFECT;
                case "max.connections", "max.connection.creation.rate" ->
                    throw new IllegalArgumentException(
                            "not supported; use connections.max, which counts all listeners together");
                default -> translate(key, setting, set);
            };
        }
        if (setting.equals("sasl.jaas.config") && mechanism.equals("gssapi")) {
            return keytab(key, set);
        }
        if (setting.equals("sasl.jaas.config")) {
            checkLoginModule(mechanism, text(key));
            return Result.WITHOUT_EFFECT;
        }
        boolean applies = !setting.startsWith("ssl.") && !setting.equals(MECHANISMS);
        return applies && (mechanism.equals("oauthbearer") || !SAME.containsKey(setting))
                ? translate(key, setting, set)
                : Result.UNKNOWN;
    }

    private Result translate(String key, String setting, BiConsumer<String, String> set) {
        String value = text(key);
        if (SAME.containsKey(setting) || PASSWORDS.containsKey(setting)) {
            return carryOver(key, setting, set);
        }
        switch (setting) {
            case CLIENT_AUTH -> checkClientAuth(key);
            case MECHANISMS -> {
                if (!Logins.MECHANISMS.containsAll(ListenerSettings.mechanisms(value))) {
                    throw new IllegalArgumentException(Values.shown(value)
                            + " is not supported; use SCRAM-SHA-256, SCRAM-SHA-512, PLAIN, OAUTHBEARER or GSSAPI");
                }
                if (ListenerSettings.mechanisms(value).contains(Logins.GSSAPI)
                        && written.keySet().stream()
                                .noneMatch(
                                        name -> name.matches("kerberos\\.keytab|.*\\.gssapi\\.sasl\\.jaas\\.config"))) {
                    throw new IllegalArgumentException(
                            "GSSAPI needs a keytab; set kerberos.keytab and kerberos.principal, or use SCRAM-SHA-256");
                }
            }
            case MAPPING_RULES -> {
                return mappingRules(key, set);
            }
            default -> {
                return other(setting, value, set);
            }
        }
        return Result.TRANSLATED;
    }

    private static Result other(String setting, String value, BiConsumer<String, String> set) {
        if (setting.equals("authorizer.class.name")
                && value.matches("org\\.apache\\.kafka\\..*\\.StandardAuthorizer|kafka\\.security\\..*AclAuthorizer")) {
            set.accept("acl.enable", "true");
            return Result.TRANSLATED;
        }
        if (Values.keyword(value).matches(SATISFIED.getOrDefault(setting, ""))) {
            return Result.WITHOUT_EFFECT;
        }
        REPLACEMENTS.forEach((start, replacement) -> {
            if (setting.startsWith(start)) {
                throw new IllegalArgumentException("not supported; " + replacement);
            }
        });
        return Result.UNKNOWN;
    }

    private Result carryOver(String key, String setting, BiConsumer<String, String> set) {
        String passwordFile = PASSWORDS.get(setting);
        if (passwordFile != null && password(key).matches("\\$\\{.+:.+}")) {
            throw new IllegalArgumentException(
                    "config providers are not supported; write the password, or use " + passwordFile);
        }
        if (setting.equals(KEY_STORE)) {
            var unused = OptionTypes.file().parse(unescaped(text(key)));
        }
        if (listeners.stream().noneMatch(listener -> listener.origin(setting).equals(Optional.of(key)))) {
            return Result.WITHOUT_EFFECT;
        }
        if (!OWN_KEYS.contains(setting)) {
            requireOneValue(
                    key,
                    setting,
                    listeners.stream()
                            .filter(listener -> listener.origin(setting).isPresent() || uses(listener, setting)));
        } else if (!nodeOrigin(setting).equals(Optional.of(key))) {
            return Result.TRANSLATED;
        }
        if (passwordFile == null) {
            set.accept(SAME.getOrDefault(setting, setting), unescaped(text(key)));
        } else if (written.containsKey(passwordFile)) {
            throw new IllegalArgumentException(passwordFile + " is set too; keep one");
        } else {
            passwords.put(passwordFile, password(key));
        }
        // As in Kafka, a common name must not get the rights of a password user with that name.
        if (setting.equals(KEY_STORE)
                && text(MAPPING_RULES).isEmpty()
                && withCertificateLogins()
                        .allMatch(listener -> listener.origin(MAPPING_RULES).isEmpty())) {
            set.accept(MAPPING_RULES, "DEFAULT");
        }
        return Result.TRANSLATED;
    }

    /** Whether the setting would matter to the listener on Kafka. The inter-broker listener's trust store verifies other brokers. */
    private boolean uses(ListenerSettings listener, String setting) {
        if (setting.equals(TRUST_STORE)) {
            return listener.logins().clientAuth() != PortLogins.ClientAuth.NONE
                    || (listener.hasTls() && nodeListener().equals(Optional.of(listener)));
        }
        return setting.startsWith("sasl.oauthbearer.")
                && listener.isSasl()
                && listener.logins().mechanisms().contains("OAUTHBEARER");
    }

    /** A listener without Kafka's key has the value of Lograft's option, or else Kafka's default. */
    private String value(ListenerSettings listener, String setting) {
        return Stream.of(listener.text(setting), text(SAME.getOrDefault(setting, setting)))
                .filter(value -> !value.isEmpty())
                .findFirst()
                .map(KafkaSecurityNames::unescaped)
                .orElse(setting.equals(USER_CLAIM) ? "sub" : "");
    }

    private Stream<ListenerSettings> withCertificateLogins() {
        return listeners.stream().filter(listener -> listener.logins().certificateLogsIn());
    }

    /** Takes a listener's rules. ACLs are checked against the rules, so a certificate has one name on all listeners. */
    private Result mappingRules(String key, BiConsumer<String, String> set) {
        if (withCertificateLogins()
                .noneMatch(listener -> listener.prefixed(MAPPING_RULES).equals(key))) {
            return Result.WITHOUT_EFFECT;
        }
        requireOneValue(key, MAPPING_RULES, withCertificateLogins());
        set.accept(MAPPING_RULES, text(key));
        return Result.TRANSLATED;
    }

    private void requireOneValue(String key, String setting, Stream<ListenerSettings> users) {
        users.filter(listener -> !value(listener, setting).equals(unescaped(text(key))))
                .findFirst()
                .ifPresent(other -> {
                    boolean isSet = other.origin(setting).isPresent()
                            || written.containsKey(SAME.getOrDefault(setting, setting));
                    throw new IllegalArgumentException("the listener " + other + " has "
                            + (isSet ? "another value" : "Kafka's default") + ", and a node has one value for all; set "
                            + setting + " once, without listener.name");
                });
    }

    private void checkClientAuth(String key) {
        if (!Values.keyword(text(key)).matches("none|requested|required")) {
            throw new IllegalArgumentException(
                    Values.shown(text(key)) + " is not known; write none, requested or required");
        }
        for (ListenerSettings listener : listeners) {
            if (listener.origin(CLIENT_AUTH).equals(Optional.of(key))
                    && listener.logins().clientAuth() == PortLogins.ClientAuth.REQUIRED
                    && listener.takesPlaintext()) {
                throw new IllegalArgumentException("the listener " + listener
                        + " takes plaintext, which has no certificate; set " + listener.prefixed(CLIENT_AUTH)
                        + "=none, or remove it from plaintext.listeners and tls.proxied.listeners");
            }
        }
    }

    /** A node has one principal for all listeners. */
    private Result keytab(String key, BiConsumer<String, String> set) {
        Map<String, String> module = ClientSecurity.jaasOptions(password(key));
        if (!module.containsKey("keyTab") || !module.containsKey("principal")) {
            throw new IllegalArgumentException("Kerberos needs the options keyTab and principal; add them");
        }
        if (written.keySet().stream()
                .anyMatch(other -> other.endsWith(".gssapi.sasl.jaas.config")
                        && !ClientSecurity.jaasOptions(password(other)).equals(module))) {
            throw new IllegalArgumentException(
                    "another listener has another Kerberos login, and a node has one for all; make them equal");
        }
        set.accept("kerberos.keytab", module.getOrDefault("keyTab", ""));
        set.accept("kerberos.principal", module.getOrDefault("principal", ""));
        return Result.TRANSLATED;
    }

    /** The module's options are the broker's own login, which nodes do not need, unless they define users or turn a check off. */
    private void checkLoginModule(String mechanism, String config) {

        if (mechanism.equals("plain") && config.matches("(?s).*\\buser_\\S+\\s*=.*")) {
            throw new IllegalArgumentException(
                    "users are not read from this file; create them with `lograft user create`, and remove the key. Their clients can keep PLAIN");
        }
        if (mechanism.equals("oauthbearer")
                && !written.containsKey("oauth.jwks.url")
                && listeners.stream()
                        .allMatch(listener -> listener.origin(JWKS_URL).isEmpty())) {
            throw new IllegalArgumentException(
                    "only signed tokens are supported; set " + JWKS_URL + " or oauth.jwks.url");
        }
    }

    Stream<String> remarks() {
        List<ListenerSettings> open = listeners.stream()
                .filter(listener -> listener.logins().anonymous())
                .toList();
        boolean unexpectedAcls = !written.containsKey("tls.certificate")
                && hasTls()
                && Stream.of("authorizer.class.name", "acl.enable", "tls.mode")
                        .allMatch(key -> text(key).isEmpty());
        return Stream.of(
                        clientAuthRemarks(),
                        open.stream()
                                .map(
                                        listener -> "As in Kafka, the SSL listener " + listener
                                                + " admits clients without a login, as User:ANONYMOUS; allow.anonymous=false refuses them."),
                        Stream.of(
                                        "ACLs are enforced, although no authorizer.class.name is set; acl.enable=false allows everything, as Kafka then does.")
                                .filter(remark -> unexpectedAcls))
                .flatMap(Function.identity());
    }

    /** Warns, as Kafka does, where {@code ssl.client.auth} does less than it seems to. */
    private Stream<String> clientAuthRemarks() {
        return listeners.stream()
                .filter(listener -> listener.isSasl()
                        && listener.origin(CLIENT_AUTH).equals(Optional.of(CLIENT_AUTH))
                        && Values.keyword(text(CLIENT_AUTH)).startsWith("req"))
                .map(listener -> "As in Kafka, " + CLIENT_AUTH + " does not apply to the SASL listener " + listener
                        + "; " + listener.prefixed(CLIENT_AUTH) + " does.");
    }

    /** In the file, a password has the escapes of Java properties. */
    private String password(String key) {
        OptionSource source = written.get(key);
        if (source == null || source.place() != OptionSource.Place.FILE) {
            return text(key);
        }
        Properties parsed = new Properties();
        try {
            parsed.load(new StringReader("password=" + source.text()));
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return parsed.getProperty("password", "");
    }

    Optional<String> password(Option<Path> passwordFile) {
        return Optional.ofNullable(passwords.get(passwordFile.name()));
    }
}
