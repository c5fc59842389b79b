package io.lograft.metadata.op;

import io.lograft.base.Decision;
import io.lograft.base.ErrorCode;
import io.lograft.metadata.image.AclFilters;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.proto.metadata.v1.MetadataRecord;
import io.lograft.proto.metadata.v1.SecurityRecord;
import io.lograft.proto.v1.Acl;
import io.lograft.proto.v1.DeleteAclsRequest;
import io.lograft.proto.v1.DeleteAclsResponse;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Deletes the ACLs that match any of some filters. */
@NullMarked
public final class DeleteAcls {
    private static final int FILTERS_MAX = 100;

    private DeleteAcls() {}

    /** REQUEST_TOO_LARGE. */
    public static Decision<MetadataRecord, DeleteAclsResponse> decide(
            ClusterImage image, DeleteAclsRequest request, long nowMs) {
        if (request.getFiltersCount() > FILTERS_MAX) {
            return refuse(Outcome.of(
                    ErrorCode.REQUEST_TOO_LARGE,
                    "the request has " + request.getFiltersCount() + " filters; send at most " + FILTERS_MAX
                            + " at a time"));
        }
        List<Acl> filters =
                request.getFiltersList().stream().map(AclFilters::normalized).toList();
        List<Acl> deleted = image.security().acls().stream()
                .filter(acl -> filters.stream().anyMatch(filter -> AclFilters.matches(filter, acl)))
                .toList();
        DeleteAclsResponse response =
                DeleteAclsResponse.newBuilder().addAllDeleted(deleted).build();
        if (deleted.size() > CreateAcls.CHANGE_ACLS_MAX || response.getSerializedSize() > CreateAcls.CHANGE_BYTES_MAX) {
            return refuse(CreateAcls.tooLarge(deleted.size(), response.getSerializedSize()));
        }
        return deleted.isEmpty() || request.getValidateOnly()
                ? Decision.noChange(response)
                : SecurityRecords.write(SecurityRecord.newBuilder().addAllRemovedAcls(deleted), response);
    }

    private static Decision<MetadataRecord, DeleteAclsResponse> refuse(Outcome why) {
        return Decision.noChange(
                DeleteAclsResponse.newBuilder().setError(Failures.error(why)).build());
    }
}
