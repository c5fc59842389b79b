package io.lograft.kafka.security;

import io.lograft.kafka.request.AdminError;
import io.lograft.kafka.request.AdminRequests;
import io.lograft.kafka.request.KafkaRequest;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.Acl;
import io.lograft.proto.v1.CreateAclsRequest;
import io.lograft.proto.v1.CreateAclsResponse;
import io.lograft.proto.v1.DeleteAclsRequest;
import io.lograft.proto.v1.DeleteAclsResponse;
import io.lograft.proto.v1.ListAclsRequest;
import io.lograft.proto.v1.ListAclsResponse;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.CreateAclsRequestData.AclCreation;
import org.apache.kafka.common.message.CreateAclsResponseData;
import org.apache.kafka.common.message.CreateAclsResponseData.AclCreationResult;
import org.apache.kafka.common.message.DeleteAclsRequestData;
import org.apache.kafka.common.message.DeleteAclsRequestData.DeleteAclsFilter;
import org.apache.kafka.common.message.DeleteAclsResponseData;
import org.apache.kafka.common.message.DeleteAclsResponseData.DeleteAclsFilterResult;
import org.apache.kafka.common.message.DeleteAclsResponseData.DeleteAclsMatchingAcl;
import org.apache.kafka.common.message.DescribeAclsRequestData;
import org.apache.kafka.common.message.DescribeAclsResponseData;
import org.apache.kafka.common.message.DescribeAclsResponseData.AclDescription;
import org.apache.kafka.common.message.DescribeAclsResponseData.DescribeAclsResource;
import org.apache.kafka.common.protocol.Errors;

/** Describes, creates and deletes ACLs. A node that does not enforce them answers SECURITY_DISABLED, which MirrorMaker relies on. */
final class AclHandlers {
    private static final AdminError DISABLED =
            new AdminError(Errors.SECURITY_DISABLED, "this node does not enforce ACLs; see the option acl.enable");
    private static final int ACLS_PER_CALL = 500;

    private AclHandlers() {}

    static CompletableFuture<DescribeAclsResponseData> describe(DescribeAclsRequestData message, KafkaRequest request) {
        KafkaAcl filter = new KafkaAcl(
                message.resourceTypeFilter(),
                message.resourceNameFilter(),
                message.patternTypeFilter(),
                message.principalFilter(),
                message.hostFilter(),
                message.operation(),
                message.permissionType());
        AdminError refused = request.broker().enforcesAcls() ? filter.checkFilter() : DISABLED;
        if (refused.failed()) {
            return CompletableFuture.completedFuture(described(refused, List.of(), request));
        }
        return AdminRequests.call(
                        request,
                        Rpc.LIST_ACLS,
                        ListAclsRequest.newBuilder()
                                .setFilter(filter.translated())
                                .build(),
                        ListAclsResponse.getDefaultInstance())
                .thenApply(listed -> described(
                        AdminError.ofCluster(listed.getError()),
                        filter.hasEmptyText() ? List.of() : listed.getAclsList(),
                        request));
    }

    private static DescribeAclsResponseData described(AdminError error, List<Acl> acls, KafkaRequest request) {
        Map<List<Object>, DescribeAclsResource> resources = new LinkedHashMap<>();
        for (Acl acl : acls) {
            resources
                    .computeIfAbsent(
                            List.of(acl.getResourceType(), acl.getResourceName(), acl.getPatternType()),
                            absent -> new DescribeAclsResource()
                                    .setResourceType((byte) acl.getResourceTypeValue())
                                    .setResourceName(acl.getResourceName())
                                    .setPatternType((byte) acl.getPatternTypeValue()))
                    .acls()
                    .add(new AclDescription()
                            .setPrincipal(acl.getPrincipal())
                            .setHost(acl.getHost())
                            .setOperation((byte) acl.getOperationValue())
                            .setPermissionType((byte) acl.getPermissionValue()));
        }
        return new DescribeAclsResponseData()
                .setErrorCode(error.code(request))
                .setErrorMessage(error.message())
                .setResources(List.copyOf(resources.values()));
    }

