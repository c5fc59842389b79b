package io.lograft.server.security;

import static io.lograft.server.security.SecureNodes.CLIENT;
import static io.lograft.server.security.SecureNodes.HOST;
import static io.lograft.server.security.SecureNodes.PATIENCE;
import static io.lograft.server.security.SecureNodes.assertContains;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.TlsChannelCredentials;
import io.grpc.stub.MetadataUtils;
import io.lograft.client.LograftClient;
import io.lograft.client.SecurityAdmin;
import io.lograft.client.grpc.GrpcStatus;
import io.lograft.client.grpc.Peers;
import io.lograft.proto.v1.Acl;
import io.lograft.proto.v1.AclOperation;
import io.lograft.proto.v1.AclPermission;
import io.lograft.proto.v1.AclResourceType;
import io.lograft.proto.v1.CheckAccessRequest;
import io.lograft.proto.v1.SecurityServiceGrpc;
import io.lograft.proto.v1.User;
import io.lograft.security.ClientSecurity;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.AdminClient;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The part of {@link SecureNodesTest} about logins with passwords. */
abstract class PasswordCases {
    private final SecureNodes nodes;

    PasswordCases(SecureNodes nodes) {
        this.nodes = nodes;
    }

    @ParameterizedTest
    @ValueSource(strings = {"SCRAM-SHA-256", "SCRAM-SHA-512", "PLAIN"})
    void kafkasClientLogsInAndSeesOnlyWhatItMay(String mechanism) throws Exception {
        try (AdminClient alice = AdminClient.create(nodes.kafka(mechanism, "alice", "s3cret-ä"));
                AdminClient stranger = AdminClient.create(nodes.kafka(mechanism, "stranger-" + mechanism, "wrong"))) {
            assertEquals(Set.of(), alice.listTopics().names().get());
            Throwable refusal = assertThrows(
                            ExecutionException.class,
                            () -> stranger.listTopics().names().get())
                    .getCause();
            assertContains(
                    "wrong user name or password",
                    assertInstanceOf(SaslAuthenticationException.class, refusal).getMessage());
        }
    }

    @Test
    void anOldSaslClientLogsInWithBareFramesAndIsCutOffWhenItsUserIsDeleted() throws Exception {
        nodes.admin.admin().security().createUser("legacy", "password").join();
        try (Socket socket = ClientSecurity.tls(nodes.caFile)
                .tls()
                .context()
                .getSocketFactory()
                .createSocket(HOST, nodes.port(1, CLIENT))) {
            socket.setSoTimeout(20_000);
            DataInputStream in = new DataInputStream(socket.getInputStream());
            DataOutputStream out = new DataOutputStream(socket.getOutputStream());
            out.write(HexFormat.of().parseHex("00000011" + "0011" + "0000" + "00000001" + "ffff"));
            out.writeUTF("PLAIN");
            assertEquals(0, ByteBuffer.wrap(in.readNBytes(in.readInt())).getShort(Integer.BYTES));
            out.writeInt(16);
            out.writeBytes("\0legacy\0password");
            assertEquals(0, in.readInt());

            nodes.admin.admin().security().deleteUser("legacy").join();

            assertEquals(-1, in.read());
        }
    }

    @Test
    void ofTwoAdministratorsWhoDeleteEachOtherAtOnceOneRemains() {
        SecurityAdmin security = nodes.admin.admin().security();
        for (int round = 0; round < 5; round++) {
            List<String> pair = List.of("first-" + round, "second-" + round);
            try (LograftClient first = administrator(pair.get(0));
                    LograftClient second = administrator(pair.get(1))) {
                CompletableFuture.allOf(
                                first.admin().security().deleteUser(pair.get(1)),
                                second.admin().security().deleteUser(pair.get(0)))
                        .exceptionally(refusal -> null)
                        .join();
            }
            List<String> remaining = security.listUsers().join().stream()
                    .map(User::getName)
                    .filter(pair::contains)
                    .toList();
            assertEquals(1, remaining.size(), "remaining of " + pair);
            security.deleteUser(remaining.get(0)).join();
        }
    }

