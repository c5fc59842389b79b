package io.lograft.torture.sim.kafka;

import io.lograft.base.sim.SimRng;

/** The limits of a consumer's fetch requests. */
record FetchSettings(boolean readCommitted, int maxWaitMs, int minBytes, int maxBytes, int partitionMaxBytes) {
    /** The small limits are below the size of some batches. */
    static FetchSettings draw(SimRng rng, boolean readCommitted) {
        return new FetchSettings(
                readCommitted,
                rng.chance(500) ? 100 : 400,
                rng.chance(700) ? 1 : 2_000,
                rng.chance(500) ? 8 << 10 : 1 << 20,
                rng.chance(500) ? 4 << 10 : 1 << 20);
    }
}
