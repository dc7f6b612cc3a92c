package org.tallystick.contract.registry;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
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
import org.tallystick.internal.contract.ReleaseRules;
import org.tallystick.internal.contract.SystemContext;
import org.tallystick.internal.schema.SchemaEvolution;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractCode;
import org.tallystick.model.ContractId;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.MaxBytes;
import org.tallystick.model.Parameters;
import org.tallystick.model.PublicKey;
import org.tallystick.model.ValidatorSet;

/**
 * The built-in contract through which contracts and the protocol change on a running ledger.
 *
 * <p>A governor uploads the code in {@linkplain UploadPart parts}, and the governors decide on a {@link Release} that names its
 * hash. None of it runs until then. Each validator's node that consents loads the code, and announces that by itself. Once a
 * quorum has, and the height has come, the version executes the next block.
 */
public final class RegistryContract extends RecordContract {
    /** The name under which a genesis lists it. */
    public static final ContractId ID = Genesis.REGISTRY_CONTRACT;

    /** The version of this behaviour. */
    public static final int VERSION = 1;

    private static final int MAX_COMING = 16;
    private static final String RELEASE = "release";
    private static final String CANCELLATION = "cancellation";

    /** How often a validator can take back its announcement of one version in a closed or hybrid network. */
    private static final int MAX_WITHDRAWALS = 2;

    /**
     * A governor adds the next part of some {@linkplain ContractCode#encode encoded code} to its own upload. It can have 8
     * uploads that are not released, with 4 MiB together.
     *
     * @param code the hash of the whole; the last part reverts unless the whole has it
     * @param size of the whole in bytes, at most {@link ContractCode#MAX_BYTES}
     * @param offset the bytes that were uploaded before
     * @param bytes at most {@link #MAX_BYTES}, and at least {@link #MIN_BYTES} unless they are the last
     */
    @Label(in = "en", value = "Upload a part of the code {code}.")
    @Label(in = "nl", value = "Upload een deel van de code {code}.")
    public record UploadPart(
            Hash code,
            int size,
            int offset,
            @MaxBytes(UploadPart.MAX_BYTES) Bytes bytes) implements Call<Void> {
        /** The fewest bytes in a part but the last. It bounds what reading code costs. */
        public static final int MIN_BYTES = 1 << 10;

        /** The most bytes in a part. */
        public static final int MAX_BYTES = 60 << 10;

        /** Room in a transaction for all but the part: the other fields, and the signatures of an account with many keys. */
        private static final int FRAME_BYTES = 2_560;

        /** The most bytes in a part that fits a transaction of a ledger. */
        public static int roomIn(Parameters parameters) {
            return Math.min(MAX_BYTES, parameters.maxTransactionBytes() - FRAME_BYTES);
        }

        /** Checks the bounds. */
        public UploadPart {
            long end = (long) offset + bytes.size();
            if (size > ContractCode.MAX_BYTES || offset < 0 || bytes.size() == 0 || end > size) {
                throw new IllegalArgumentException(
                        "a part lies within code of at most " + ContractCode.MAX_BYTES + " bytes");
            }
            if (end < size && bytes.size() < MIN_BYTES) {
                throw new IllegalArgumentException("every part but the last has at least " + MIN_BYTES + " bytes");
            }
        }
    }

    /**
     * Removes an upload that is not released. A governor removes its own and those of former governors; a proposal removes any.
     */
    @Label(in = "en", value = "Remove the upload of the code {code}.")
    @Label(in = "nl", value = "Verwijder de upload van de code {code}.")
    public record RemoveUpload(AccountId uploader, Hash code) implements Call<Void> {}

    /** The uploads of an account that are not released. */
    public record UploadsOf(AccountId uploader) implements Query<List<Upload>> {}

    /**
     * Code as far as a governor has uploaded it.
     *
     * @param code the hash of the whole, which is verified once it is complete
     * @param size of the whole, in bytes
     * @param received so far, in bytes
     * @param parts how many it has come in
     */
    public record Upload(AccountId uploader, Hash code, int size, int received, int parts) {
        /** Whether all of it is on the ledger. */
        public boolean isComplete() {
            return received == size;
        }

