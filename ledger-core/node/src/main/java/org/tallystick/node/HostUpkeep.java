package org.tallystick.node;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.model.SafeText;
import org.tallystick.node.internal.tenant.PodSet;
import org.tallystick.node.internal.tenant.StretchingPool;
import org.tallystick.node.internal.tenant.TenantRecord;
import org.tallystick.node.internal.tenant.TenantRecord.Stage;
import org.tallystick.node.internal.tenant.UpkeepThreads;

/** Looks at the tenants every second: opens and reopens them, finishes what a kill broke off, and sends each to its pod. */
final class HostUpkeep {
    private static final Logger LOG = LoggerFactory.getLogger(HostUpkeep.class);
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final Duration LONGEST_START = Duration.ofSeconds(60);
    private static final int PARALLEL_MOVES = 2;

    /** A look at the health of hundreds of tenants each second would keep an idle host busy. So open ones take turns. */
    private static final int OPEN_TENANTS_A_ROUND = 40;

    /** Opening waits for the disk much of the time. */
    static final int PARALLEL_OPENINGS = Math.max(8, 2 * Runtime.getRuntime().availableProcessors());

    private final Tenants tenants;
    private final TenantMoves moves;
    private final PodSettings podSettings;
    private final UpkeepThreads threads;
    private final StretchingPool openings;
    private final Executor departures; // apart, so that a host that does not answer delays no opening
    private volatile Optional<PodSet> pods;
    private volatile List<String> warnings = List.of();
    private volatile boolean hasStarted;
    private long rounds; // for the thread of the rounds

    HostUpkeep(Tenants tenants, TenantMoves moves, PodSettings podSettings, UpkeepThreads threads) {
        this.tenants = tenants;
        this.moves = moves;
        this.podSettings = podSettings;
        this.pods = podSettings.read();
        this.threads = threads;
        this.openings = threads.stretchingPool("open", PARALLEL_OPENINGS);
        this.departures = threads.pool("move", PARALLEL_MOVES);
    }

    /** The set of pods, as it was last read. */
    Optional<PodSet> pods() {
        return pods;
    }

    List<String> warnings() {
        return warnings;
    }

    /** Whether each tenant of the start has opened or failed. */
    boolean hasStarted() {
        return hasStarted;
    }

    /** Opens all tenants in parallel and waits for them, but not for ever; then goes on in the background. */
    void start() {
        List<TenantRecord> all = List.copyOf(tenants.register().tenants());
        CountDownLatch done = new CountDownLatch(all.size());
        all.forEach(tenant -> enqueue(tenants.slot(tenant.name()), openings, tenants::settle, done::countDown));
        try {
            long began = System.nanoTime();
            while (!done.await(INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
                openings.stretch(System.nanoTime());
                if (System.nanoTime() - began >= LONGEST_START.toNanos()) {
                    LOG.warn("{} tenants are still opening", done.getCount());
                    break;
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // they open all the same
        }
        warnings = look();
        hasStarted = true;
        threads.repeat(INTERVAL, () -> round(System.nanoTime()));
    }

    /** One look at all tenants, at a time of {@link System#nanoTime}. What one of them throws is its own problem. */
    void round(long now) {
        warnings = look();
        openings.stretch(now);
        moves.link().closeOverdue(now);
        List<TenantRecord> all = List.copyOf(tenants.register().tenants());
        int turns = 1 + all.size() / OPEN_TENANTS_A_ROUND;
        rounds++;
        for (TenantRecord tenant : all) {
            TenantSlot slot = tenants.slot(tenant.name());
            boolean isItsTurn = Math.floorMod(tenant.name().hashCode() + rounds, turns) == 0;
            if (slot.open().isPresent() && !isItsTurn && !isMisplaced(tenant)) {
                continue;
            }
            try {
                lookAfter(tenant, slot, now);
            } catch (RuntimeException | LinkageError e) {
                slot.failed(e);
            }
        }
    }

    private void lookAfter(TenantRecord tenant, TenantSlot slot, long now) {
        slot.open().ifPresent(open -> open.announcer().check());
        if (slot.lock.isLocked() || !slot.mayRetry(now)) {
            return;
        }
        if (tenant.stage() == Stage.LEAVING || isMisplaced(tenant)) {
            enqueue(slot, departures, this::depart, () -> {});
        } else if (!tenants.isSettled(tenant) || slot.problem().isPresent()) {
            enqueue(slot, openings, tenants::settle, () -> {});
        }
    }

    /** Reads the number of pods, and returns what needs an operator. A file that cannot be read changes nothing. */
    private List<String> look() {
        tenants.register().reread();
        List<String> found = new ArrayList<>(tenants.register().problems());
        try {
            pods = podSettings.read();
            for (Path stray : tenants.files().strays(tenants.register())) {
                found.add(SafeText.line(stray + " is no tenant of this host. Remove it, or add it with its genesis."));
            }
        } catch (IOException | SettingException e) {
            found.add(SafeText.line(e.getMessage()));
        }
        return List.copyOf(found);
    }

    private boolean isMisplaced(TenantRecord tenant) {
        return tenant.stage() == Stage.HERE
                && pods.filter(set -> !set.isHomeOf(tenant.name())).isPresent();
    }

    private void depart(TenantSlot slot) throws IOException {
        Optional<TenantRecord> tenant = tenants.register().named(slot.name);
        if (tenant.isPresent() && tenant.get().stage() == Stage.LEAVING) {
            moves.handOver(slot, tenant.get());
        } else if (tenant.isPresent() && isMisplaced(tenant.get())) {
            PodSet set = pods.orElseThrow();
            try {
                moves.move(slot, tenant.get(), set.addressOf(set.homeOf(slot.name)));
            } finally {
                tenants.settle(slot); // one that cannot go runs here meanwhile
            }
        }
    }

    private void enqueue(TenantSlot slot, Executor executor, TenantSlot.Step step, Runnable whenDone) {
        if (!slot.isQueued.compareAndSet(false, true)) {
            return;
        }
        executor.execute(() -> {
            try {
                tenants.change(slot.name, locked -> tenants.reporting(locked, step));
            } catch (RuntimeException | Error e) {
                LOG.debug("the status of {} has the problem", slot.name, SafeText.thrown(e));
            } finally {
                slot.isQueued.set(false);
                whenDone.run();
            }
        });
    }

    /** Closes all tenants in parallel, each after the step that is under way for it. */
    void closeTenants() {
        for (TenantSlot slot : tenants.beginClosing()) {
            openings.execute(() -> {
                slot.lock.lock();
                try {
                    slot.close();
                } finally {
                    slot.lock.unlock();
                }
            });
        }
    }
}