    static CompletableFuture<CreateAclsResponseData> create(CreateAclsRequestData message, KafkaRequest request) {
        List<KafkaAcl> acls =
                message.creations().stream().map(AclHandlers::read).toList();
        List<Integer> starts = IntStream.iterate(0, from -> from < acls.size(), from -> from + ACLS_PER_CALL)
                .boxed()
                .toList();
        CreateAclsResponseData response = new CreateAclsResponseData();
        return request.forEach(
                starts,
                response,
                from -> createEach(acls.subList(from, Math.min(acls.size(), from + ACLS_PER_CALL)), request)
                        .thenAccept(errors -> errors.forEach(error -> response.results()
                                .add(new AclCreationResult()
                                        .setErrorCode(error.code(request))
                                        .setErrorMessage(error.message())))));
    }

    private static KafkaAcl read(AclCreation acl) {
        return new KafkaAcl(
                acl.resourceType(),
                acl.resourceName(),
                acl.resourcePatternType(),
                acl.principal(),
                acl.host(),
                acl.operation(),
                acl.permissionType());
    }

    /** The broker adds all ACLs of a call or none, so they are sent one by one if any is invalid. */
    private static CompletableFuture<List<AdminError>> createEach(List<KafkaAcl> acls, KafkaRequest request) {
        return createAll(acls, request)
                .thenCompose(error -> error.error() == Errors.INVALID_REQUEST && acls.size() > 1
                        ? AdminRequests.each(request, acls, acl -> createAll(List.of(acl), request))
                        : CompletableFuture.completedFuture(Collections.nCopies(acls.size(), error)));
    }

    private static CompletableFuture<AdminError> createAll(List<KafkaAcl> acls, KafkaRequest request) {
        CreateAclsRequest.Builder call = CreateAclsRequest.newBuilder();
        for (KafkaAcl acl : acls) {
            AdminError refused = request.broker().enforcesAcls() ? acl.checkCreation() : DISABLED;
            if (refused.failed()) {
                return refused.completed();
            }
            call.addAcls(acl.translated());
        }
        return AdminRequests.call(request, Rpc.CREATE_ACLS, call.build(), CreateAclsResponse.getDefaultInstance())
                .thenApply(response -> AdminError.ofCluster(response.getError()));
    }

    static CompletableFuture<DeleteAclsResponseData> delete(DeleteAclsRequestData message, KafkaRequest request) {
        return AdminRequests.each(request, message.filters(), filter -> delete(filter, request))
                .thenApply(new DeleteAclsResponseData()::setFilterResults);
    }

    private static CompletableFuture<DeleteAclsFilterResult> delete(DeleteAclsFilter sent, KafkaRequest request) {
        KafkaAcl filter = new KafkaAcl(
                sent.resourceTypeFilter(),
                sent.resourceNameFilter(),
                sent.patternTypeFilter(),
                sent.principalFilter(),
                sent.hostFilter(),
                sent.operation(),
                sent.permissionType());
        AdminError refused = request.broker().enforcesAcls() ? filter.checkFilter() : DISABLED;
        if (refused.failed() || filter.hasEmptyText()) {
            return CompletableFuture.completedFuture(deleted(refused, List.of(), request));
        }
        return AdminRequests.call(
                        request,
                        Rpc.DELETE_ACLS,
                        DeleteAclsRequest.newBuilder()
                                .addFilters(filter.translated())
                                .build(),
                        DeleteAclsResponse.getDefaultInstance())
                .thenApply(response ->
                        deleted(AdminError.ofCluster(response.getError()), response.getDeletedList(), request));
    }

    private static DeleteAclsFilterResult deleted(AdminError error, List<Acl> acls, KafkaRequest request) {
        return new DeleteAclsFilterResult()
                .setErrorCode(error.code(request))
                .setErrorMessage(error.message())
                .setMatchingAcls(acls.stream()
                        .map(acl -> new DeleteAclsMatchingAcl()
                                .setErrorMessage(null)
                                .setResourceType((byte) acl.getResourceTypeValue())
                                .setResourceName(acl.getResourceName())
                                .setPatternType((byte) acl.getPatternTypeValue())
                                .setPrincipal(acl.getPrincipal())
                                .setHost(acl.getHost())
                                .setOperation((byte) acl.getOperationValue())
                                .setPermissionType((byte) acl.getPermissionValue()))
                        .toList());
    }
}
