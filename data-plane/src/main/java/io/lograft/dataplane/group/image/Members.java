package io.lograft.dataplane.group.image;

import io.lograft.dataplane.api.group.GroupSubscription;
import io.lograft.dataplane.api.group.Subscriber;
import java.util.Collection;
import java.util.Set;
import org.pcollections.HashPMap;
import org.pcollections.HashTreePMap;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * The members of a group: by id, by instance id, and what they subscribe to. Most members of a group want the same, so
 * each subscription is held once. Immutable.
 */
public final class Members {
    static final Members NONE = new Members(TreePMap.empty(), TreePMap.empty(), HashTreePMap.empty(), 0);
    private static final int NAME_BYTES = 8;
    private static final int SUBSCRIPTION_BYTES = 200;

    private record Shared(GroupSubscription subscription, int members) {}

    private final PSortedMap<String, Member> byId;
    private final PSortedMap<String, String> idOfInstance;
    private final HashPMap<GroupSubscription, Shared> subscriptions;
    private final long bytes;

    private Members(
            PSortedMap<String, Member> byId,
            PSortedMap<String, String> idOfInstance,
            HashPMap<GroupSubscription, Shared> subscriptions,
            long bytes) {
        this.byId = byId;
        this.idOfInstance = idOfInstance;
        this.subscriptions = subscriptions;
        this.bytes = bytes;
    }

    /** Null if there is none of this id. */
    public Member get(String id) {
        return byId.get(id);
    }

    /** The member that has the instance id, or null. */
    public Member ofInstance(String instanceId) {
        String id = idOfInstance.get(instanceId);
        return id == null ? null : byId.get(id);
    }

    /** By id. */
    public Collection<Member> all() {
        return byId.values();
    }

    /** In order. */
    public Set<String> ids() {
        return byId.keySet();
    }

    public int size() {
        return byId.size();
    }

    public boolean isEmpty() {
        return byId.isEmpty();
    }

    /** Each different one, once. */
    public Set<GroupSubscription> subscriptions() {
        return subscriptions.keySet();
    }

    /** Roughly what it takes in memory. */
    long bytes() {
        return bytes;
    }

    Members with(Member member) {
        Members others = without(member.id());
        Shared known = others.subscriptions.get(member.start().subscription());
        Shared shared = known == null
                ? new Shared(member.start().subscription(), 1)
                : new Shared(known.subscription(), known.members() + 1);
        Member sharing = member.sharing(shared.subscription());
        String instanceId = member.start().instanceId();
        return new Members(
                others.byId.plus(member.id(), sharing),
                instanceId.isEmpty() ? others.idOfInstance : others.idOfInstance.plus(instanceId, member.id()),
                others.subscriptions.plus(shared.subscription(), shared),
                others.bytes + member.bytes() + (known == null ? bytesOf(shared.subscription()) : 0));
    }

    Members without(String id) {
        Member gone = byId.get(id);
        if (gone == null) {
            return this;
        }
        GroupSubscription subscription = gone.start().subscription();
        int left = subscriptions.get(subscription).members() - 1;
        String instanceId = gone.start().instanceId();
        return new Members(
                byId.minus(id),
                id.equals(idOfInstance.get(instanceId)) ? idOfInstance.minus(instanceId) : idOfInstance,
                left == 0
                        ? subscriptions.minus(subscription)
                        : subscriptions.plus(subscription, new Shared(subscription, left)),
                bytes - gone.bytes() - (left == 0 ? bytesOf(subscription) : 0));
    }

    private static long bytesOf(GroupSubscription subscription) {
        long names = subscription.topics().stream().mapToLong(HeapBytes::of).sum();
        Subscriber subscriber = subscription.subscriber();
        return SUBSCRIPTION_BYTES
                + (subscriber.equals(Subscriber.UNRESTRICTED)
                        ? 0
                        : HeapBytes.of(subscriber.principal()) + HeapBytes.of(subscriber.host()))
                + names
                + (long) NAME_BYTES * subscription.topics().size()
                + HeapBytes.of(subscription.pattern());
    }
}
