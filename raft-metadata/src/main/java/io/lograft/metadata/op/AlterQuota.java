package io.lograft.metadata.op;

import com.google.protobuf.UnknownFieldSet;
import io.lograft.base.Decision;
import io.lograft.base.ErrorCode;
import io.lograft.base.text.Values;
import io.lograft.metadata.image.AclTable;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.FeatureLevel;
import io.lograft.metadata.image.QuotaKey;
import io.lograft.proto.metadata.v1.MetadataRecord;
import io.lograft.proto.metadata.v1.QuotaLimit;
import io.lograft.proto.metadata.v1.QuotaRecord;
import io.lograft.proto.metadata.v1.SecurityRecord;
import io.lograft.proto.v1.AlterQuotaRequest;
import io.lograft.proto.v1.QuotaEntity;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Sets and removes the limits of one quota entity. */
@NullMarked
public final class AlterQuota {
    private static final int QUOTAS_MAX = 20_000;
    private static final List<String> KEYS =
            Arrays.stream(QuotaKey.values()).map(QuotaKey::key).toList();

    private AlterQuota() {}

    /** INVALID_REQUEST, REQUEST_TOO_LARGE. */
    public static Decision<MetadataRecord, Outcome> decide(ClusterImage image, AlterQuotaRequest request, long nowMs) {
        String problem = problem(request);
        if (problem != null) {
            return Decision.noChange(SecurityRecords.invalid(problem));
        }
        String mutations = QuotaKey.CONTROLLER_MUTATION_RATE.key();
        if (request.containsSet(mutations) && image.level().number() < FeatureLevel.MUTATION_QUOTAS) {
            return Decision.noChange(Outcome.of(
                    ErrorCode.UNSUPPORTED_VERSION,
                    mutations + " needs feature level " + FeatureLevel.MUTATION_QUOTAS + ", and the cluster is at "
                            + image.level().number() + "; once all nodes are upgraded, run: lograft feature upgrade"));
        }
        Map<QuotaEntity, QuotaRecord> quotas = image.security().quotas();
        Map<String, Double> limits = new TreeMap<>();
        quotas.getOrDefault(request.getEntity(), QuotaRecord.getDefaultInstance())
                .getLimitsList()
                .forEach(limit -> limits.put(limit.getKey(), limit.getValue()));
        request.getRemoveList().forEach(limits::remove);
        limits.putAll(request.getSetMap());
        if (quotas.size() >= QUOTAS_MAX && !limits.isEmpty() && !quotas.containsKey(request.getEntity())) {
            return Decision.noChange(SecurityRecords.tooMany("quotas", quotas.size() + 1, QUOTAS_MAX));
        }
        QuotaRecord.Builder quota = QuotaRecord.newBuilder()
                .setEntity(request.getEntity().toBuilder().setUnknownFields(UnknownFieldSet.getDefaultInstance()));
        limits.forEach((key, value) ->
                quota.addLimits(QuotaLimit.newBuilder().setKey(key).setValue(value)));
        return request.getValidateOnly()
                ? Decision.noChange(Outcome.DONE)
                : SecurityRecords.write(SecurityRecord.newBuilder().addQuotas(quota), Outcome.DONE);
    }

    private static @Nullable String problem(AlterQuotaRequest request) {
        QuotaEntity entity = request.getEntity();
        if (!entity.hasUser() && !entity.hasClientId()) {
            return "the quota names neither a user nor a client id; name one or both";
        }
        for (Map.Entry<String, Integer> limited : List.of(
                Map.entry(entity.getUser(), AclTable.USER_LENGTH_MAX),
                Map.entry(entity.getClientId(), SecurityRecords.NAME_LENGTH_MAX))) {
            String name = limited.getKey();
            if (!name.isEmpty() && !SecurityRecords.isText(name, limited.getValue())) {
                return "the quota is for " + Values.shown(name) + "; use at most " + limited.getValue()
                        + " characters without control characters";
            }
        }
        for (String key : Stream.concat(request.getSetMap().keySet().stream(), request.getRemoveList().stream())
                .toList()) {
            if (!KEYS.contains(key)) {
                return Values.shown(key) + " is not a quota; use " + String.join(", ", KEYS);
            }
            double value = request.getSetOrDefault(key, 1);
            if (value <= 0 || !Double.isFinite(value)) {
                return key + " is " + value + "; give a positive number, or remove the limit";
            }
        }
        return null;
    }
}
