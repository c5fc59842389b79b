package io.lograft.schema.json;

import io.lograft.schema.model.Steps;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides claims about recursive schemas, whose proofs use each other. A claim counts as true until its proof finds problems, and
 * then the proofs that used it run again. That is sound because a cycle of claims always passes to a smaller value. A proof may
 * only gain from a true claim, never from a false one.
 *
 * @param <P> a problem
 */
final class Proofs<P> {
    /** Deeper proofs wait, so that a chain of types needs no stack. */
    private static final int DEPTH_MAX = 12;

    /** Makes the steps bound the memory too. */
    private static final int STEPS_PER_CLAIM = 24;

    private final Steps steps;
    private final Map<Object, Claim> claims = new HashMap<>();
    private final Deque<Claim> waiting = new ArrayDeque<>();
    private @Nullable Claim current;
    private int depth;

    private final class Claim {
        final Supplier<List<P>> proof;
        final List<Claim> users = new ArrayList<>();
        List<P> problems = List.of();
        boolean waits;

        Claim(Supplier<List<P>> proof) {
            this.proof = proof;
        }
    }

    Proofs(Steps steps) {
        this.steps = steps;
    }

    /** The claim's problems. The answer is final unless a proof asks. */
    List<P> of(Object key, Supplier<List<P>> proof) {
        steps.take();
        Claim claim = claims.get(key);
        if (claim == null) {
            steps.take(STEPS_PER_CLAIM);
            claim = new Claim(proof);
            claims.put(key, claim);
            if (depth < DEPTH_MAX) {
                run(claim);
            } else {
                postpone(claim);
            }
        }
        if (current == null) {
            finish();
        } else if (claim.problems.isEmpty()) {
            claim.users.add(current);
        }
        return claim.problems;
    }

    private void finish() {
        while (!waiting.isEmpty()) {
            Claim next = waiting.remove();
            next.waits = false;
            if (next.problems.isEmpty()) {
                run(next);
            }
        }
    }

    private void run(Claim claim) {
        Claim outer = current;
        current = claim;
        depth++;
        claim.problems = claim.proof.get();
        depth--;
        current = outer;
        if (!claim.problems.isEmpty()) {
            claim.users.forEach(this::postpone);
            claim.users.clear();
        }
    }

    private void postpone(Claim claim) {
        if (!claim.waits) {
            claim.waits = true;
            waiting.add(claim);
        }
    }
}
