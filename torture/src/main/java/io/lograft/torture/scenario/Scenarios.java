package io.lograft.torture.scenario;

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
            new RollingUpgrade(),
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
            new Overload(1),
            new ClockJumps(),
            new ClientSoak(),
            new CompactionRaces(),
            new GroupRaces(),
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
