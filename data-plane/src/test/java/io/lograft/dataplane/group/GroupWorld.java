package io.lograft.dataplane.group;

import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.sim.SimLoop;
import io.lograft.base.sim.SimNode;
import io.lograft.base.sim.SimRng;
import io.lograft.base.sim.SimScheduler;
import io.lograft.dataplane.api.LeaderHint;
import io.lograft.dataplane.api.group.GroupLimits;
import io.lograft.dataplane.api.group.GroupSubscription;
import io.lograft.dataplane.api.group.MemberStart;
import io.lograft.dataplane.coordinator.MemoryPartition;
import io.lograft.dataplane.coordinator.Shard;
import io.lograft.dataplane.coordinator.ShardHost;
import io.lograft.dataplane.coordinator.StateMachine;
import io.lograft.dataplane.group.image.GroupImage;
import io.lograft.dataplane.group.image.GroupsImage;
import java.util.List;

/** A coordinator on one partition in memory, topics, and members that behave or do not, in one thread of simulated time. */
public final class GroupWorld {
    static final String GROUP = "orders";
    private static final int BROKER = 1;
    private static final int BATCH_BYTES_MAX = 8 << 20;

    final SimScheduler scheduler;
    final SimRng rng;
    final EventLoop loop;
    final NodeGroups groups;
    final MemoryPartition<GroupsImage> partition;
    TestTopics topics = TestTopics.none();
    GroupLimits limits;

    private final SimNode clients;
    private GroupsImage image = GroupsImage.EMPTY;
    private boolean led;
    private int loops;

    public GroupWorld(long seed, GroupLimits limits) {
        this.limits = limits;
        scheduler = new SimScheduler(seed);
        rng = scheduler.rng("world");
        loop = new SimNode(scheduler, "coordinator").newDataLoop("data");
        clients = new SimNode(scheduler, "clients");
        groups = new NodeGroups(
                BROKER, () -> this.limits, any -> loop, any -> new LeaderHint(led ? BROKER : -1, 1, null));
        partition = new MemoryPartition<>(new Witness(), 0, loop, BATCH_BYTES_MAX);
    }

    /** With topics and a coordinator that is ready. */
    static GroupWorld ready(TestTopics topics) {
        GroupWorld world = new GroupWorld(1, GroupLimits.DEFAULTS);
        world.topics(topics);
        world.lead();
        return world;
    }

    void topics(TestTopics changed) {
        topics = changed;
        groups.apply(changed);
    }

    void lead() {
        led = true;
        partition.lead();
        settle();
    }

    void endLeadership() {
        led = false;
        partition.endLeadership(ErrorCode.NOT_LEADER);
    }

    boolean isLed() {
        return led;
    }

    /** Lets everything happen that takes next to no time. */
    void settle() {
        scheduler.runFor(50);
    }

    SimLoop newClientLoop() {
        return clients.newLoop("client " + ++loops);
    }

    /** The newest committed image of the newest coordinator. */
    GroupsImage image() {
        return image;
    }

    GroupImage committed() {
        return image.group(GROUP);
    }

    static MemberStart start(String member, String instance, String... topics) {
        return start(member, instance, new GroupSubscription(List.of(topics), ""));
    }

    static MemberStart start(String member, String instance, GroupSubscription subscription) {
        return new MemberStart(
                GROUP, member, false, instance, "test", "localhost", "", subscription, "", 10_000, 60_000);
    }

    /** Remembers what is committed, and passes everything on. */
    private final class Witness implements ShardHost<GroupsImage> {
        @Override
        public StateMachine<GroupsImage> stateMachine() {
            return groups.stateMachine();
        }

        @Override
        public Tenant lead(Shard<GroupsImage> shard, EventLoop own) {
            image = shard.committed();
            Tenant tenant = groups.lead(shard, own);
            return new Tenant() {
                @Override
                public void onCommitted() {
                    image = shard.committed();
                    tenant.onCommitted();
                }

                @Override
                public void onEnd(ErrorCode error, String message, LeaderHint leader) {
                    tenant.onEnd(error, message, leader);
                }
            };
        }
    }
}
