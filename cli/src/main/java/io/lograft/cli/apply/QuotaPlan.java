package io.lograft.cli.apply;

import io.lograft.cli.quota.EntityOptions;
import io.lograft.cli.quota.Limit;
import io.lograft.proto.v1.AlterQuotaRequest;
import io.lograft.proto.v1.QuotaEntity;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The part of a {@link Plan} about quotas. */
record QuotaPlan(Plan plan, ClusterFile wanted, ClusterContents cluster, boolean prune) {
    private static final String KIND = "quota";

    void add() {
        wanted.quotas().forEach(this::set);
        cluster.quotas().forEach((entity, limits) -> {
            ClusterFile.QuotaEntry entry = wanted.quotas().get(entity);
            AlterQuotaRequest.Builder request = AlterQuotaRequest.newBuilder().setEntity(entity);
            List<Change> changes = new ArrayList<>();
            for (Limit limit : Limit.values()) {
                Double rate = limits.get(limit.key());
                if (rate != null && (entry == null || !entry.limits().containsKey(limit.key()))) {
                    request.addRemove(limit.key());
                    changes.add(change(Change.Action.delete, entity, limit.field() + " " + limit.text(rate)));
                }
            }
            if (prune && !changes.isEmpty()) {
                plan.check(Plan.PRUNE, validation(request));
            }
            plan.deletion(prune, changes, admin -> admin.security().alterQuota(request.build()));
        });
    }

    private void set(QuotaEntity entity, ClusterFile.QuotaEntry entry) {
        Map<String, Double> limits = cluster.quotas().getOrDefault(entity, Map.of());
        if (limits.isEmpty() && !entry.literal() && hasStar(entity)) {
            plan.refuse(
                    entry.where(),
                    "'*' is not a wildcard in a quota; write defaultUser: true or defaultClientId: true");
            return;
        }
        AlterQuotaRequest.Builder request = AlterQuotaRequest.newBuilder().setEntity(entity);
        List<Change> changes = new ArrayList<>();
        for (Limit limit : Limit.values()) {
            Double rate = entry.limits().get(limit.key());
            Double current = limits.get(limit.key());
            if (rate != null && !rate.equals(current)) {
                if (!entry.literal() && isPartOfAByte(limit, rate)) {
                    plan.refuse(
                            entry.where(),
                            limit.field() + " " + Limit.number(rate)
                                    + " is not a whole number of bytes; add a unit, as in 10MiB/s");
                }
                request.putSet(limit.key(), rate);
                changes.add(
                        current == null
                                ? change(Change.Action.create, entity, limit.field() + " " + limit.text(rate))
                                : change(
                                        Change.Action.update,
                                        entity,
                                        limit.field() + " " + limit.text(current) + " -> " + limit.text(rate)));
            }
        }
        if (!changes.isEmpty()) {
            plan.check(entry.where(), validation(request));
            plan.step(changes, admin -> admin.security().alterQuota(request.build()));
        }
    }

    static boolean hasStar(QuotaEntity entity) {
        return Stream.of(entity.getUser(), entity.getClientId())
                .anyMatch(name -> name.contains("*") && !name.contains("="));
    }

    static boolean isPartOfAByte(Limit limit, double rate) {
        return (limit == Limit.PRODUCE || limit == Limit.FETCH) && rate % 1 != 0;
    }

    private static Plan.Call validation(AlterQuotaRequest.Builder request) {
        return admin -> admin.security()
                .alterQuota(request.clone().setValidateOnly(true).build());
    }

    private static Change change(Change.Action action, QuotaEntity entity, String detail) {
        return new Change(action, KIND, EntityOptions.text(entity), detail);
    }
}