        Upload with(Bytes part) {
            return new Upload(uploader, code, size, received + part.size(), parts + 1);
        }

        PartKey key(int index) {
            return new PartKey(uploader, code, index);
        }

        List<PartKey> keys() {
            return IntStream.range(0, parts).mapToObj(this::key).toList();
        }
    }

    /** All uploads that are not released. */
    public record Uploads(List<Upload> all) {}

    /** The key of a part; {@code index} counts from 0. */
    public record PartKey(AccountId uploader, Hash code, int index) {}

    /**
     * Code that is coming or in force.
     *
     * @param upload where its parts are
     * @param approvers the governors that approved the release, the proposer first; their nodes need no further consent
     */
    public record ReleasedCode(Upload upload, List<AccountId> approvers) {}

    /** Takes back a release that is not in force yet; only in a proposal. */
    @Label(in = "en", value = "Cancel the coming version of {name}.")
    @Label(in = "nl", value = "Annuleer de komende versie van {name}.")
    public record CancelRelease(@MaxBytes(64) String name) implements Call<Void> {}

    /**
     * A validator says whether its node has loaded a coming version. Sent by the account of its voting key.
     *
     * @param release as the governors decided it
     * @param carries false takes an announcement back
     */
    public record Announce(Release release, boolean carries) implements Call<Void> {}

    /** The versions in force and to come. */
    public record AllVersions() implements Query<Versions> {}

    /** How far the coming version of a contract has got. */
    public record ProgressOf(@MaxBytes(64) String name) implements Query<Progress> {}

    /**
     * What a coming version has of what it needs.
     *
     * @param carriers the voting keys of the validators that have announced it
     * @param withdrawals the voting keys that have taken an announcement back, once for each time up to twice
     */
    public record Progress(List<PublicKey> carriers, List<PublicKey> withdrawals) {
        static final Progress NONE = new Progress(List.of(), List.of());

        boolean mayWithdraw(PublicKey key) {
            return withdrawals.stream().filter(key::equals).count() < MAX_WITHDRAWALS;
        }

        /** The same without the keys of former validators, so that the lists stay bounded. */
        Progress countingOnly(ValidatorSet validators) {
            Predicate<PublicKey> votes = key -> validators.indexOf(key).isPresent();
            return new Progress(
                    carriers.stream().filter(votes).toList(),
                    withdrawals.stream().filter(votes).toList());
        }

        Progress announcedBy(PublicKey key) {
            List<PublicKey> nextCarriers = new ArrayList<>(carriers);
            nextCarriers.remove(key);
            nextCarriers.add(key);
            return new Progress(nextCarriers, withdrawals);
        }

        Progress withdrawnBy(PublicKey key) {
            List<PublicKey> nextCarriers = new ArrayList<>(carriers);
            List<PublicKey> nextWithdrawals = new ArrayList<>(withdrawals);
            boolean wasCarrier = nextCarriers.remove(key);
            if (wasCarrier && mayWithdraw(key)) {
                nextWithdrawals.add(key);
            }
            return new Progress(nextCarriers, nextWithdrawals);
        }
    }

    /** The governors have decided on a version. */
    public record Released(Release release) implements Event {}

    /** The governors have taken a version back. */
    public record Cancelled(Release release) implements Event {}

    /** The sender may not make this call. */
    @Label(in = "en", value = "A governor uploads code, the governors release it together, and validators announce it.")
    @Label(
            in = "nl",
            value = "Een bestuurder uploadt code, de bestuurders brengen die samen uit, en validators melden die.")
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
    @Label(in = "en", value = "A ledger has at most 256 contracts of 1,000 versions each, and 16 coming versions.")
    @Label(
            in = "nl",
            value = "Een grootboek heeft hoogstens 256 contracten met elk 1.000 versies, en 16 komende versies.")
    public record RegistryFull() implements Reason {}

    /** No version with this name, number and code is coming. */
    @Label(in = "en", value = "No such version of {name} is coming.")
    @Label(in = "nl", value = "Zo een versie van {name} komt er niet aan.")
    public record UnknownRelease(@MaxBytes(64) String name) implements Reason {}

    /** No governor has uploaded code with this hash, or the upload was removed. */
    @Label(in = "en", value = "The code {code} is not uploaded.")
    @Label(in = "nl", value = "De code {code} is niet geüpload.")
    public record CodeNotUploaded(Hash code) implements Reason {}

