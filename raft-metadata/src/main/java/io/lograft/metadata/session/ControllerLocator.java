package io.lograft.metadata.session;

import io.lograft.metadata.identity.QuorumVoters;
import io.lograft.metadata.identity.Voter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Which voter a broker takes for the active controller: the one that was last named, else the next in turn. Shared by the
 * three ways, so that what one learns helps the others. Who votes is first what was configured, and from then on what
 * controllers say; the configured ones are asked again only where no voter has been of use for two turns. Thread-safe.
 */
final class ControllerLocator {
    private static final int TURNS = 2;

    private final List<Voter> configured;
    private final AtomicReference<Search> search;
    private final AtomicLong highestEpoch = new AtomicLong();

    /**
     * Where to look.
     *
     * @param voters those of the quorum, as a controller said, or as configured
     * @param places the same, and those that others take for voters
     * @param others configured ones that are not among them
     * @param at position of the current one in places and others together
     * @param failures since a controller was last found
     */
    private record Search(List<Voter> voters, List<Voter> places, List<Voter> others, int at, int failures) {
        Voter current() {
            return get(at);
        }

        Voter get(int index) {
            return index < places.size() ? places.get(index) : others.get(index - places.size());
        }

        /** All, if nobody of the quorum has been of use for long. */
        int reach() {
            return places.size() + (failures >= TURNS * places.size() ? others.size() : 0);
        }

        int indexOf(int nodeId) {
            for (int i = 0; i < places.size(); i++) {
                if (places.get(i).id() == nodeId) {
                    return i;
                }
            }
            return -1;
        }

        Search at(int index, int failuresNow) {
            return new Search(voters, places, others, index, failuresNow);
        }
    }

    ControllerLocator(QuorumVoters configured) {
        this.configured = configured.all();
        this.search = new AtomicReference<>(new Search(configured.all(), configured.all(), List.of(), 0, 0));
    }

    private List<Voter> strangers(List<Voter> voters) {
        return configured.stream()
                .filter(seed -> voters.stream().noneMatch(voter -> voter.node().equals(seed.node())))
                .toList();
    }

    /** The voter to try. */
    Voter current() {
        return search.get().current();
    }

    /** The quorum's voters, as far as this node knows them. */
    List<Voter> voters() {
        return search.get().voters();
    }

    /**
     * The voter that was tried is not the active controller, or did not answer. Says which to try next, unless somebody
     * else was faster.
     *
     * @param hint node id that it named as the leader; -1 for none
     * @return whether the next one is a named one that has not been tried yet: it may be tried at once
     */
    boolean moveOn(Voter tried, int hint) {
        Search now = search.get();
        if (!now.current().equals(tried)) {
            return false;
        }
        int hinted = now.indexOf(hint);
        boolean named = hinted >= 0 && hinted != now.at();
        int next = named ? hinted : hinted == now.at() && hinted >= 0 ? hinted : (now.at() + 1) % now.reach();
        return search.compareAndSet(now, now.at(next, now.failures() + 1)) && named;
    }

    /** This voter is the active controller. */
    void found(Voter voter) {
        search.updateAndGet(now -> {
            int index = now.indexOf(voter.id());
            return now.at(index >= 0 ? index : now.at(), 0);
        });
    }

    /** This node is the one to try; false if its address is unknown. */
    boolean moveTo(int nodeId) {
        Search now = search.get();
        int index = now.indexOf(nodeId);
        if (index >= 0) {
            found(now.get(index));
        }
        return index >= 0;
    }

    /** The active controller says who votes, or said so in an earlier life of this node; returns whether that is news. */
    boolean learn(List<Voter> told) {
        if (told.isEmpty()) {
            return false;
        }
        Search before = search.getAndUpdate(now -> replaced(now, told, told));
        return !before.voters().equals(told);
    }

    /**
     * A node that is not the active controller says who votes. It may know of newer ones, or be behind itself: so these are
     * places to look at, and no more.
     */
    void consider(List<Voter> told) {
        search.updateAndGet(now -> replaced(now, now.voters(), merged(now.places(), told)));
    }

    private static List<Voter> merged(List<Voter> places, List<Voter> told) {
        List<Voter> merged = new ArrayList<>(places);
        for (Voter each : told) {
            boolean newer = places.stream()
                    .noneMatch(known -> known.id() == each.id() && known.generation() >= each.generation());
            if (newer) {
                merged.removeIf(known -> known.id() == each.id());
                merged.add(each);
            }
        }
        return merged;
    }

    private Search replaced(Search now, List<Voter> voters, List<Voter> places) {
        if (voters.equals(now.voters()) && places.equals(now.places())) {
            return now;
        }
        Search then = new Search(List.copyOf(voters), List.copyOf(places), strangers(places), 0, now.failures());
        int same = then.indexOf(now.current().id());
        return same < 0 ? then : then.at(same, now.failures());
    }

    /** Takes note of a controller's epoch; false if a higher one has been seen, so that this one is over. */
    boolean acceptEpoch(long epoch) {
        return highestEpoch.accumulateAndGet(epoch, Math::max) == epoch;
    }

    /** The highest controller epoch that this process has seen; 0 for none. */
    long highestEpoch() {
        return highestEpoch.get();
    }
}
