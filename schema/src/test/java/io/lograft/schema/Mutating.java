package io.lograft.schema;

import java.util.Random;

/** Repeats the choices of a seed, but for about one in eight. Two of them generate schemas that are alike. */
final class Mutating extends Random {
    private static final long serialVersionUID = 1L;

    private final Random noise;

    Mutating(long seed, Random noise) {
        super(seed);
        this.noise = noise;
    }

    @Override
    public int nextInt(int bound) {
        int shared = super.nextInt(bound);
        return noise.nextInt(8) == 0 ? noise.nextInt(bound) : shared;
    }

    @Override
    public boolean nextBoolean() {
        return nextInt(2) == 0;
    }
}
