package org.tallystick.contract.registry;

import java.util.ArrayList;
import java.util.List;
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
    private static final List<String> FROM_GENESIS = List.of("governance", "members", "registry");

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
            @MaxBytes(MAX_SCHEMA) Bytes schema) implements Call<Void> {}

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
        boolean mayWithdraw(PublicKey key) {
            return withdrawals.stream().filter(key::equals).count() < MAX_WITHDRAWALS;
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
        require(context.sender().equals(GovernanceContract.ACCOUNT), new WrongSender());
        Versions all = RegistryState.versions(context);
        String name = release.name();
        int now = release.isProtocol()
                ? ((SystemContext) context).config().parameters().protocol()
                : all.versionOf(name);
        require(
                !FROM_GENESIS.contains(name) && (release.version() == 1 || !ADDED_ONCE.contains(name)),
                new PartOfProtocol(name));
        require(release.version() > now, new NotNewer(now));
        int next = all.next(name).map(Release::version).orElse(0);
        require(next == 0, new ReleaseUnderWay(next));
        boolean fits = now > 0 || all.inForce().size() + all.coming().size() < Genesis.MAX_CONTRACTS;
        require(fits && all.coming().size() < MAX_COMING, new RegistryFull());
        versions.set(context, all.with(release));
        context.emit(new Released(release));
    }

    private void cancel(CancelRelease call, CallContext context) throws ContractRevert {
        require(context.sender().equals(GovernanceContract.ACCOUNT), new WrongSender());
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
        List<PublicKey> carriers = new ArrayList<>(before.carriers());
        carriers.removeIf(
                other -> other.equals(key) || validators.indexOf(other).isEmpty());
        if (call.carries()) {
            carriers.add(key);
        }
        List<PublicKey> withdrawals = new ArrayList<>(before.withdrawals());
        withdrawals.removeIf(other -> validators.indexOf(other).isEmpty());
        if (!call.carries() && before.carriers().contains(key) && before.mayWithdraw(key)) {
            withdrawals.add(key);
        }
        boolean supplies = !before.hasSchema()
                && Sha256.hash(call.schema()).equals(call.release().schema());
        if (supplies) {
            schemas.put(context, new Name(name), call.schema());
        }
        progress.put(context, new Name(name), new Progress(carriers, before.hasSchema() || supplies, withdrawals));
    }
}
