package io.lograft.broker.admin;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.Peer;
import io.lograft.broker.access.AclAuthorizer;
import io.lograft.broker.request.Authorizer;
import io.lograft.metadata.image.AclTable;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.SecurityImage;
import io.lograft.metadata.op.Administrators;
import io.lograft.proto.internal.v1.ControlRequest;
import io.lograft.proto.metadata.v1.ScramVerifier;
import io.lograft.proto.metadata.v1.SecurityRecord;
import io.lograft.proto.metadata.v1.UserRecord;
import io.lograft.proto.v1.Acl;
import io.lograft.proto.v1.AclOperation;
import io.lograft.proto.v1.AclPatternType;
import io.lograft.proto.v1.AclPermission;
import io.lograft.proto.v1.AclResourceType;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class LastAdministratorTest {
    private static final Peer ROOT = new Peer("10.0.0.1:1", "root");
    private static final Peer ALICE = new Peer("10.0.0.1:1", "alice");

    private final Authorizer authorizer = new AclAuthorizer(
            () -> ClusterImage.EMPTY, Set.of("User:root", "User:gone"), false, Authorizer.ALLOW_ALL.certificates());
    private SecurityImage security = SecurityImage.EMPTY;

    @Test
    void theOnlyAdministratorKeepsItsPasswordUntilThereIsAnother() {
        store(password("root"), password("alice"));
        assertTrue(isRefused(ROOT, deletion("root")));
        assertFalse(isRefused(ROOT, deletion("alice")));
        store(SecurityRecord.newBuilder().addAddedAcls(alter("alice")));
        assertFalse(isRefused(ROOT, deletion("root")));
    }

    @Test
    void aCallerWithACertificateNeedsNoPassword() {
        store(password("root"));
        assertFalse(isRefused(new Peer("10.0.0.1:1", "root", "", "CN=root"), deletion("root")));
    }

    @Test
    void theOnlyAdministratorKeepsItsRight() {
        store(password("alice"), SecurityRecord.newBuilder().addAddedAcls(alter("alice")));
        SecurityRecord.Builder revoke = SecurityRecord.newBuilder().addRemovedAcls(alter("alice"));
        SecurityRecord.Builder deny =
                SecurityRecord.newBuilder().addAddedAcls(alter("*").setPermission(AclPermission.ACL_PERMISSION_DENY));
        assertTrue(isRefused(ALICE, revoke));
        assertTrue(isRefused(ALICE, deny));
        assertFalse(isRefused(ROOT, revoke));
        store(password("root"));
        assertFalse(isRefused(ALICE, deny));
    }

    @Test
    void aCallerThatWasJustDeletedCannotRemoveTheOtherAdministrator() {
        store(password("root"), password("alice"), SecurityRecord.newBuilder().addAddedAcls(alter("alice")));
        LastAdministrator arrived = new LastAdministrator(authorizer, ROOT, security);
        store(deletion("root"));
        assertTrue(arrived.refusal(security.apply(deletion("alice").build())).isPresent());
    }

    @Test
    void onlyTheRemovalOfAnAdministratorDependsOnTheOthers() {
        store(password("root"), password("alice"), password("bob"));
        store(SecurityRecord.newBuilder().addAddedAcls(alter("alice")));
        LastAdministrator last = new LastAdministrator(authorizer, ROOT, security);
        assertTrue(last.removesOne(security, security.apply(deletion("alice").build())));
        assertFalse(last.removesOne(security, security.apply(deletion("bob").build())));
    }

    @Test
    void theControllerRefusesTheSecondOfTwoMutualRemovals() {
        store(password("root"), password("alice"), password("bob"));
        ControlRequest byRoot = ControlRequest.newBuilder()
                .setRemainingAdministrator(Administrators.describe(security, "root"))
                .build();
        store(deletion("bob"));
        assertTrue(Administrators.check(security, byRoot).done());
        store(deletion("root"));
        assertFalse(Administrators.check(security, byRoot).done());
    }

    private boolean isRefused(Peer caller, SecurityRecord.Builder change) {
        return new LastAdministrator(authorizer, caller, security)
                .refusal(security.apply(change.build()))
                .isPresent();
    }

    private void store(SecurityRecord.Builder... records) {
        for (SecurityRecord.Builder record : records) {
            security = security.apply(record.build());
        }
    }

    private static SecurityRecord.Builder password(String user) {
        return SecurityRecord.newBuilder()
                .addUsers(UserRecord.newBuilder().setName(user).addVerifiers(ScramVerifier.getDefaultInstance()));
    }

    private static SecurityRecord.Builder deletion(String user) {
        return SecurityRecord.newBuilder().addUsers(UserRecord.newBuilder().setName(user));
    }

    private static Acl.Builder alter(String user) {
        return Acl.newBuilder()
                .setPrincipal("User:" + user)
                .setHost(AclTable.WILDCARD)
                .setResourceType(AclResourceType.ACL_RESOURCE_TYPE_CLUSTER)
                .setResourceName(AclTable.CLUSTER_NAME)
                .setPatternType(AclPatternType.ACL_PATTERN_TYPE_LITERAL)
                .setOperation(AclOperation.ACL_OPERATION_ALTER)
                .setPermission(AclPermission.ACL_PERMISSION_ALLOW);
    }
}
