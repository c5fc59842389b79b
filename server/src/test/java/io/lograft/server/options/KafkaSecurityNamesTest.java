package io.lograft.server.options;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.broker.login.Logins;
import io.lograft.kafka.security.PrincipalRules;
import io.lograft.server.options.PortLogins.ClientAuth;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class KafkaSecurityNamesTest {
    private static final String LISTENERS = """
            listeners=IN://:9092,OUT://:9096
            listener.security.protocol.map=IN:SSL,OUT:SASL_SSL
            ssl.keystore.location=k.jks
            ssl.truststore.location=t.jks
            """;

    private static final String TWO_WITH_TOKENS = """
            listeners=EXTERNAL://:9092,PARTNER://:9096
            listener.security.protocol.map=EXTERNAL:SASL_SSL,PARTNER:SASL_SSL
            ssl.keystore.location=k.jks
            ssl.truststore.location=t.jks
            sasl.enabled.mechanisms=OAUTHBEARER
            sasl.oauthbearer.jwks.endpoint.url=https://id.example.org/keys
            sasl.oauthbearer.expected.issuer=id
            sasl.oauthbearer.expected.audience=kafka
            sasl.oauthbearer.sub.claim.name=client_id
            """;

    @TempDir
    private Path directory;

    private NodeOptions read(String text) throws IOException, OptionsException {
        return NodeOptions.read(
                Files.writeString(directory.resolve("server.properties"), text), Map.of(), List.of(), directory);
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n", " \n"})
    void aSecureBrokersFileCarriesOver(String lineEnd) throws Exception {
        NodeOptions options = read(Files.readString(Path.of(
                        getClass().getResource("/kafka/secure.properties").toURI()))
                .replace("\n", lineEnd));

        assertEquals(Optional.of(Path.of("/etc/kafka/internal.jks")), options.file(SecurityOptions.CERTIFICATE));
        assertEquals(Optional.of(Path.of("/etc/kafka/trust.jks")), options.file(SecurityOptions.CA));
        assertEquals(Optional.of("in #side"), SecurityOptions.inlinePassword(options, SecurityOptions.PASSWORD_FILE));
        assertEquals(
                Optional.of("\"tr!st\\\""), SecurityOptions.inlinePassword(options, SecurityOptions.CA_PASSWORD_FILE));
        assertEquals(
                Map.of("EXTERNAL", new ListenerKeyStore(Path.of("/etc/kafka/public.p12"), "outside", "outside")),
                SecurityOptions.keyStores(options));
        assertEquals(
                PortLogins.ofListener(ClientAuth.REQUIRED, true, Logins.MECHANISMS),
                SecurityOptions.logins(options, "default"));
        assertEquals(
                PortLogins.ofListener(ClientAuth.NONE, false, Set.of("SCRAM-SHA-512", "OAUTHBEARER")),
                SecurityOptions.logins(options, "EXTERNAL"));
        assertEquals(Optional.of("https://id.example.org"), options.find(SecurityOptions.ISSUER));
        assertEquals(Optional.of(Set.of("User:admin", "User:ops")), options.find(SecurityOptions.SUPER_USERS));
        assertEquals(
                Optional.of("billing"),
                options.find(SecurityOptions.MAPPING_RULES).orElseThrow().apply("CN=Billing,OU=services"));
        String notice = options.notice().orElseThrow();
        assertTrue(notice.contains("ssl.client.auth does not apply to the SASL listener EXTERNAL"), notice);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ssl.principal.mapping.rules=RULE:^CN=a$/x/,\\\n  RULE:^CN=(\\\\w+)$/$1/U,\\\n  DEFAULT",
                "ssl.principal.mapping.rules=\\\nRULE:^CN=a$/x/, \\\nRULE:^CN=(\\\n  .*)$/$1/U",
                "listener.name.in.ssl.principal.mapping.rules=RULE:^CN=a$/x/,\\\nRULE:^CN=(.*)$/$1/U"
            })
    void rulesMayTakeSeveralLines(String rules) throws Exception {
        NodeOptions options = read(rules + "\nssl.client.auth=required\n" + LISTENERS);

        PrincipalRules parsed = options.find(SecurityOptions.MAPPING_RULES).orElseThrow();
        assertEquals(
                List.of(Optional.of("x"), Optional.of("BOB")), List.of(parsed.apply("CN=a"), parsed.apply("CN=bob")));
        assertEquals(
                ClientAuth.REQUIRED, SecurityOptions.logins(options, "default").clientAuth());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ssl.principal.mapping.rules=\nRULE:^CN=a$/x/",
                "ssl.principal.mapping.rules=RULE:^CN=a$/x/,\nDEFAULT",
                "ssl.principal.mapping.rules: RULE:^CN=a$/x/\n  RULE:^CN=(.*)$/$1/U",
                "listener.name.in.ssl.principal.mapping.rules=RULE:^CN=a$/x/,\nRULE:^CN=(.*)$/$1/U"
            })
    void aRuleThatKafkaWouldNotReadIsRefused(String rules) {
        String message = refusal(rules + "\nssl.client.auth=required\n" + LISTENERS);

        assertTrue(message.contains("line 2: ") && message.contains("backslash"), message);
    }

    private String refusal(String text) {
        return assertThrows(OptionsException.class, () -> read(text)).getMessage();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "sasl.oauthbearer.sub.claim.name",
                "sasl.oauthbearer.expected.issuer",
                "sasl.oauthbearer.expected.audience",
                "sasl.oauthbearer.jwks.endpoint.url",
                "ssl.truststore.location"
            })
    void oneListenersValueDoesNotReplaceAnothersDefault(String setting) {
        String message = refusal(TWO_WITH_TOKENS.replace(setting, "listener.name.partner." + setting));

        assertTrue(message.contains("EXTERNAL has Kafka's default") && message.contains(setting + " once"), message);
    }

    @Test
    void aTrustStoreDoesNotSpreadToAnotherListenerThatTakesCertificates() throws Exception {
        String own = LISTENERS.replace("ssl.truststore", "listener.name.in.ssl.truststore");

        assertEquals(Optional.of(Path.of("t.jks").toAbsolutePath()), read(own).file(SecurityOptions.CA));
        String message = refusal(own + "listener.name.out.ssl.client.auth=requested");
        assertTrue(message.contains("OUT has Kafka's default"), message);
    }

    @ParameterizedTest
    @CsvSource({
        "sub, ''",
        "client_id, listener.name.external.sasl.enabled.mechanisms=PLAIN",
        "client_id, oauth.user.claim=client_id"
    })
    void oneListenersValueAppliesIfItChangesNoOther(String claim, String other) throws Exception {
        NodeOptions options = read(TWO_WITH_TOKENS.replace(
                        "sasl.oauthbearer.sub.claim.name=client_id",
                        "listener.name.partner.sasl.oauthbearer.sub.claim.name=" + claim)
                + other);

        assertEquals(claim, options.get(SecurityOptions.USER_CLAIM));
    }

    @ParameterizedTest
    @ValueSource(strings = {"DEFAULT", "HTTP"})
    void aListenerThatIsNamedLikeAPortKeepsItsSettingsToItself(String name) throws Exception {
        String prefix = "listener.name." + name.toLowerCase(Locale.ROOT);
        NodeOptions options = read(LISTENERS.replace("OUT", name) + prefix + ".ssl.client.auth=required\n" + prefix
                + ".ssl.keystore.location=own.jks");

        assertEquals(
                List.of(ClientAuth.REQUIRED, ClientAuth.NONE, ClientAuth.REQUESTED),
                Stream.of(options.namedListeners().get(0).name(), "default", "http")
                        .map(port -> SecurityOptions.logins(options, port).clientAuth())
                        .toList());
        assertEquals(Set.of(name), SecurityOptions.keyStores(options).keySet());
    }

    @Test
    void theInterBrokerProtocolSelectsTheNodesCertificate() throws Exception {
        NodeOptions options = read("""
                listeners=SASL_SSL://:9092,SSL://:9096
                security.inter.broker.protocol=SSL
                ssl.truststore.location=t.jks
                listener.name.sasl_ssl.ssl.keystore.location=public.jks
                listener.name.sasl_ssl.ssl.keystore.password=outside
                listener.name.ssl.ssl.keystore.location=internal.jks
                listener.name.ssl.ssl.keystore.password=inside
                """);

        assertEquals(Optional.of(Path.of("internal.jks").toAbsolutePath()), options.file(SecurityOptions.CERTIFICATE));
        assertEquals(Optional.of("inside"), SecurityOptions.inlinePassword(options, SecurityOptions.PASSWORD_FILE));
        assertEquals(
                Map.of("default", new ListenerKeyStore(Path.of("public.jks").toAbsolutePath(), "outside", "outside")),
                SecurityOptions.keyStores(options));
        assertEquals(9092, options.get(NetworkOptions.CLIENT_PORT));
    }

    @Test
    void aPathOrCommentThatEndsWithABackslashEndsThere() throws Exception {
        assertEquals(
                7,
                read("data.dir=d\\\n# ssl.key.password=a,\\\nnode.id=7")
                        .nodeId()
                        .value());
    }

    @Test
    void theHttpPortTakesNoLoginThatEveryListenerRefuses() throws Exception {
        String required = LISTENERS + "ssl.client.auth=required\nlistener.name.out.sasl.enabled.mechanisms=PLAIN\n";

        assertEquals(
                new PortLogins(ClientAuth.REQUESTED, true, Logins.MECHANISMS, Set.of("PLAIN"), false),
                SecurityOptions.logins(read(required), "http"));
        assertEquals(
                new PortLogins(ClientAuth.REQUESTED, true, Logins.MECHANISMS, Set.of(), false),
                SecurityOptions.logins(read(required + "listener.name.out.ssl.client.auth=required"), "http"));
    }

    @ParameterizedTest
    @CsvSource({
        "'', true",
        "ssl.client.auth=requested, true",
        "ssl.client.auth=required, false",
        "allow.anonymous=false, false",
        "'tls.proxied.listeners=default\nallow.plaintext=true', false"
    })
    void onlyAnSslListenerThatNeedsNoCertificateAdmitsAnonymousClients(String line, boolean admitted) throws Exception {
        NodeOptions options = read(LISTENERS + line);

        assertEquals(
                List.of(admitted, false, false),
                Stream.of("default", "OUT", "http")
                        .map(port -> SecurityOptions.logins(options, port).anonymous())
                        .toList());
        assertEquals(admitted, options.notice().orElseThrow().contains("listener IN admits clients without a login"));
    }

    @ParameterizedTest
    @CsvSource({"'', true", "'A:SSL, ssl:ssl', true", "'SSL:SSL,SSL:SASL_SSL', false", "SSL=SASL_SSL, false"})
    void aListenerNamedSslIsOpenOnlyIfKafkaWouldReadItSo(String map, boolean admitted) throws Exception {
        NodeOptions options = read("listeners=SSL://:9092\nssl.keystore.location=k.jks\nssl.truststore.location=t.jks\n"
                + (map.isEmpty() ? "" : "listener.security.protocol.map=" + map));

        assertEquals(admitted, SecurityOptions.logins(options, "default").anonymous());
    }

    @Test
    void lograftsOwnOptionsAdmitNoAnonymousClientOnAnSslListener() throws Exception {
        NodeOptions options = read("tls.certificate=n.pem\ntls.ca=ca.pem\nlisteners=SSL://:9092\nssl.client.auth=none");

        assertFalse(SecurityOptions.logins(options, "default").anonymous());
    }

    @Test
    void aFileWithoutAnAuthorizerIsToldThatAclsApply() throws Exception {
        assertTrue(read(LISTENERS).notice().orElseThrow().contains("acl.enable=false"));
        assertFalse(read(LISTENERS + "acl.enable=true").notice().orElseThrow().contains("acl.enable=false"));
    }

    @Test
    void lograftsOwnOptionsTakeEveryLoginOnASaslListener() throws Exception {
        NodeOptions options = read("tls.certificate=n.pem\ntls.ca=ca.pem\nlisteners=SASL_SSL://:9092");

        for (String port : List.of("default", "http")) {
            assertEquals(
                    new PortLogins(ClientAuth.REQUESTED, true, Logins.MECHANISMS, Logins.MECHANISMS, false),
                    SecurityOptions.logins(options, port));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    listener.name.uot.ssl.client.auth=required                   | use one of [IN, OUT]
    listener.name.out.ssl.client.auth=true                       | write none, requested or required
    listener.name.out.ssl.truststore.location=other.jks          | set ssl.truststore.location once
    listener.name.out.sasl.enabled.mechanisms=PLAIN,GSSAPI       | use SCRAM-SHA-256
    listener.name.out.plain.sasl.jaas.config=M user_a="secret";  | lograft user create
    listener.name.out.oauthbearer.sasl.jaas.config=M required;   | only signed tokens
    listener.name.out.gssapi.sasl.jaas.config=M secret;          | Kerberos
    listener.name.out.plain.sasl.server.callback.handler.class=a | lograft user create
    listener.name.out.max.connections=5                          | use connections.max
    listener.name.out.ssl.keystore.key=secret                    | name it in ssl.keystore.location
    listener.name.out.ssl.enabled.protocols=TLSv1.3              | jdk.tls.disabledAlgorithms
    listener.name.out.ssl.key.password=${file:/secret:key}       | config providers
    listener.name.out.super.users=User:a                         | not supported
    ssl.client.auth=required&plaintext.listeners=default         | takes plaintext
    """)
    void whatCannotCarryOverIsRefusedWithItsReplacement(String lines, String expected) {
        String message = assertThrows(OptionsException.class, () -> read(LISTENERS + lines.replace('&', '\n')))
                .getMessage();

        assertTrue(message.contains(expected), message);
        assertFalse(message.contains("secret"), message);
    }

    @Test
    void aCertificateHasOneNameOnAllListeners() {
        String message = assertThrows(
                        OptionsException.class,
                        () -> read(
                                LISTENERS.replace("SASL_SSL", "SSL")
                                        + "ssl.client.auth=required\nlistener.name.out.ssl.principal.mapping.rules=RULE:CN=(.*)/$1/"))
                .getMessage();

        assertTrue(message.contains("set ssl.principal.mapping.rules once"), message);
    }
}
