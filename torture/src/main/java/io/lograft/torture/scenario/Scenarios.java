package io.lograft.torture.scenario;

import io.lograft.torture.scenario.crash.AllNodes;
import io.lograft.torture.scenario.crash.BounceStorm;
import io.lograft.torture.scenario.crash.KilledController;
import io.lograft.torture.scenario.crash.KilledCoordinator;
import io.lograft.torture.scenario.crash.KilledFollower;
import io.lograft.torture.scenario.crash.KilledLeader;
import io.lograft.torture.scenario.crash.Kills;
import io.lograft.torture.scenario.crash.StoppedController;
import io.lograft.torture.scenario.disk.DamagedFiles;
import io.lograft.torture.scenario.disk.DataDirectories;
import io.lograft.torture.scenario.disk.DiskTrouble;
import io.lograft.torture.scenario.disk.EmptyDisk;
import io.lograft.torture.scenario.disk.FailedSync;
import io.lograft.torture.scenario.disk.FullDisk;
import io.lograft.torture.scenario.disk.WipedVoter;
import io.lograft.torture.scenario.group.GroupRaces;
import io.lograft.torture.scenario.group.HostileMembers;
import io.lograft.torture.scenario.harness.Scenario;
import io.lograft.torture.scenario.key.ConditionalAppends;
import io.lograft.torture.scenario.network.BrokenConnections;
import io.lograft.torture.scenario.network.IsolatedLeader;
import io.lograft.torture.scenario.network.LostController;
import io.lograft.torture.scenario.network.LostFollower;
import io.lograft.torture.scenario.network.OneWayCut;
import io.lograft.torture.scenario.network.PoorNetwork;
import io.lograft.torture.scenario.network.SplitQuorum;
import io.lograft.torture.scenario.network.UnreachableLeader;
import io.lograft.torture.scenario.operation.AddBroker;
import io.lograft.torture.scenario.operation.Balance;
import io.lograft.torture.scenario.operation.CertificateRotation;
import io.lograft.torture.scenario.operation.DecommissionBroker;
import io.lograft.torture.scenario.operation.QuorumResize;
import io.lograft.torture.scenario.operation.ReassignRaces;
import io.lograft.torture.scenario.operation.ReplaceBroker;
import io.lograft.torture.scenario.operation.ReplaceVoter;
import io.lograft.torture.scenario.operation.RollingRestart;
import io.lograft.torture.scenario.operation.RollingTls;
import io.lograft.torture.scenario.operation.RollingUpgrade;
import io.lograft.torture.scenario.power.LastReplica;
import io.lograft.torture.scenario.power.PausesAndPowerCut;
import io.lograft.torture.scenario.power.PowerCut;
import io.lograft.torture.scenario.power.UnsyncedLoss;
import io.lograft.torture.scenario.queue.Queues;
import io.lograft.torture.scenario.soak.Everything;
import io.lograft.torture.scenario.stress.ClientSoak;
import io.lograft.torture.scenario.stress.CompactionRaces;
import io.lograft.torture.scenario.stress.Exhaustion;
import io.lograft.torture.scenario.stress.HostilePeers;
import io.lograft.torture.scenario.stress.Overload;
import io.lograft.torture.scenario.stress.Throttled;
import io.lograft.torture.scenario.time.ClockJumps;
import io.lograft.torture.scenario.time.ShortPauses;
import io.lograft.torture.scenario.time.ZombieLeader;
import io.lograft.torture.scenario.transaction.Transactions;
import java.util.List;

/** All scenarios there are. */
public final class Scenarios {
    public static final List<Scenario> ALL = List.of(
            new Kills(),
            new KilledLeader(),
            new KilledFollower(),
            new KilledController(),
            new KilledCoordinator(),
            new AllNodes(false),
            new AllNodes(true),
            new StoppedController(),
            new ZombieLeader(),
            new BounceStorm(),
            new ShortPauses(),
            new RollingRestart(),
            new IsolatedLeader(),
            new LostController(),
            new LostFollower(),
            new OneWayCut(),
            new UnreachableLeader(),
            new SplitQuorum(),
            new BrokenConnections(),
            new PoorNetwork(),
            new QuorumResize(),
            new ReplaceVoter(),
            new RollingUpgrade(false),
            new RollingUpgrade(true),
            new RollingTls(),
            new CertificateRotation(),
            new PowerCut(false),
            new PowerCut(true),
            new UnsyncedLoss(false),
            new UnsyncedLoss(true),
            new FailedSync(),
            new DiskTrouble(),
            new DataDirectories(),
            new EmptyDisk(),
            new WipedVoter(),
            new PausesAndPowerCut(),
            new LastReplica(),
            new FullDisk(),
            new DamagedFiles(1),
            new DamagedFiles(2),
            new Exhaustion(),
            new Throttled(),
            new Overload(1),
            new ClockJumps(),
            new ClientSoak(),
            new CompactionRaces(),
            new GroupRaces(),
            new Transactions(),
            new Queues(),
            new ConditionalAppends(),
            new Everything(),
            new HostileMembers(),
            new HostilePeers(),
            new AddBroker(),
            new DecommissionBroker(),
            new Balance(),
            new ReplaceBroker(),
            new ReassignRaces());

    private Scenarios() {}

    /** The one of this name, or all that show this row of the fault matrix; empty if there are none. */
    public static List<Scenario> find(String name) {
        return ALL.stream()
                .filter(scenario -> scenario.name().equals(name)
                        || scenario.row().filter(name::equals).isPresent())
                .toList();
    }

    /** Those of {@link #find} that can be done to other brokers than Lograft. */
    public static List<Scenario> findForAnyBroker(String name) {
        return find(name).stream().filter(Scenario::breaksAnyBroker).toList();
    }
}
