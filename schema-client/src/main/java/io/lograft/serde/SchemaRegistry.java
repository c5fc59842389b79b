package io.lograft.serde;

import io.lograft.client.Admin;
import io.lograft.proto.v1.Schema;
import io.lograft.proto.v1.SchemaVersion;
import io.lograft.schema.SchemaSource;

/** A schema registry as serializers use it. Methods block, and throw {@link LograftException}. Thread-safe. */
public interface SchemaRegistry extends SchemaSource {
    /** The cluster's own registry, over gRPC. */
    static SchemaRegistry of(Admin admin) {
        return new ClusterRegistry(admin.schemas());
    }

    /** The ID of the schema. It becomes a new version unless the subject has it. */
    int register(String subject, Schema schema);

    /** Throws unless the schema has or gets this version, or that is 0. Some other registries do not check that. */
    default int register(String subject, Schema schema, int version) {
        return register(subject, schema);
    }

    /** The version of the subject that has the schema. */
    SchemaVersion lookup(String subject, Schema schema);
}
