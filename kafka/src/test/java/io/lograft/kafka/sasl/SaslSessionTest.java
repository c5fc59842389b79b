package io.lograft.kafka.sasl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.ErrorCode;
import io.lograft.broker.login.Login;
import io.lograft.broker.login.Logins;
import io.lograft.broker.login.Transport;
import io.lograft.broker.login.Verifiers;
import io.lograft.kafka.ScriptedBroker;
import io.lograft.kafka.ScriptedClient;
import io.lograft.proto.metadata.v1.MetadataRecord;
import io.lograft.proto.v1.AlterUserRequest;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class SaslSessionTest {
    private static final Transport TLS = new Transport("/10.0.0.1:1", true, null);
    private static final long TOKEN_MS = 30_000;

    private final ScriptedBroker broker = new ScriptedBroker();
    private final Logins logins = new Logins(
            broker::image,
            false,
            token -> CompletableFuture.completedFuture(
                    new Login(token, broker.loop.clock().wallMs() + TOKEN_MS, null)),
            Runnable::run,
            (peer, mechanism, failure) -> {});
    private final ScriptedClient client = broker.connect(TLS, logins);

    @BeforeEach
    void addAlice() {
        setPassword("secret");
    }

    private void setPassword(String password) {
        MetadataRecord.Builder record = MetadataRecord.newBuilder();
        record.getSecurityBuilder()
                .addUsersBuilder()
                .setName("alice")
                .addAllVerifiers(Verifiers.of(
                        AlterUserRequest.newBuilder().setPassword(password).build()));
        broker.publish(record);
    }

    private static SaslHandshakeResponseData handshake(ScriptedClient on, String mechanism, int version) {
        return on.call(
                new SaslHandshakeRequestData().setMechanism(mechanism), version, new SaslHandshakeResponseData());
    }

    private SaslAuthenticateResponseData logIn(String mechanism, String message) {
        assertEquals(0, handshake(client, mechanism, 1).errorCode());
        client.request(new SaslAuthenticateRequestData().setAuthBytes(message.getBytes(UTF_8)), 2);
        broker.scheduler.runUntil(client::hasResponse, 1_000);
        broker.scheduler.runFor(10);
        return client.response(new SaslAuthenticateResponseData());
    }

    private SaslAuthenticateResponseData logInWithToken(String user) {
        return logIn("OAUTHBEARER", "n,,\u0001auth=Bearer " + user + "\u0001\u0001");
    }

    private boolean isServed() {
        client.request(new MetadataRequestData().setTopics(List.of()), 12);
        broker.scheduler.runFor(1_000);
        return client.hasResponse();
    }

    @Test
    void beforeTheLoginOnlyApiVersionsIsServed() {
        assertEquals(
                0,
                client.call(new ApiVersionsRequestData(), 2, new ApiVersionsResponseData())
                        .errorCode());

        assertFalse(isServed());
        assertEquals(ErrorCode.UNAUTHENTICATED, client.closed().code());
    }

    @Test
    void aConnectionThatNeverLogsInIsClosed() {
        broker.scheduler.runFor(59_000);
        assertNull(client.closed());
        broker.scheduler.runFor(2_000);
        assertNotNull(client.closed());
    }

    @Test
    void aLoginLastsUntilItsPasswordChanges() {
        assertEquals(0, logIn("PLAIN", "\0alice\0secret").errorCode());
        broker.scheduler.runFor(120_000);
        assertTrue(isServed());

        setPassword("changed");
        broker.scheduler.runFor(5_000);

        assertNotNull(client.closed());
    }

    static Stream<String> badPlainMessages() {
        return Stream.of(
                "\0alice\0wrong", "\0nobody\0secret", "admin\0alice\0secret", "alice", "\0alice\0" + "x".repeat(5_000));
    }

    @ParameterizedTest
    @MethodSource("badPlainMessages")
    void aFailedLoginIsAnsweredAndThenDisconnected(String message) {
        assertEquals(
                Errors.SASL_AUTHENTICATION_FAILED.code(),
                logIn("PLAIN", message).errorCode());
        assertNotNull(client.closed());
    }

    @Test
    void plainIsNotOfferedWithoutEncryption() {
        ScriptedClient plaintext = broker.connect(Transport.plaintext("/10.0.0.1:1"), logins);

        SaslHandshakeResponseData response = handshake(plaintext, "PLAIN", 1);

        assertEquals(Errors.UNSUPPORTED_SASL_MECHANISM.code(), response.errorCode());
        assertEquals(List.of("SCRAM-SHA-256", "SCRAM-SHA-512"), response.mechanisms());
        assertNotNull(plaintext.closed());
    }

    @Test
    void stepsOutOfOrderAreAnIllegalState() {
        short illegal = Errors.ILLEGAL_SASL_STATE.code();
        assertEquals(illegal, handshake(broker.connect(), "PLAIN", 1).errorCode(), "on a node without security");
        assertEquals(
                illegal,
                client.call(new SaslAuthenticateRequestData(), 2, new SaslAuthenticateResponseData())
                        .errorCode());
        handshake(client, "PLAIN", 1);
        assertEquals(illegal, handshake(client, "PLAIN", 1).errorCode());
    }

    @Test
    void noRequestIsServedInTheMiddleOfASecondLogin() {
        logIn("PLAIN", "\0alice\0secret");
        handshake(client, "PLAIN", 1);

        assertFalse(isServed());
        assertEquals(ErrorCode.UNAUTHENTICATED, client.closed().code());
    }

    @Test
    void aTokenEndsItsConnectionUnlessItIsRenewed() {
        long lifetimeMs = logInWithToken("robot").sessionLifetimeMs();
        assertTrue(lifetimeMs > TOKEN_MS - 100 && lifetimeMs <= TOKEN_MS, "lifetime " + lifetimeMs);
        broker.scheduler.runFor(TOKEN_MS - 5_000);
        assertEquals(0, logInWithToken("robot").errorCode());
        broker.scheduler.runFor(TOKEN_MS - 5_000);
        assertNull(client.closed());

        broker.scheduler.runFor(15_000);

        assertNotNull(client.closed());
    }

    @Test
    void aSecondLoginCannotChangeTheUser() {
        logInWithToken("robot");

        assertEquals(
                Errors.SASL_AUTHENTICATION_FAILED.code(),
                logInWithToken("admin").errorCode());
        assertNotNull(client.closed());
    }

    @Test
    void afterAHandshakeOfVersionZeroTheMessagesHaveNoHeader() {
        handshake(client, "PLAIN", 0);
        client.sendFrame(ByteBuffer.wrap("\0alice\0secret".getBytes(UTF_8)));

        assertEquals(0, client.frame().remaining());
        assertTrue(isServed());
    }
}
