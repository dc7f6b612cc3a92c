package org.tallystick.contract.registry;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.tallystick.contract.Call;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Event;
import org.tallystick.contract.Label;
import org.tallystick.contract.Query;
import org.tallystick.contract.Reason;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.StateValue;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.crypto.Sha256;
import org.tallystick.internal.contract.SystemContext;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Genesis;
import org.tallystick.model.MaxBytes;
import org.tallystick.model.PublicKey;
import org.tallystick.model.ValidatorSet;

/**
 * The built-in contract through which contracts and the protocol change on a running ledger.
 *
 * <p>The governors decide on a {@link Release}. Each validator's node announces by itself that it carries the version. Once a
 * quorum has, and the height has come, the version executes the next block.
 */
public final class RegistryContract extends RecordContract {
    /** The name under which a genesis lists it. */
    public static final ContractId ID = Genesis.REGISTRY_CONTRACT;

    /** The version of this behaviour. */
    public static final int VERSION = 1;

    /** The most bytes in the schema of a released contract. */
    public static final int MAX_SCHEMA = 65_000;

    private static final int MAX_COMING = 16;

    /** How often a validator can take back its announcement of one version in a closed or hybrid network. */
    private static final int MAX_WITHDRAWALS = 2;

    /** Nodes read the state of these themselves, so they change only with the protocol. */
    private static final List<String> FROM_GENESIS = List.of("batch", "governance", "members", "registry");

    /** A ledger may add these later, but then they too change only with the protocol. */
    private static final List<String> ADDED_ONCE = List.of("access", "accounts", "attachments");

    /** Takes back a release that is not in force yet; only in a proposal. */
    @Label(in = "en", value = "Cancel the coming version of {name}.")
    @Label(in = "nl", value = "Annuleer de komende versie van {name}.")
    public record CancelRelease(@MaxBytes(64) String name) implements Call<Void> {}

    /**
     * A validator says whether its node carries a coming version. Sent by the account of its voting key.
     *
     * @param release as the governors decided it
     * @param carries false takes an announcement back
     * @param schema kept if it is the released one; may be empty once the ledger has it
     */
    public record Announce(
            Release release,
            boolean carries,
            @MaxBytes(MAX_SCHEMA) Bytes schema) implements Call<Void> {
        boolean hasReleasedSchema() {
            return Sha256.hash(schema).equals(release.schema());
        }
    }

    /** The versions in force and to come. */
    public record AllVersions() implements Query<Versions> {}

    /** How far the coming version of a contract has got. */
    public record ProgressOf(@MaxBytes(64) String name) implements Query<Progress> {}

    /**
     * What a coming version has of what it needs.
     *
     * @param carriers the voting keys of the validators that have announced it
     * @param hasSchema whether one of them has supplied the released schema
     * @param withdrawals the voting keys that have taken an announcement back, once for each time up to twice
     */
    public record Progress(List<PublicKey> carriers, boolean hasSchema, List<PublicKey> withdrawals) {
        static final Progress NONE = new Progress(List.of(), false, List.of());

        boolean mayWithdraw(PublicKey key) {
            return withdrawals.stream().filter(key::equals).count() < MAX_WITHDRAWALS;
        }

        /** The same without the keys of former validators, so that the lists stay bounded. */
        Progress countingOnly(ValidatorSet validators) {
            Predicate<PublicKey> votes = key -> validators.indexOf(key).isPresent();
            return new Progress(
                    carriers.stream().filter(votes).toList(),
                    hasSchema,
                    withdrawals.stream().filter(votes).toList());
        }

        Progress announcedBy(PublicKey key) {
            List<PublicKey> nextCarriers = new ArrayList<>(carriers);
            nextCarriers.remove(key);
            nextCarriers.add(key);
            return new Progress(nextCarriers, hasSchema, withdrawals);
        }

        Progress withdrawnBy(PublicKey key) {
            List<PublicKey> nextCarriers = new ArrayList<>(carriers);
            List<PublicKey> nextWithdrawals = new ArrayList<>(withdrawals);
            boolean wasCarrier = nextCarriers.remove(key);
            if (wasCarrier && mayWithdraw(key)) {
                nextWithdrawals.add(key);
            }
            return new Progress(nextCarriers, hasSchema, nextWithdrawals);
        }

        Progress withSchema() {
            return new Progress(carriers, true, withdrawals);
        }
    }

    /** The governors have decided on a version. */
    public record Released(Release release) implements Event {}

    /** The governors have taken a version back. */
    public record Cancelled(Release release) implements Event {}

    /** The sender may not make this call. */
    @Label(in = "en", value = "The governors release a version together, and validators announce it.")
    @Label(in = "nl", value = "De bestuurders brengen samen een versie uit, en validators melden die.")
    public record WrongSender() implements Reason {}

