package io.lograft.bench.security;

import io.lograft.client.SecurityAdmin;
import io.lograft.proto.v1.Acl;
import io.lograft.proto.v1.AclPermission;
import io.lograft.testkit.tls.Grant;
import java.util.ArrayList;
import java.util.List;

/** 10,000 ACLs that a load does not need, and that can be added and removed while it runs. */
final class ManyAcls {
    static final int COUNT = 10_000;

    /** The load's address. The ACLs that it needs are for any host, so one filter removes exactly these. */
    private static final String HOST = "127.0.0.1";

    private final SecurityAdmin admin;
    private final List<Acl> acls = new ArrayList<>();
    private boolean present;

    ManyAcls(SecurityAdmin admin, String user, String topic) {
        this.admin = admin;
        for (int i = 0; i < COUNT / 10; i++) {
            String other = "user-" + i;
            // Rules of other users that apply to the load's topic.
            add(Grant.write(other, topic), true);
            add(Grant.write(other, topic.substring(0, 1 + i % topic.length())).prefixed(), false);
            // Rules of the load's user for similar names.
            add(Grant.write(user, topic + "-" + i), i % 2 == 0);
            add(Grant.write(user, topic.substring(0, i % topic.length()) + i).prefixed(), i % 2 == 0);
            for (int n = 0; n < 3; n++) {
                add(Grant.read(other, "topic-" + i + "-" + n), true);
                add(Grant.write(other, "team-" + i + "-" + n).prefixed(), true);
            }
        }
    }

    private void add(Grant grant, boolean allow) {
        acls.add(grant.forLograft().toBuilder()
                .setHost(HOST)
                .setPermission(allow ? AclPermission.ACL_PERMISSION_ALLOW : AclPermission.ACL_PERMISSION_DENY)
                .build());
    }

    void setPresent(boolean wanted) {
        if (wanted == present) {
            return;
        }
        int changed = wanted
                ? admin.createAcls(acls).join().getCreated()
                : admin.deleteAcls(List.of(Acl.newBuilder().setHost(HOST).build()))
                        .join()
                        .size();
        if (changed != COUNT) {
            throw new IllegalStateException(changed + " ACLs were changed instead of " + COUNT);
        }
        present = wanted;
    }
}
