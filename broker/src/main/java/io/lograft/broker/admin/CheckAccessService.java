package io.lograft.broker.admin;

import io.lograft.base.CallReply;
import io.lograft.base.ErrorCode;
import io.lograft.base.Peer;
import io.lograft.base.text.Values;
import io.lograft.broker.access.AclAuthorizer;
import io.lograft.broker.metadata.MetadataView;
import io.lograft.broker.request.Authorizer;
import io.lograft.broker.request.Handler;
import io.lograft.broker.request.Messages;
import io.lograft.broker.request.Request;
import io.lograft.metadata.image.AclFilters;
import io.lograft.metadata.image.AclTable;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.proto.v1.AccessReason;
import io.lograft.proto.v1.Acl;
import io.lograft.proto.v1.AclOperation;
import io.lograft.proto.v1.AclResourceType;
import io.lograft.proto.v1.CheckAccessRequest;
import io.lograft.proto.v1.CheckAccessResponse;
import org.jspecify.annotations.Nullable;

/** Says how this node decides an operation now, and why. Thread-safe. */
record CheckAccessService(MetadataView view, Authorizer authorizer)
        implements Handler<CheckAccessRequest, CheckAccessResponse> {
    @Override
    public void handle(CheckAccessRequest message, Request request, CallReply<CheckAccessResponse> reply) {
        Peer peer = request.caller().peer();
        Acl asked = AclFilters.normalized(Acl.newBuilder()
                .setPrincipal(message.getPrincipal().isEmpty() ? AclAuthorizer.principal(peer) : message.getPrincipal())
                .setHost(message.getHost().isEmpty() ? peer.host() : message.getHost())
                .build());
        CheckAccessResponse.Builder response = CheckAccessResponse.newBuilder()
                .setPrincipal(asked.getPrincipal())
                .setHost(asked.getHost());
        ClusterImage image = view.image();
        String problem = problem(message);
        if (problem != null) {
            response.setError(Messages.error(ErrorCode.INVALID_REQUEST, problem));
        } else if (image.version() == 0) {
            response.setError(Messages.error(ErrorCode.NOT_READY, "the node has no metadata yet; retry"));
        } else if (!authorizer.enforcesAcls()) {
            response.setAllowed(true).setReason(AccessReason.ACCESS_REASON_ACLS_DISABLED);
        } else if (authorizer.isSuperUser(asked.getPrincipal())) {
            response.setAllowed(true).setReason(AccessReason.ACCESS_REASON_SUPER_USER);
        } else {
            Acl deciding = decide(image.security().acls(), asked, message);
            response.setAllowed(AclTable.allows(deciding))
                    .setReason(deciding == null ? AccessReason.ACCESS_REASON_NO_ACL : AccessReason.ACCESS_REASON_ACL);
            if (deciding != null) {
                response.setAcl(deciding);
            }
        }
        reply.reply(response.build());
    }

    private static @Nullable Acl decide(AclTable acls, Acl asked, CheckAccessRequest message) {
        Acl ofCluster = acls.decide(
                asked.getPrincipal(),
                asked.getHost(),
                AclResourceType.ACL_RESOURCE_TYPE_CLUSTER,
                AclTable.CLUSTER_NAME,
                message.getOperation());
        boolean createsAnyTopic = AclTable.allows(ofCluster)
                && message.getOperation() == AclOperation.ACL_OPERATION_CREATE
                && message.getResourceType() == AclResourceType.ACL_RESOURCE_TYPE_TOPIC;
        return createsAnyTopic || message.getResourceType() == AclResourceType.ACL_RESOURCE_TYPE_CLUSTER
                ? ofCluster
                : acls.decide(
                        asked.getPrincipal(),
                        asked.getHost(),
                        message.getResourceType(),
                        message.getResourceName(),
                        message.getOperation());
    }

    private static @Nullable String problem(CheckAccessRequest message) {
        if (!message.getPrincipal().isEmpty() && !message.getPrincipal().startsWith(AclTable.USER_PREFIX)) {
            return "the principal is " + Values.shown(message.getPrincipal()) + "; write User:NAME";
        }
        if (!message.getHost().isEmpty()
                && !message.getHost().equals(AclTable.WILDCARD)
                && AclFilters.address(message.getHost()).isEmpty()) {
            return "the host is " + Values.shown(message.getHost()) + "; write one IP address";
        }
        boolean named = message.getResourceTypeValue() != 0
                && message.getResourceType() != AclResourceType.UNRECOGNIZED
                && message.getOperationValue() != 0
                && message.getOperation() != AclOperation.UNRECOGNIZED;
        return named
                ? null
                : "the resource type is " + message.getResourceType() + " and the operation " + message.getOperation()
                        + "; set both";
    }
}
