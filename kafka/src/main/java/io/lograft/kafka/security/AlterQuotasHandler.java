package io.lograft.kafka.security;

import io.lograft.kafka.request.AdminError;
import io.lograft.kafka.request.AdminRequests;
import io.lograft.kafka.request.KafkaHandler;
import io.lograft.kafka.request.KafkaRequest;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.AlterQuotaRequest;
import io.lograft.proto.v1.AlterQuotaResponse;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.AlterClientQuotasRequestData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData.EntityData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData.EntryData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData.OpData;
import org.apache.kafka.common.message.AlterClientQuotasResponseData;

/** Sets and removes quotas. Each entity succeeds or fails separately. */
final class AlterQuotasHandler implements KafkaHandler<AlterClientQuotasRequestData> {
    @Override
    public CompletableFuture<AlterClientQuotasResponseData> handle(
            AlterClientQuotasRequestData message, KafkaRequest request) {
        return AdminRequests.each(
                        request,
                        AdminRequests.grouped(
                                message.entries(),
                                entry -> entry.entity().stream()
                                        .map(EntityData::toString)
                                        .sorted()
                                        .toList()
                                        .toString()),
                        named -> alter(named, message.validateOnly(), request)
                                .thenApply(error -> result(named.get(0), error, request)))
                .thenApply(new AlterClientQuotasResponseData()::setEntries);
    }

    private static CompletableFuture<AdminError> alter(
            List<EntryData> named, boolean validateOnly, KafkaRequest request) {
        EntryData entry = named.get(0);
        AdminError refused = named.size() > 1
                ? AdminError.invalid("the request names the entity twice; name it once")
                : check(entry);
        if (refused.failed()) {
            return refused.completed();
        }
        AlterQuotaRequest.Builder call = AlterQuotaRequest.newBuilder().setValidateOnly(validateOnly);
        for (EntityData part : entry.entity()) {
            String name = Objects.requireNonNullElse(part.entityName(), "");
            if (part.entityType().equals(DescribeQuotasHandler.USER)) {
                call.getEntityBuilder().setUser(name);
            } else {
                call.getEntityBuilder().setClientId(name);
            }
        }
        for (OpData change : entry.ops()) {
            if (change.remove()) {
                call.addRemove(change.key());
            } else {
                call.putSet(change.key(), change.value());
            }
        }
        return AdminRequests.call(request, Rpc.ALTER_QUOTA, call.build(), AlterQuotaResponse.getDefaultInstance())
                .thenApply(response -> AdminError.ofCluster(response.getError()));
    }

    private static AdminError check(EntryData entry) {
        Set<String> types = new HashSet<>(Set.of(DescribeQuotasHandler.USER, DescribeQuotasHandler.CLIENT_ID));
        for (EntityData part : entry.entity()) {
            if (!types.remove(part.entityType())) {
                return AdminError.invalid("entity type '" + part.entityType()
                        + "' is repeated or not supported; name user, client-id or both, once");
            }
            if ("".equals(part.entityName())) {
                return AdminError.invalid(
                        "the " + part.entityType() + " is empty; give a name, or use the default entity");
            }
        }
        return entry.ops().stream().map(OpData::key).distinct().count()
                        < entry.ops().size()
                ? AdminError.invalid("the request names a quota key twice; name it once")
                : AdminError.NONE;
    }

    private static AlterClientQuotasResponseData.EntryData result(
            EntryData entry, AdminError error, KafkaRequest request) {
        return new AlterClientQuotasResponseData.EntryData()
                .setErrorCode(error.code(request))
                .setErrorMessage(error.message())
                .setEntity(entry.entity().stream()
                        .map(part -> new AlterClientQuotasResponseData.EntityData()
                                .setEntityType(part.entityType())
                                .setEntityName(part.entityName()))
                        .toList());
    }
}