    /** Parts of the code are missing. */
    @Label(in = "en", value = "Only {received} of the {size} bytes of the code {code} are uploaded.")
    @Label(in = "nl", value = "Slechts {received} van de {size} bytes van de code {code} zijn geüpload.")
    public record CodeIncomplete(Hash code, int received, int size) implements Reason {}

    /** The part does not continue the sender's upload. */
    @Label(in = "en", value = "The next part begins at byte {offset} of {size}.")
    @Label(in = "nl", value = "Het volgende deel begint bij byte {offset} van {size}.")
    public record UnexpectedPart(int offset, int size) implements Reason {}

    /** The uploaded bytes do not have the stated hash. */
    @Label(
            in = "en",
            value = "The uploaded bytes have the hash {found}, not {stated}. Remove the upload, and begin again.")
    @Label(
            in = "nl",
            value = "De geüploade bytes hebben de hash {found}, niet {stated}. Verwijder de upload en begin opnieuw.")
    public record WrongHash(Hash stated, Hash found) implements Reason {}

    /** The uploaded bytes are not an encoded {@link ContractCode}. */
    @Label(in = "en", value = "The bytes with the hash {code} are not the code of a contract.")
    @Label(in = "nl", value = "De bytes met de hash {code} zijn geen code van een contract.")
    public record MalformedCode(Hash code) implements Reason {}

    /** The code is coming or in force, and needs no upload. */
    @Label(in = "en", value = "The code {code} is released already.")
    @Label(in = "nl", value = "De code {code} is al uitgebracht.")
    public record AlreadyReleased(Hash code) implements Reason {}

    /** The sender, or all governors together, have no room for another upload. */
    @Label(in = "en", value = "A governor has at most 8 uploads with 4 MiB together. Remove one with RemoveUpload.")
    @Label(
            in = "nl",
            value = "Een bestuurder heeft hoogstens 8 uploads van samen 4 MiB. Verwijder er een met RemoveUpload.")
    public record TooManyUploads() implements Reason {}

    /** The release of a contract that is not built in names no code. */
    @Label(in = "en", value = "The release of {name} needs the hash of its code.")
    @Label(in = "nl", value = "Voor het uitbrengen van {name} is de hash van de code nodig.")
    public record CodeNeeded(@MaxBytes(64) String name) implements Reason {}

    /** The code is of another contract or version than the release says. */
    @Label(in = "en", value = "The code is that of version {version} of {name}.")
    @Label(in = "nl", value = "De code is die van versie {version} van {name}.")
    public record OtherCode(@MaxBytes(64) String name, int version) implements Reason {}

    /** The schema is unreadable, or would change the meaning of what was written; a preview says where. */
    @Label(in = "en", value = "The schema of {name} is malformed, or does not fit its earlier versions.")
    @Label(in = "nl", value = "Het schema van {name} is ongeldig, of past niet bij de eerdere versies.")
    public record SchemaConflict(@MaxBytes(64) String name) implements Reason {}

    /** The key of a coming version. */
    public record Name(@MaxBytes(64) String name) {}

    final StateValue<Versions> versions = value("versions", Versions.class);
    final StateMap<Name, Progress> progress = lookup("progress", Name.class, Progress.class);
    final CodeTables code = new CodeTables(
            value("uploads", Uploads.class),
            lookup("parts", PartKey.class, Bytes.class),
            lookup("released", Hash.class, ReleasedCode.class));

    /** Without state of its own. */
    public RegistryContract() {
        super(ID.name(), VERSION);
        labels("en", RegistryLabels.ENGLISH);
        labels("nl", RegistryLabels.DUTCH);
        act(UploadPart.class, this::upload);
        act(RemoveUpload.class, this::removeUpload);
        act(Release.class, this::release);
        act(CancelRelease.class, this::cancel);
        act(Announce.class, this::announce);
        query(AllVersions.class, (all, state) -> RegistryState.versions(state));
        query(ProgressOf.class, (of, state) -> RegistryState.progress(state, of.name()));
        query(
                UploadsOf.class,
                (of, state) -> code.unreleased(state).stream()
                        .filter(upload -> upload.uploader().equals(of.uploader()))
                        .toList());
    }

