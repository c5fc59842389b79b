package io.lograft.broker.access;

import io.lograft.broker.request.Resource;
import io.lograft.metadata.image.AclTable;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.TopicImage;
import io.lograft.proto.v1.AclResourceType;
import org.jspecify.annotations.Nullable;

/** A resource as ACLs name it. */
public record NamedResource(AclResourceType type, String name) {
    /** Null for the ID of a topic that the image does not have. */
    public static @Nullable NamedResource of(Resource resource, ClusterImage image) {
        if (resource instanceof Resource.TopicById byId) {
            TopicImage topic = image.topic(byId.id());
            return topic == null ? null : new NamedResource(AclResourceType.ACL_RESOURCE_TYPE_TOPIC, topic.name());
        }
        if (resource instanceof Resource.Topic topic) {
            return new NamedResource(AclResourceType.ACL_RESOURCE_TYPE_TOPIC, topic.name());
        }
        if (resource instanceof Resource.Group group) {
            return new NamedResource(AclResourceType.ACL_RESOURCE_TYPE_GROUP, group.name());
        }
        if (resource instanceof Resource.TransactionalId id) {
            return new NamedResource(AclResourceType.ACL_RESOURCE_TYPE_TRANSACTIONAL_ID, id.name());
        }
        return new NamedResource(AclResourceType.ACL_RESOURCE_TYPE_CLUSTER, AclTable.CLUSTER_NAME);
    }
}
