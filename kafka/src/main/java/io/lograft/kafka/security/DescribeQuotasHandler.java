package io.lograft.kafka.security;

import io.lograft.kafka.request.AdminError;
import io.lograft.kafka.request.AdminRequests;
import io.lograft.kafka.request.KafkaHandler;
import io.lograft.kafka.request.KafkaRequest;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.ListQuotasRequest;
import io.lograft.proto.v1.ListQuotasResponse;
import io.lograft.proto.v1.Quota;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.DescribeClientQuotasRequestData;
import org.apache.kafka.common.message.DescribeClientQuotasRequestData.ComponentData;
import org.apache.kafka.common.message.DescribeClientQuotasResponseData;
import org.apache.kafka.common.message.DescribeClientQuotasResponseData.EntityData;
import org.apache.kafka.common.message.DescribeClientQuotasResponseData.EntryData;
import org.apache.kafka.common.message.DescribeClientQuotasResponseData.ValueData;
import org.apache.kafka.common.protocol.Errors;

/** Lists the quotas that match a filter (KIP-546). There are none for IP addresses. */
final class DescribeQuotasHandler implements KafkaHandler<DescribeClientQuotasRequestData> {
    static final String USER = "user";
    static final String CLIENT_ID = "client-id";
    private static final String IP = "ip";
    private static final byte EXACT = 0;
    private static final byte DEFAULT = 1;
    private static final byte ANY = 2;

    @Override
    public CompletableFuture<DescribeClientQuotasResponseData> handle(
            DescribeClientQuotasRequestData message, KafkaRequest request) {
        return AdminRequests.call(
                        request,
                        Rpc.LIST_QUOTAS,
                        ListQuotasRequest.getDefaultInstance(),
                        ListQuotasResponse.getDefaultInstance())
                .thenApply(listed -> {
                    AdminError error =
                            listed.hasError() ? AdminError.ofCluster(listed.getError()) : check(message.components());
                    return new DescribeClientQuotasResponseData()
                            .setErrorCode(error.code(request))
                            .setErrorMessage(error.message())
                            .setEntries(
                                    error.failed()
                                            ? null
                                            : listed.getQuotasList().stream()
                                                    .map(DescribeQuotasHandler::entry)
                                                    .filter(entry -> matches(message, entry.entity()))
                                                    .toList());
                });
    }

    private static AdminError check(List<ComponentData> components) {
        Set<String> types = new HashSet<>();
        for (ComponentData component : components) {
            String type = component.entityType();
            if (!List.of(USER, CLIENT_ID, IP).contains(type)) {
                return new AdminError(
                        Errors.UNSUPPORTED_VERSION, "entity type '" + type + "' is unknown; use user or client-id");
            }
            if (!types.add(type) || (types.size() > 1 && types.contains(IP))) {
                return AdminError.invalid("entity type '" + type
                        + "' is repeated or combined with ip; name user, client-id or both, once");
            }
            if (component.matchType() < EXACT
                    || component.matchType() > ANY
                    || (component.matchType() == EXACT) == (component.match() == null)) {
                return AdminError.invalid("the filter for " + type + " has match type " + component.matchType()
                        + "; use 0 with a name, or 1 or 2 without");
            }
        }
        return AdminError.NONE;
    }

    private static boolean matches(DescribeClientQuotasRequestData filter, List<EntityData> entity) {
        return (!filter.strict() || filter.components().size() == entity.size())
                && filter.components().stream()
                        .allMatch(component -> entity.stream().anyMatch(part -> matches(component, part)));
    }

    private static boolean matches(ComponentData component, EntityData part) {
        return component.entityType().equals(part.entityType())
                && switch (component.matchType()) {
                    case EXACT -> component.match().equals(part.entityName());
                    case DEFAULT -> part.entityName() == null;
                    default -> true;
                };
    }

    private static EntryData entry(Quota quota) {
        EntryData entry = new EntryData();
        if (quota.getEntity().hasUser()) {
            entry.entity().add(part(USER, quota.getEntity().getUser()));
        }
        if (quota.getEntity().hasClientId()) {
            entry.entity().add(part(CLIENT_ID, quota.getEntity().getClientId()));
        }
        quota.getLimitsMap()
                .forEach((key, value) ->
                        entry.values().add(new ValueData().setKey(key).setValue(value)));
        return entry;
    }

    private static EntityData part(String type, String name) {
        return new EntityData().setEntityType(type).setEntityName(name.isEmpty() ? null : name);
    }
}
