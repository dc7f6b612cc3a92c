package org.tallystick.contract.registry;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.tallystick.contract.Call;
import org.tallystick.contract.Label;
import org.tallystick.model.ContractCode;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.model.MaxBytes;
import org.tallystick.model.Parameters;

/**
 * Activates a new contract, contract version or protocol version. Allowed only in a proposal, and only once the code is
 * on-chain; {@code LedgerGovernance.release} uploads the code and submits the proposal.
 *
 * @param name the contract's id, or {@link #PROTOCOL}
 * @param version higher than the active version
 * @param code the {@linkplain ContractCode#hash hash} of the code; empty for a built-in contract and for the protocol
 * @param height of the first block that it executes; later if the validators are not ready by then
 * @param gracePeriod how long after its approval it waits for all validators to announce it; afterwards a quorum suffices.
 *     From zero to {@link #DEFAULT_GRACE_PERIOD}, which applies if it is empty
 */
@Label(in = "en", value = "Activate version {version} of {name} from block {height}.")
@Label(in = "nl", value = "Laat versie {version} van {name} ingaan vanaf blok {height}.")
public record Release(
        @MaxBytes(64) String name, int version, Optional<Hash> code, long height, Optional<Duration> gracePeriod)
        implements Call<Void> {
    /** The name that denotes the protocol; no contract can have it. */
    public static final String PROTOCOL = "the protocol";

    /** The default and maximum grace period: one day. */
    public static final Duration DEFAULT_GRACE_PERIOD = Duration.ofDays(1);

    /** Checks name, height and grace period. */
    public Release {
        Objects.requireNonNull(code, "code");
        name = name.equals(PROTOCOL) ? name : new ContractId(name).name();
        if (height < 0) {
            throw new IllegalArgumentException("a height is at least 0, not " + height);
        }
        Duration period = gracePeriod.orElse(DEFAULT_GRACE_PERIOD);
        if (period.isNegative() || period.compareTo(DEFAULT_GRACE_PERIOD) > 0) {
            throw new IllegalArgumentException("a grace period is between zero and 24 hours, not " + period);
        }
    }

    /** Creates a release with the default grace period. */
    public Release(String name, int version, Optional<Hash> code, long height) {
        this(name, version, code, height, Optional.empty());
    }

    /** Creates a release that takes effect once all validators have announced it, or a quorum after one day. */
    public static Release of(ContractCode code) {
        return new Release(code.id().name(), code.version(), Optional.of(code.hash()), 0);
    }

    /**
     * Adds {@code access}, {@code accounts}, {@code approvals}, {@code attachments}, {@code bridge}, {@code kv}, {@code log} or
     * {@code token} to a ledger that lacks it.
     */
    public static Release builtIn(ContractId contract) {
        return new Release(contract.name(), 1, Optional.empty(), 0);
    }

    /** Upgrades {@link Parameters#protocol()}, which starts a new epoch. */
    public static Release protocol(int number, long height) {
        return new Release(PROTOCOL, number, Optional.empty(), height);
    }

    /** Returns a copy that does not take effect below the given height. */
    public Release from(long firstBlock) {
        return new Release(name, version, code, firstBlock, gracePeriod);
    }

    /**
     * Returns a copy with a shorter grace period, for an urgent release. Nodes that are not ready when it ends stall.
     *
     * @throws IllegalArgumentException if the period is negative or exceeds {@link #DEFAULT_GRACE_PERIOD}
     */
    public Release withGracePeriod(Duration period) {
        return new Release(name, version, code, height, Optional.of(period));
    }

    /** Whether the code's name and version match this release. */
    public boolean isOf(ContractCode declared) {
        return name.equals(declared.id().name()) && version == declared.version();
    }

    /** Returns whether this is a protocol upgrade. */
    public boolean isProtocol() {
        return name.equals(PROTOCOL);
    }
}