    private LograftClient administrator(String user) {
        SecurityAdmin security = nodes.admin.admin().security();
        security.createUser(user, "password").join();
        security.createAcls(List.of(Acl.newBuilder()
                        .setPrincipal("User:" + user)
                        .setResourceType(AclResourceType.ACL_RESOURCE_TYPE_CLUSTER)
                        .setOperation(AclOperation.ACL_OPERATION_ALTER)
                        .setPermission(AclPermission.ACL_PERMISSION_ALLOW)
                        .build()))
                .join();
        ClientSecurity login = ClientSecurity.tls(nodes.caFile).withPassword(user, "password");
        await().atMost(PATIENCE).until(() -> nodes.whoAmI(login).equals("User:" + user));
        LograftClient client = nodes.connect(login);
        // The first call logs in, so that the deletions do not wait for that.
        client.admin().security().listUsers().join();
        return client;
    }

    @Test
    void aCallThatSentOnlyItsHeadersEndsWithItsUser() throws Exception {
        nodes.admin.admin().security().createUser("patient", "password").join();
        ClientSecurity security = ClientSecurity.tls(nodes.caFile).withPassword("patient", "password");
        await().atMost(PATIENCE).until(() -> nodes.whoAmI(security).equals("User:patient"));
        ManagedChannel channel = Grpc.newChannelBuilderForAddress(
                        HOST,
                        nodes.port(1, CLIENT),
                        TlsChannelCredentials.newBuilder()
                                .trustManager(nodes.caFile.toFile())
                                .build())
                .build();
        try {
            Metadata headers = new Metadata();
            headers.put(Peers.AUTHORIZATION, security.credentials().authorization());
            CompletableFuture<Status> ended = new CompletableFuture<>();
            channel.newCall(
                            SecurityServiceGrpc.getCheckAccessMethod().toBuilder()
                                    .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
                                    .build(),
                            CallOptions.DEFAULT)
                    .start(
                            new ClientCall.Listener<>() {
                                @Override
                                public void onClose(Status status, Metadata trailers) {
                                    ended.complete(status);
                                }
                            },
                            headers);
            // A later call on the same connection shows that the first has logged in.
            assertTrue(SecurityServiceGrpc.newBlockingStub(channel)
                    .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(GrpcStatus.inBand(headers)))
                    .checkAccess(CheckAccessRequest.getDefaultInstance())
                    .hasError());

            nodes.admin.admin().security().deleteUser("patient").join();

            assertEquals(
                    Status.Code.UNAUTHENTICATED, ended.get(20, TimeUnit.SECONDS).getCode());
        } finally {
            channel.shutdownNow();
        }
    }

    @Test
    void aKafkaClientOverTheLimitOfFailuresIsNotToldThatItsPasswordIsWrong() throws Exception {
        nodes.admin.admin().security().createUser("rotating", "new").join();
        await().atMost(PATIENCE)
                .until(() -> nodes.whoAmI(ClientSecurity.tls(nodes.caFile).withPassword("rotating", "new"))
                        .equals("User:rotating"));
        List<Socket> attempts = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            attempts.add(startPlainLogin());
        }
        for (Socket attempt : attempts) {
            byte[] message = "\0rotating\0old".getBytes(StandardCharsets.US_ASCII);
            DataOutputStream out = new DataOutputStream(attempt.getOutputStream());
            out.writeInt(14 + message.length);
            out.write(HexFormat.of().parseHex("0024" + "0000" + "00000002" + "ffff"));
            out.writeInt(message.length);
            out.write(message);
        }

        List<String> answers = new ArrayList<>();
        for (Socket attempt : attempts) {
            try (attempt) {
                answers.add(new String(attempt.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1));
            }
        }

        assertTrue(answers.contains(""), "a throttled attempt only loses its connection");
        answers.stream().filter(answer -> !answer.isEmpty()).forEach(answer -> assertContains("wrong user", answer));
    }

    private Socket startPlainLogin() throws IOException {
        Socket socket = ClientSecurity.tls(nodes.caFile)
                .tls()
                .context()
                .getSocketFactory()
                .createSocket(HOST, nodes.port(1, CLIENT));
        socket.setSoTimeout(20_000);
        DataOutputStream out = new DataOutputStream(socket.getOutputStream());
        out.write(HexFormat.of().parseHex("00000011" + "0011" + "0001" + "00000001" + "ffff"));
        out.writeUTF("PLAIN");
        DataInputStream in = new DataInputStream(socket.getInputStream());
        assertEquals(0, ByteBuffer.wrap(in.readNBytes(in.readInt())).getShort(Integer.BYTES));
        return socket;
    }
}
