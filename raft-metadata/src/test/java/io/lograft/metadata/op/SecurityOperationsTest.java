package io.lograft.metadata.op;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.lograft.base.Decision;
import io.lograft.base.ErrorCode;
import io.lograft.base.Peer;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.FeatureLevel;
import io.lograft.metadata.image.LevelRecords;
import io.lograft.metadata.image.SnapshotReader;
import io.lograft.metadata.image.SnapshotWriter;
import io.lograft.proto.internal.v1.UserChange;
import io.lograft.proto.metadata.v1.MetadataRecord;
import io.lograft.proto.metadata.v1.ScramVerifier;
import io.lograft.proto.v1.Acl;
import io.lograft.proto.v1.AclOperation;
import io.lograft.proto.v1.AclPatternType;
import io.lograft.proto.v1.AclPermission;
import io.lograft.proto.v1.AclResourceType;
import io.lograft.proto.v1.AlterQuotaRequest;
import io.lograft.proto.v1.AlterUserRequest;
import io.lograft.proto.v1.CreateAclsRequest;
import io.lograft.proto.v1.DeleteAclsRequest;
import io.lograft.proto.v1.QuotaEntity;
import io.lograft.proto.v1.ScramMechanism;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SecurityOperationsTest {
    private ClusterImage image = ClusterImage.EMPTY.apply(
            List.of(MetadataRecord.newBuilder()
                    .setFeatureLevel(LevelRecords.record(FeatureLevel.NEWEST))
                    .build()),
            1,
            1);

    private <Q, R> R run(Operation<Q, R> operation, Q request) {
        Decision<MetadataRecord, R> decision = operation.decide(image, request, 0);
        decision.records()
                .forEach(record -> assertFalse(
                        new FeatureLevel(FeatureLevel.TRANSACTIONS, "").allows(record),
                        "older nodes must never see it"));
        image = image.apply(decision.records(), image.version() + 1, 1);
        return decision.reply();
    }

    private static Acl.Builder read(String topic) {
        return Acl.newBuilder()
                .setPrincipal("User:alice")
                .setResourceType(AclResourceType.ACL_RESOURCE_TYPE_TOPIC)
                .setResourceName(topic)
                .setOperation(AclOperation.ACL_OPERATION_READ);
    }

    private ErrorCode user(AlterUserRequest.Builder request, String salt) {
        UserChange.Builder change =
                UserChange.newBuilder().setRequest(request).setDecoyKey(ByteString.copyFromUtf8("key " + salt));
        if (!salt.isEmpty()) {
            change.addVerifiers(ScramVerifier.newBuilder()
                    .setMechanism(ScramMechanism.SCRAM_MECHANISM_SHA_256)
                    .setSalt(ByteString.copyFromUtf8(salt)));
        }
        return run(AlterUser::decide, change.build()).code();
    }

    private static AlterUserRequest.Builder named(String name) {
        return AlterUserRequest.newBuilder().setName(name);
    }

    @Test
    void aUserIsCreatedOnceAndARepeatedRequestIsNoConflict() {
        assertEquals(ErrorCode.UNKNOWN_USER, user(named("alice").setMustExist(true), "a"));
        assertEquals(ErrorCode.NONE, user(named("alice").setMustBeNew(true), "a"));
        assertEquals(ErrorCode.NONE, user(named("alice").setMustBeNew(true), "a"));
        assertEquals(ErrorCode.USER_EXISTS, user(named("alice").setMustBeNew(true), "b"));
        assertEquals(
                ErrorCode.UNKNOWN_USER, user(named("alice").addRemove(ScramMechanism.SCRAM_MECHANISM_SHA_512), ""));
        assertEquals(ErrorCode.NONE, user(named("alice").addRemove(ScramMechanism.SCRAM_MECHANISM_SHA_256), ""));
        assertEquals(ErrorCode.UNKNOWN_USER, user(named("alice").setDelete(true), ""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "*", "ANONYMOUS", "a:b", " a", "a\n"})
    void aNameThatWouldBeAmbiguousIsRefused(String name) {
        assertEquals(ErrorCode.INVALID_REQUEST, user(named(name), "a"));
    }

    @Test
    void oneInvalidAclRefusesTheWholeRequest() {
        for (Acl.Builder invalid : List.of(
                read(""),
                read("t").setPrincipal("alice"),
                read("t").setHost("db.example.org"),
                read("t").setHost("10.0.0.0/8"),
                read("t").setHost("0.0.0.0"),
                read("orders-*"),
                read("*").setPatternType(AclPatternType.ACL_PATTERN_TYPE_PREFIXED),
                read("t").setOperation(AclOperation.ACL_OPERATION_IDEMPOTENT_WRITE),
                read("g")
                        .setResourceType(AclResourceType.ACL_RESOURCE_TYPE_GROUP)
                        .setOperation(AclOperation.ACL_OPERATION_WRITE)
                        .setPermission(AclPermission.ACL_PERMISSION_DENY),
                read("t").clearOperation(),
                read("t").setPatternType(AclPatternType.ACL_PATTERN_TYPE_MATCH),
                read("t").setResourceType(AclResourceType.ACL_RESOURCE_TYPE_CLUSTER))) {
            assertTrue(
                    run(
                                    CreateAcls::decide,
                                    CreateAclsRequest.newBuilder()
                                            .addAcls(read("ok"))
                                            .addAcls(invalid)
                                            .build())
                            .hasError(),
                    invalid::toString);
        }
        assertEquals(0, image.security().acls().size());
    }

    @Test
    void anAclThatOnlyImpliesDescribeIsAccepted() {
        Acl.Builder write = read("g")
                .setResourceType(AclResourceType.ACL_RESOURCE_TYPE_GROUP)
                .setOperation(AclOperation.ACL_OPERATION_WRITE);

        assertEquals(
                1,
                run(
                                CreateAcls::decide,
                                CreateAclsRequest.newBuilder().addAcls(write).build())
                        .getCreated());
    }

    @Test
    void anIpv6HostMatchesInAnySpelling() {
        run(
                CreateAcls::decide,
                CreateAclsRequest.newBuilder().addAcls(read("t").setHost("::1")).build());
        String host = new Peer("/[0:0:0:0:0:0:0:1]:5000", "alice").host();

        assertNotNull(image.security()
                .acls()
                .decide(
                        "User:alice",
                        host,
                        AclResourceType.ACL_RESOURCE_TYPE_TOPIC,
                        "t",
                        AclOperation.ACL_OPERATION_READ));
        assertEquals(
                1,
                run(
                                DeleteAcls::decide,
                                DeleteAclsRequest.newBuilder()
                                        .addFilters(Acl.newBuilder().setHost("0::1"))
                                        .build())
                        .getDeletedCount());
        assertEquals(0, image.security().acls().size());
    }

    @Test
    void aQuotaNeedsAnEntityAKnownKeyAndAPositiveValue() {
        AlterQuotaRequest valid = AlterQuotaRequest.newBuilder()
                .setEntity(QuotaEntity.newBuilder().setUser(""))
                .putSet("request_rate", 5)
                .build();
        for (AlterQuotaRequest.Builder invalid : List.of(
                valid.toBuilder().clearEntity(),
                valid.toBuilder().putSet("rate", 1),
                valid.toBuilder().putSet("request_rate", 0),
                valid.toBuilder().putSet("request_rate", Double.NaN))) {
            assertEquals(
                    ErrorCode.INVALID_REQUEST,
                    run(AlterQuota::decide, invalid.build()).code(),
                    invalid::toString);
        }
        run(AlterQuota::decide, valid);
        assertEquals(1, image.security().quotas().size());
        run(
                AlterQuota::decide,
                valid.toBuilder().clearSet().addRemove("request_rate").build());
        assertEquals(0, image.security().quotas().size());
    }

    @Test
    void aSnapshotKeepsUsersAclsAndQuotas() throws IOException {
        user(named("alice"), "a");
        user(named("alice"), "b");
        run(
                CreateAcls::decide,
                CreateAclsRequest.newBuilder()
                        .addAllAcls(IntStream.range(0, 10_000)
                                .mapToObj(i -> read("t".repeat(200) + i).build())
                                .toList())
                        .build());
        run(
                AlterQuota::decide,
                AlterQuotaRequest.newBuilder()
                        .setEntity(QuotaEntity.newBuilder().setUser("").setClientId("c"))
                        .putSet("request_rate", 5)
                        .build());
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        SnapshotWriter.write(image, bytes);

        ClusterImage read = SnapshotReader.read(new ByteArrayInputStream(bytes.toByteArray()));

        assertEquals(image, read);
        assertEquals("key a", read.security().decoyKey().toStringUtf8());
        assertEquals("1 users, 10000 ACLs, 1 quotas", read.security().toString());
    }
}
