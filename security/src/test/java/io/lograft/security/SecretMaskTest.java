package io.lograft.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class SecretMaskTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"private\":true,\"password\": \"hunter2\"}",
                "apiKey=a,password=\"two hunter2\"",
                "token=a,secret=b,password = 'two hunter2'",
                "{\"credentials\":{\"a\":1},\"password\": \"hunter2\"}",
                "token={a},password=\"two hunter2\"",
                "token=a,pwd={two hunter2}",
                "token=a,pwd={two;hunter2}",
                "jdbc:sqlserver://db:1433;password=a@hunter2",
                "jdbc:teradata://db:1025/PASSWORD=a@hunter2",
                "password=\"abc\\\" token=\"hunter2\"",
                "password=\"abc\\\";db.token=\"!hunter2\"",
                "password=\"a\\\"hunter2\"."
            })
    void aValueDoesNotHideTheNameOfTheNextSecret(String text) {
        assertFalse(SecretMask.redactLog(text).contains("hunter2"), SecretMask.redactLog(text));
        assertFalse(SecretMask.maskEmbedded(text).contains("hunter2"), SecretMask.maskEmbedded(text));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "database.password=hunter2",
                "declared=hunter2",
                "aws.secretAccessKey=hunter2",
                "api.key=hunter2",
                "tls.key=hunter2",
                "ssh.private=hunter2",
                "scram=stored_key=hunter2",
                "sasl.jaas.config=Plain required username=\"u\" password=\"hunter2\";",
                "url=jdbc:postgresql://db/shop?user=u&password=hunter2&ssl=true",
                "url=jdbc:sqlserver://db;password={hunter2};a=b",
                "url=jdbc:oracle:thin:u/hunter2@db",
                "uri=mongodb://u:hunter2@db/shop",
                "headers=Authorization: Bearer hunter2"
            })
    void aSecretIsHiddenInTheConfigurationAndInMessages(String setting) {
        String[] parts = setting.split("=", 2);
        SecretMask mask = new SecretMask(Map.of(parts[0], parts[1]), Set.of("declared"));
        assertFalse(mask.config().toString().contains("hunter2"));
        assertEquals("invalid value ********", mask.apply("invalid value hunter2"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ab/cd",
                "/ab+cd=",
                "1/cd",
                "//ab",
                "12/cd",
                "12345/c+d==",
                "12;a/b",
                "12,a/b",
                "12?a/b",
                "a@b/c",
                "a,b/c#d?e"
            })
    void aPasswordInAUrlMayContainASlash(String password) {
        String urls = "url=https://key:%1$s@a:8081/x,http://b,https://key:%1$s@c";
        assertEquals(urls.formatted("********"), SecretMask.maskEmbedded(urls.formatted(password)));
        assertEquals(urls.formatted("(removed)"), SecretMask.redactProperties(urls.formatted(password)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "credentials=\"-----BEGIN PRIVATE KEY-----\na\n-----END PRIVATE KEY----- hunter2\"",
                "secret=amqp://u:a&b@h/?sig=hunter2",
                "https://u:pwd='a@h password='x hunter2'",
                "password={http://u:a}b@h hunter2}"
            })
    void aSecretWithinAnotherDoesNotEndIt(String text) {
        assertFalse(SecretMask.redactLog(text).contains("hunter2"), SecretMask.redactLog(text));
        assertFalse(SecretMask.maskEmbedded(text).contains("hunter2"), SecretMask.maskEmbedded(text));
    }

    @Test
    void otherSettingsStayReadable() {
        Map<String, String> config = Map.of(
                "key.converter",
                "Json",
                "primary.key.mode",
                "record_key",
                "query",
                "SELECT * FROM posts WHERE is_private = false",
                "urls",
                "jdbc:a://${env:HOST}/shop?user=a@b jdbc:a://db:${env:PORT}/shop?user=a@b",
                "hosts",
                "a://one:27017,two:27017/?tls=true&app=a@b jdbc:db2://db:50000/shop:user=a@b; a://h:80/?f[to]=a@b",
                "use.private.ip",
                "true",
                "url",
                "jdbc:postgresql://db:5432/shop?user=a@b");
        assertEquals(config, new SecretMask(config, Set.of()).config());
    }

    @Test
    void aPrivateKeyIsHiddenUnderAnyName() {
        String pem = "-----BEGIN PRIVATE KEY-----\nhunter2\n-----END PRIVATE KEY-----";
        assertEquals(
                Map.of("identity", "-----BEGIN PRIVATE KEY-----********"),
                new SecretMask(Map.of("identity", pem), Set.of()).config());
    }

    @Test
    void anErrorAboutAPasswordStaysReadable() {
        String error = "Invalid value for configuration db.password: must not be empty";
        assertEquals(error, SecretMask.maskEmbedded(error));
    }

    @Test
    void aFileLosesEveryKeyAndValuesOfAnyLength() {
        String file = "a.key.data=" + "x \\\r\n".repeat(50_000) + "x\ndb.pass=x\nrack=a\n" + "login=password=\""
                + "\\\" ".repeat(50_000) + "\" b\n";
        assertEquals(
                "a.key.data= (removed)\ndb.pass= (removed)\nrack=a\nlogin=password=(removed) b\n",
                SecretMask.redactProperties(file));
    }
}
