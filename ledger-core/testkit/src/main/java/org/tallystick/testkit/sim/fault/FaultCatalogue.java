package org.tallystick.testkit.sim.fault;

import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.tallystick.model.Parameters;
import org.tallystick.testkit.sim.Fault;
import org.tallystick.testkit.sim.FaultType;
import org.tallystick.testkit.sim.FaultType.Scope;
import org.tallystick.testkit.sim.SimOperators;
import org.tallystick.testkit.sim.SyncLie;
import org.tallystick.testkit.sim.fault.MembershipChange.Kind;

/** The registry of all fault types, by name. */
public final class FaultCatalogue {
    private static final List<FaultType> TYPES = List.of(
            plain("crash", Scope.MACHINE, new Crash()),
            plain("crash-in-sync", Scope.MACHINE, new CrashInSync()),
            plain("crash-in-commit", Scope.MACHINE, new CrashInCommit()),
            plain("crash-loop", Scope.MACHINE, new CrashLoop()),
            plain("power-cut", Scope.CLUSTER, new PowerCut()),
            plain("pause", Scope.MACHINE, new Pause()),
            new FaultType("slow-disk", Scope.MACHINE, false, 100, 2, 200, SlowDisk::new),
            plain("failing-disk", Scope.MACHINE, new FailingDisk()),
            plain("full-disk", Scope.MACHINE, new FullDisk()),
            plain("torn-write", Scope.MACHINE, new TornWrite()),
            losingVotes("bit-flips", new BitFlips()),
            losingVotes("lost-disk", new LostDisk()),
            losingVotes("rolled-back-disk", new RestoredDisk()),
            losingVotes("amnesia", new Amnesia()),
            plain("partition", Scope.CLUSTER, new Partition()),
            plain("bridge", Scope.MACHINE, new Bridge()),
            plain("one-way", Scope.MACHINE, new OneWay()),
            plain("asymmetric", Scope.CLUSTER, new Asymmetric()),
            plain("flapping", Scope.CLUSTER, new Flapping()),
            new FaultType("loss", Scope.CLUSTER, false, 0.1, 0, 0.3, Loss::new),
            new FaultType("duplication", Scope.CLUSTER, false, 0.2, 0, 0.5, Duplication::new),
            new FaultType("reordering", Scope.CLUSTER, false, 20, 0, 200, Reordering::new),
            new FaultType("delay", Scope.CLUSTER, false, 100, 0, 2_000, Delay::new),
            plain("reset", Scope.CLUSTER, new Reset()),
            new FaultType("clock-skew", Scope.CLOCK, false, 3_600, 0.001, 3_600, ClockSkew::new),
            new FaultType("clock-jumps", Scope.CLOCK, false, 60, 0.001, 3_600, ClockJumps::new),
            plain("clock-freeze", Scope.CLOCK, new ClockFreeze()),
            losingVotes("lying-sync", new LyingSync()),
            plain("isolated", Scope.MACHINE, new Isolated()),
            change(Kind.ADD),
            change(Kind.REMOVE),
            change(Kind.REPLACE),
            change(Kind.ROTATE),
            change(Kind.PARAMETERS),
            rules("upgrade-contract", SimOperators::upgradeContract),
            new FaultType(
                    ProtocolRaise.NAME,
                    Scope.RULES,
                    false,
                    Parameters.MAX_PROTOCOL,
                    2,
                    Parameters.MAX_PROTOCOL,
                    value -> new ProtocolRaise((int) value)),
            rules("change-members", SimOperators::changeMembers),
            rules("change-keys", SimOperators::changeKeys),
            plain("rolled-back-stores", Scope.CLUSTER, new RolledBackStores()),
            rules("exhausting-calls", SimOperators::exhaustResources),
            plain("age", Scope.VALIDATORS, new Age()),
            call("nondeterministic-call", "abcdefghijklmnopqrstuvwxyz", "0123456789", "aEbcdEfghijklm"),
            call("slow-call", "S", "aSbcdefghijklm"),
            new FaultType("slow-links", Scope.CLUSTER, false, 1_000, 1_000, 10_000, SlowLinks::new),
            lie(SyncLie.FALSE_HEIGHT),
            lie(SyncLie.FALSE_PRUNING),
            lie(SyncLie.WITHHELD_SNAPSHOT),
            lie(SyncLie.DRIPPED_SNAPSHOT),
            finalPhase("mixed-retention"),
            finalPhase("long-absence"),
            finalPhase("late-join"));

    private FaultCatalogue() {}

    private static FaultType plain(String name, Scope scope, Fault fault) {
        return new FaultType(name, scope, false, 0, 0, 0, value -> fault);
    }

    private static FaultType losingVotes(String name, Fault fault) {
        return new FaultType(name, Scope.MACHINE, true, 0, 0, 0, value -> fault);
    }

    private static FaultType lie(SyncLie lie) {
        Fault fault = new LyingSyncPeer(lie);
        return new FaultType(fault.name(), Scope.SYNC, true, 0, 0, 0, value -> fault);
    }

    private static FaultType finalPhase(String name) {
        return plain(name, Scope.SYNC, new FinalPhaseFault(name));
    }

    private static FaultType rules(String name, Consumer<SimOperators> change) {
        return plain(name, Scope.RULES, new RulesChange(name, change));
    }

    private static FaultType call(String name, String... variants) {
        return plain(name, Scope.CALLS, new UncheckedCall(name, List.of(variants)));
    }

    private static FaultType change(Kind kind) {
        MembershipChange change = new MembershipChange(kind);
        return plain(change.name(), Scope.VALIDATORS, change);
    }

    /** All fault types. Add new ones at the end, since the order determines what a seed generates. */
    public static List<FaultType> types() {
        return TYPES;
    }

    /**
     * Returns the fault type with the given name.
     *
     * @throws IllegalArgumentException if the name is unknown; the message lists the valid names
     */
    public static FaultType type(String name) {
        return TYPES.stream()
                .filter(type -> type.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no fault \"" + name + "\"; known are "
                        + TYPES.stream().map(FaultType::name).collect(Collectors.joining(", "))));
    }

    /** Formats a fault for {@link #parse}: its name, and its parameter if it has one. */
    public static String text(Fault fault) {
        if (!type(fault.name()).hasValue()) {
            return fault.name();
        }
        double value = fault.value();
        return fault.name() + "="
                + (value == Math.rint(value) ? String.format(Locale.ROOT, "%.0f", value) : Double.toString(value));
    }

    /**
     * Parses a fault, such as {@code partition} or {@code loss=0.2}.
     *
     * @throws IllegalArgumentException if the text is invalid; the message states what is accepted
     */
    public static Fault parse(String text) {
        int equals = text.indexOf('=');
        FaultType type = type(equals < 0 ? text : text.substring(0, equals));
        if (equals < 0) {
            return type.createDefault();
        }
        if (!type.hasValue()) {
            throw new IllegalArgumentException(type.name() + " takes no number: use \"" + type.name() + "\"");
        }
        double value;
        try {
            value = Double.parseDouble(text.substring(equals + 1));
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(text + ": what follows = is not a number", e);
        }
        if (!(value >= type.min() && value <= type.max())) {
            throw new IllegalArgumentException(
                    type.name() + " must be from " + type.min() + " to " + type.max() + ", not " + value);
        }
        return type.factory().apply(value);
    }
}