    private void upload(UploadPart part, CallContext context) throws ContractRevert {
        require(isGovernor(context.sender(), context), new WrongSender());
        code.append(part, context);
    }

    private void removeUpload(RemoveUpload call, CallContext context) throws ContractRevert {
        AccountId sender = context.sender();
        boolean isOwnOrAbandoned = sender.equals(call.uploader()) || !isGovernor(call.uploader(), context);
        require(
                sender.equals(GovernanceContract.ACCOUNT) || (isGovernor(sender, context) && isOwnOrAbandoned),
                new WrongSender());
        code.remove(call.uploader(), call.code(), context);
    }

    private static boolean isGovernor(AccountId account, CallContext context) {
        return ((SystemContext) context)
                .config()
                .governance()
                .flatMap(governance -> governance.find(account))
                .isPresent();
    }

    private void release(Release release, CallContext context) throws ContractRevert {
        requireGovernors(context);
        Versions all = RegistryState.versions(context);
        requireFittingKind(release);
        context.requireNotOvertaken(CANCELLATION, subjectOf(release));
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
        if (release.code().isPresent()) {
            takeCode(release, (SystemContext) context);
        }
        versions.set(context, all.with(release));
        context.noteAct(RELEASE, Bytes.utf8(release.name()));
        context.emit(new Released(release));
    }

    private static void requireGovernors(CallContext context) throws ContractRevert {
        require(context.sender().equals(GovernanceContract.ACCOUNT), new WrongSender());
    }

    /** Contracts of the library and the protocol have no code, and all others have. */
    private static void requireFittingKind(Release release) throws ContractRevert {
        if (release.isProtocol() || ReleaseRules.isBuiltIn(release.name())) {
            boolean isPossible = release.isProtocol() || ReleaseRules.canBeAdded(release.name(), release.version());
            require(isPossible && release.code().isEmpty(), new PartOfProtocol(release.name()));
        } else {
            require(release.code().isPresent(), new CodeNeeded(release.name()));
        }
    }

    /** The check of the classes has no part in this: a later library may judge them otherwise, and receipts must not change. */
    private void takeCode(Release release, SystemContext context) throws ContractRevert {
        ContractCode taken = code.take(release.code().orElseThrow(), context.approvers(), context);
        require(release.isOf(taken), new OtherCode(taken.id().name(), taken.version()));
        List<Bytes> past = context.schemasEverInForce(taken.id());
        require(past.size() < ReleaseRules.MAX_VERSIONS, new RegistryFull());
        require(
                SchemaEvolution.problems(past, taken.id(), taken.version(), taken.schema())
                        .isEmpty(),
                new SchemaConflict(release.name()));
    }

    private void cancel(CancelRelease call, CallContext context) throws ContractRevert {
        requireGovernors(context);
        Versions all = RegistryState.versions(context);
        Release release = all.next(call.name()).orElseThrow(() -> new ContractRevert(new UnknownRelease(call.name())));
        context.requireNotOvertaken(RELEASE, Bytes.utf8(call.name())); // its proposers meant an earlier one
        versions.set(context, all.without(release));
        progress.remove(context, new Name(call.name()));
        release.code().ifPresent(hash -> code.stateKeys(context, hash).forEach(context::delete));
        context.noteAct(CANCELLATION, subjectOf(release));
        context.emit(new Cancelled(release));
    }

    /** Without the height. A cancellation overtakes no proposal of other code, which may be the mend. */
    private Bytes subjectOf(Release release) {
        return codec().encode(release.from(0));
    }

    private void announce(Announce call, CallContext context) throws ContractRevert {
        ValidatorSet validators = ((SystemContext) context).config().validators();
        PublicKey key = RegistryState.votingKey(validators, context.sender())
                .orElseThrow(() -> new ContractRevert(new WrongSender()));
        String name = call.release().name();
        require(RegistryState.versions(context).coming().contains(call.release()), new UnknownRelease(name));
        Progress before = RegistryState.progress(context, name).countingOnly(validators);
        progress.put(context, new Name(name), call.carries() ? before.announcedBy(key) : before.withdrawnBy(key));
    }
}
