package org.tallystick.testkit.sim.conform;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.tallystick.testkit.sim.SimEngine;

/** Removes faults from a failed attack for as long as it fails in the same way, by delta debugging (Zeller and Hildebrandt, 2002). */
final class AttackShrinker {

    /** The work after which shrinking ends: that of a few hundred attacks. */
    private static final long MAX_TASKS = 500_000;

    private final SimEngine engine;
    private final long seed;
    private Attack smallest;
    private long tasks;

    private AttackShrinker(SimEngine engine, long seed, Attack failed) {
        this.engine = engine;
        this.seed = seed;
        smallest = failed;
    }

    /** Returns the smallest variant of a failed attack that was found; it has run. */
    static Attack shrink(SimEngine engine, long seed, Attack failed) {
        AttackShrinker shrinker = new AttackShrinker(engine, seed, failed);
        int chunk = Math.max(1, shrinker.keys().size() / 2);
        while (shrinker.removeChunks(chunk) || chunk > 1) {
            chunk = Math.max(1, chunk / 2);
        }
        return shrinker.smallest;
    }

    private List<String> keys() {
        return List.copyOf(smallest.faults().injected().keySet());
    }

    /** Tries to remove each run of consecutive faults, the latest first, and returns whether any could be removed. */
    private boolean removeChunks(int size) {
        boolean hasShrunk = false;
        List<String> candidates = keys();
        for (int end = candidates.size(); end > 0 && tasks < MAX_TASKS; end -= size) {
            Set<String> enabled = new HashSet<>(keys());
            if (enabled.removeAll(Set.copyOf(candidates.subList(Math.max(0, end - size), end)))) {
                hasShrunk |= tryWith(enabled);
            }
        }
        return hasShrunk;
    }

    private boolean tryWith(Set<String> enabled) {

        Attack attack = new Attack(engine, seed, enabled::contains);
        boolean isSmaller = attack.run()
                        .map(AttackViolation::kind)
                        .equals(smallest.checks().violation().map(AttackViolation::kind))
                && attack.steps() <= smallest.steps();
        tasks += attack.tasks();
        if (isSmaller) {
            smallest = attack;
        }
        return isSmaller;
    }
}
