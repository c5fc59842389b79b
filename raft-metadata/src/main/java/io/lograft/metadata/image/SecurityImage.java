package io.lograft.metadata.image;

import com.google.protobuf.ByteString;
import io.lograft.proto.metadata.v1.QuotaRecord;
import io.lograft.proto.metadata.v1.SecurityRecord;
import io.lograft.proto.metadata.v1.UserRecord;
import io.lograft.proto.v1.Acl;
import io.lograft.proto.v1.QuotaEntity;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiFunction;
import org.jspecify.annotations.NullMarked;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/** Users, ACLs and quotas. An unchanged one is the same object in the next {@link ClusterImage}. Immutable. */
@NullMarked
public record SecurityImage(
        PSortedMap<String, UserRecord> users,
        AclTable acls,
        PSortedMap<QuotaEntity, QuotaRecord> quotas,
        ByteString decoyKey) {
    public static final SecurityImage EMPTY = new SecurityImage(
            TreePMap.empty(),
            AclTable.EMPTY,
            TreePMap.empty(Comparator.comparing(QuotaEntity::hasUser)
                    .thenComparing(QuotaEntity::getUser)
                    .thenComparing(QuotaEntity::hasClientId)
                    .thenComparing(QuotaEntity::getClientId)),
            ByteString.EMPTY);

    private static final int RUN_LENGTH = 128;

    /** The state after this record. */
    public SecurityImage apply(SecurityRecord record) {
        PSortedMap<String, UserRecord> newUsers = users;
        for (UserRecord user : record.getUsersList()) {
            newUsers = user.getVerifiersCount() == 0
                    ? newUsers.minus(user.getName())
                    : newUsers.plus(user.getName(), user);
        }
        AclTable newAcls = acls;
        for (Acl acl : record.getAddedAclsList()) {
            newAcls = newAcls.plus(acl);
        }
        for (Acl acl : record.getRemovedAclsList()) {
            newAcls = newAcls.minus(acl);
        }
        PSortedMap<QuotaEntity, QuotaRecord> newQuotas = quotas;
        for (QuotaRecord quota : record.getQuotasList()) {
            newQuotas = quota.getLimitsCount() == 0
                    ? newQuotas.minus(quota.getEntity())
                    : newQuotas.plus(quota.getEntity(), quota);
        }
        return new SecurityImage(
                newUsers, newAcls, newQuotas, record.getDecoyKey().isEmpty() ? decoyKey : record.getDecoyKey());
    }

    /** The items of a snapshot. */
    public List<SecurityRecord> records() {
        List<SecurityRecord> records = new ArrayList<>();
        if (!decoyKey.isEmpty()) {
            records.add(SecurityRecord.newBuilder().setDecoyKey(decoyKey).build());
        }
        addRuns(records, List.copyOf(users.values()), SecurityRecord.Builder::addAllUsers);
        addRuns(records, acls.stream().toList(), SecurityRecord.Builder::addAllAddedAcls);
        addRuns(records, List.copyOf(quotas.values()), SecurityRecord.Builder::addAllQuotas);
        return records;
    }

    private static <T> void addRuns(
            List<SecurityRecord> records,
            List<T> all,
            BiFunction<SecurityRecord.Builder, List<T>, SecurityRecord.Builder> add) {
        for (int from = 0; from < all.size(); from += RUN_LENGTH) {
            records.add(add.apply(
                            SecurityRecord.newBuilder(), all.subList(from, Math.min(all.size(), from + RUN_LENGTH)))
                    .build());
        }
    }

    /** Leaves out the secrets. */
    @Override
    public String toString() {
        return users.size() + " users, " + acls.size() + " ACLs, " + quotas.size() + " quotas";
    }
}