    /** The version is not above the one in force. */
    @Label(in = "en", value = "Version {version} is in force; a release needs a higher one.")
    @Label(in = "nl", value = "Versie {version} geldt al; een nieuwe versie moet hoger zijn.")
    public record NotNewer(int version) implements Reason {}

    /** Another version of the contract comes first. */
    @Label(in = "en", value = "Version {version} is coming. Wait for it, or cancel it.")
    @Label(in = "nl", value = "Versie {version} komt eraan. Wacht daarop, of annuleer die.")
    public record ReleaseUnderWay(int version) implements Reason {}

    /** The contract is part of the ledger's own rules. */
    @Label(in = "en", value = "The contract {name} changes only with the protocol.")
    @Label(in = "nl", value = "Het contract {name} verandert alleen met het protocol.")
    public record PartOfProtocol(@MaxBytes(64) String name) implements Reason {}

    /** The registry has no room. */
    @Label(in = "en", value = "A ledger has at most 256 contracts, and 16 coming versions.")
    @Label(in = "nl", value = "Een grootboek heeft hoogstens 256 contracten en 16 komende versies.")
    public record RegistryFull() implements Reason {}

    /** No version with this name, number and fingerprint is coming. */
    @Label(in = "en", value = "No such version of {name} is coming.")
    @Label(in = "nl", value = "Zo een versie van {name} komt er niet aan.")
    public record UnknownRelease(@MaxBytes(64) String name) implements Reason {}

    /** The key of a coming version. */
    public record Name(@MaxBytes(64) String name) {}

    final StateValue<Versions> versions = value("versions", Versions.class);
    final StateMap<Name, Progress> progress = lookup("progress", Name.class, Progress.class);
    final StateMap<Name, Bytes> schemas = lookup("comingSchemas", Name.class, Bytes.class);

    /** Without state of its own. */
    public RegistryContract() {
        super(ID.name(), VERSION);
        act(Release.class, this::release);
        act(CancelRelease.class, this::cancel);
        act(Announce.class, this::announce);
        query(AllVersions.class, (all, state) -> RegistryState.versions(state));
        query(ProgressOf.class, (of, state) -> RegistryState.progress(state, of.name()));
    }

    private void release(Release release, CallContext context) throws ContractRevert {
        requireGovernors(context);
        Versions all = RegistryState.versions(context);
        require(!isPartOfProtocol(release), new PartOfProtocol(release.name()));
        int inForce = release.isProtocol()
                ? ((SystemContext) context).config().parameters().protocol()
                : all.versionOf(release.name());
        require(release.version() > inForce, new NotNewer(inForce));
        Optional<Release> underWay = all.next(release.name());
        if (underWay.isPresent()) {
            throw new ContractRevert(new ReleaseUnderWay(underWay.get().version()));
        }
        boolean addsContract = inForce == 0;
        boolean hasRoomForContract = all.inForce().size() + all.coming().size() < Genesis.MAX_CONTRACTS;
        require(!addsContract || hasRoomForContract, new RegistryFull());
        require(all.coming().size() < MAX_COMING, new RegistryFull());
        versions.set(context, all.with(release));
        context.emit(new Released(release));
    }

    private static void requireGovernors(CallContext context) throws ContractRevert {
        require(context.sender().equals(GovernanceContract.ACCOUNT), new WrongSender());
    }

    private static boolean isPartOfProtocol(Release release) {
        return FROM_GENESIS.contains(release.name()) || (ADDED_ONCE.contains(release.name()) && release.version() != 1);
    }

    private void cancel(CancelRelease call, CallContext context) throws ContractRevert {
        requireGovernors(context);
        Versions all = RegistryState.versions(context);
        Release release = all.next(call.name()).orElseThrow(() -> new ContractRevert(new UnknownRelease(call.name())));
        versions.set(context, all.without(release));
        progress.remove(context, new Name(call.name()));
        schemas.remove(context, new Name(call.name()));
        context.emit(new Cancelled(release));
    }

    private void announce(Announce call, CallContext context) throws ContractRevert {
        ValidatorSet validators = ((SystemContext) context).config().validators();
        PublicKey key = RegistryState.votingKey(validators, context.sender())
                .orElseThrow(() -> new ContractRevert(new WrongSender()));
        String name = call.release().name();
        require(RegistryState.versions(context).coming().contains(call.release()), new UnknownRelease(name));
        Progress before = RegistryState.progress(context, name);
        Progress after = before.countingOnly(validators);
        after = call.carries() ? after.announcedBy(key) : after.withdrawnBy(key);
        if (!before.hasSchema() && call.hasReleasedSchema()) {
            schemas.put(context, new Name(name), call.schema());
            after = after.withSchema();
        }
        progress.put(context, new Name(name), after);
    }
}
