package io.lograft.torture.sim;

import io.lograft.base.ErrorCode;
import io.lograft.base.TopicIdPartition;
import io.lograft.base.sim.SimRng;
import io.lograft.metadata.image.AclTable;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.proto.Rpc;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.v1.Acl;
import io.lograft.proto.v1.AclOperation;
import io.lograft.proto.v1.AclPermission;
import io.lograft.proto.v1.AclResourceType;
import io.lograft.proto.v1.CreateAclsRequest;
import io.lograft.proto.v1.CreateAclsResponse;
import io.lograft.proto.v1.DeleteAclsRequest;
import io.lograft.proto.v1.DeleteAclsResponse;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * A guest writes and reads a topic on streams that stay open, while its rights are granted and revoked in turn. Another user writes to the topic
 * throughout. Some seeds revoke by deleting the guest's ACLs, and the others by adding denials.
 */
@NullMarked
final class AclLoad {
    private static final String TOPIC = "guarded";
    private static final String OWNER = "owner";
    private static final String GUEST = "guest";
    private static final List<AclOperation> RIGHTS =
            List.of(AclOperation.ACL_OPERATION_READ, AclOperation.ACL_OPERATION_WRITE);

    /** How long a node may take from getting a revocation to ending the subscriptions that it concerns. */
    private static final long GRACE_MS = 300;

    private final SimulatedCluster cluster;
    private final Invariants invariants;
    private final Operator operator;
    private final SimRng rng;
    private final boolean byDenial;
    private final TopicIdPartition id;
    private final List<StreamWriter> writers;
    private final StreamReader reader;

    /** The checksums of the batches that the guest has built since the present revocation took effect. */
    private final Set<Integer> deniedBatches = new HashSet<>();

    private AclTable acls = AclTable.EMPTY;
    private long aclsVersion;
    private boolean revoked;

    /** Since when the revocation has been on every running node. */
    private long arrivedMs;

    /** The committed end when the present revocation took effect; -1 while none is in effect. */
    private long deniedFromOffset = -1;

    private boolean stopped;

    AclLoad(SimulatedCluster cluster, Invariants invariants, Operator operator) {
        this.cluster = cluster;
        this.invariants = invariants;
        this.operator = operator;
        this.rng = cluster.scheduler().rng("acls");
        this.byDenial = rng.chance(500);
        this.id = operator.createTopic(TOPIC, Map.of());
        operator.create(
                Operator.acl(OWNER, TOPIC, AclOperation.ACL_OPERATION_WRITE, AclPermission.ACL_PERMISSION_ALLOW));
        guestAcls(AclPermission.ACL_PERMISSION_ALLOW).forEach(operator::create);
        SimulatedClient guest = operator.logIn(GUEST);
        writers = List.of(
                new StreamWriter(cluster, operator.logIn(OWNER), invariants, id, 80, new Owner()),
                new StreamWriter(cluster, guest, invariants, id, 80, new Guest()));
        reader = new StreamReader(cluster, guest, invariants, id, this::onDelivered);
    }

    private static List<Acl> guestAcls(AclPermission permission) {
        return RIGHTS.stream()
                .map(right -> Operator.acl(GUEST, TOPIC, right, permission))
                .toList();
    }

    void start() {
        cluster.scheduler().afterEachEvent(this::followRevocation);
        invariants.checkCommits(batch -> {
            if (deniedBatches.contains(batch.crc())) {
                throw cluster.violated(
                        "DeniedWritesNothing", "the guest sent " + batch + " after its rights were revoked");
            }
        });
        writers.forEach(StreamWriter::start);
        reader.start();
        operator.client().loop().execute(() -> change(false));
    }

    /** With its rights back, the guest must write again, and read everything. */
    void finish() {
        stopped = true;
        cluster.await("Progress", () -> !revoked, () -> "the guest's rights are not granted again");
        writers.forEach(StreamWriter::finish);
        cluster.await("Progress", reader::hasReadAll, () -> "the guest has not read everything");
    }

    private void change(boolean grant) {
        if (stopped && !grant) {
            return;
        }
        Runnable next =
                () -> operator.client().loop().schedule(rng.between(50, grant ? 1_500 : 2_500), () -> change(!grant));
        List<Acl> changed =
                guestAcls(byDenial ? AclPermission.ACL_PERMISSION_DENY : AclPermission.ACL_PERMISSION_ALLOW);
        if (grant == byDenial) {
            operator.calls()
                    .call(
                            Rpc.DELETE_ACLS,
                            DeleteAclsRequest.newBuilder()
                                    .addAllFilters(changed)
                                    .build(),
                            DeleteAclsResponse::getError,
                            response -> next.run());
        } else {
            operator.calls()
                    .call(
                            Rpc.CREATE_ACLS,
                            CreateAclsRequest.newBuilder().addAllAcls(changed).build(),
                            CreateAclsResponse::getError,
                            response -> next.run());
        }
    }

    /** Follows the committed metadata instead of the operator's calls, because an abandoned attempt may take effect late. */
    private void followRevocation() {
        ClusterImage newest = cluster.newestImage();
        long nowMs = cluster.scheduler().nowMs();
        boolean changed = !newest.security().acls().isSameVersion(acls);
        if (changed) {
            acls = newest.security().acls();
            aclsVersion = newest.version();
            revoked = RIGHTS.stream()
                    .noneMatch(right -> AclTable.allows(acls.decide(
                            AclTable.USER_PREFIX + GUEST,
                            GUEST,
                            AclResourceType.ACL_RESOURCE_TYPE_TOPIC,
                            TOPIC,
                            right)));
        }
        if (changed || !revoked || cluster.nodes().stream().anyMatch(this::mayBeUnaware)) {
            arrivedMs = nowMs;
            deniedFromOffset = -1;
            deniedBatches.clear();
        } else if (deniedFromOffset < 0 && nowMs > arrivedMs + GRACE_MS) {
            deniedFromOffset = invariants.end(id);
        }
    }

    /** A node without any metadata must refuse the guest too. */
    private boolean mayBeUnaware(SimulatedNode node) {
        long version = node.image().version();
        return node.node().isPaused() || (version > 0 && version < aclsVersion);
    }

    private void onDelivered(RecordBatch batch) {
        if (deniedFromOffset >= 0 && batch.baseOffset() >= deniedFromOffset) {
            throw cluster.violated(
                    "DeniedReadsNothing",
                    "the guest got " + batch + ", and its rights were revoked at offset " + deniedFromOffset);
        }
    }

    private final class Owner implements StreamWriter.Source {
        @Override
        public List<byte[]> nextValues() {
            return List.of(new byte[1]);
        }

        @Override
        public void onResult(RecordBatch batch, ErrorCode code, String message) {
            if (code != ErrorCode.NONE && !code.retriable()) {
                throw cluster.violated("AllowedIsNotRefused", "the owner was refused with " + code + ": " + message);
            }
        }
    }

    private final class Guest implements StreamWriter.Source {
        @Override
        public List<byte[]> nextValues() {
            return List.of(new byte[1]);
        }

        @Override
        public void onBuilt(RecordBatch batch) {
            if (deniedFromOffset >= 0) {
                deniedBatches.add(batch.crc());
            }
        }

        @Override
        public void onResult(RecordBatch batch, ErrorCode code, String message) {
            if (code != ErrorCode.NONE && !code.retriable() && code != ErrorCode.NOT_ALLOWED) {
                throw cluster.violated("NoFatalError", "the guest was refused with " + code + ": " + message);
            }
        }
    }
}
