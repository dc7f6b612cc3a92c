package org.tallystick.contract.registry;

import java.time.Instant;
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
import org.tallystick.internal.common.contract.Decision;
import org.tallystick.internal.common.contract.ReleaseRules;
import org.tallystick.internal.common.contract.SystemContext;
import org.tallystick.internal.common.schema.SchemaEvolution;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractCode;
import org.tallystick.model.ContractId;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.MaxBytes;
import org.tallystick.model.Parameters;
import org.tallystick.model.PublicKey;
import org.tallystick.model.Validator;
import org.tallystick.model.ValidatorSet;
import org.tallystick.support.Experimental;

/**
 * Built-in contract for deploying and upgrading contracts, and upgrading the protocol, on a running ledger.
 *
 * <p>A governor uploads the code in {@linkplain UploadPart parts}, and the governors approve a {@link Release} with its hash.
 * No code runs before that. Each consenting validator node then loads the code and announces it automatically. The version
 * takes effect at its height once all validators have announced it, or a quorum after the release's grace period.
 */
public final class RegistryContract extends RecordContract {
    /** The contract id. */
    public static final ContractId ID = Genesis.REGISTRY_CONTRACT;

    /** The contract version. */
    public static final int VERSION = 1;

    private static final int MAX_PENDING = 16;
    private static final String RELEASE = "release";
    private static final String CANCELLATION = "cancellation";

    /** Maximum number of times that a validator can retract its announcement of a version in a closed or hybrid network. */
    private static final int MAX_WITHDRAWALS = 2;

    /**
     * Appends a chunk of {@linkplain ContractCode#encode encoded code} to the sending governor's upload. A governor can have 8
     * unreleased uploads, with 4 MiB in total.
     *
     * @param code the hash of the complete code; the last part reverts on a mismatch
     * @param size the total size in bytes, at most {@link ContractCode#MAX_BYTES}
     * @param offset the number of bytes already uploaded
     * @param bytes at most {@link #MAX_BYTES}, and at least {@link #MIN_BYTES} except in the last part
     */
    @Label(in = "en", value = "Upload a part of the code {code}.")
    @Label(in = "nl", value = "Upload een deel van de code {code}.")
    @Experimental
    public record UploadPart(
            Hash code,
            int size,
            int offset,
            @MaxBytes(UploadPart.MAX_BYTES) Bytes bytes) implements Call<Void> {
        /** Minimum size of every part but the last, in bytes. Bounds the cost of reading code. */
        public static final int MIN_BYTES = 1 << 10;

        /** Maximum size of a part, in bytes. */
        public static final int MAX_BYTES = 60 << 10;

        /** Transaction overhead: the other fields, and the signatures of an account with many keys. */
        private static final int OVERHEAD_BYTES = 2_560;

        /** Returns the maximum part size that fits in a transaction under these parameters. */
        public static int maxBytesFor(Parameters parameters) {
            return Math.min(MAX_BYTES, parameters.maxTransactionBytes() - OVERHEAD_BYTES);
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
     * Removes an unreleased upload. A governor can remove its own uploads and those of former governors; a proposal can remove
     * any.
     */
    @Label(in = "en", value = "Remove the upload of the code {code}.")
    @Label(in = "nl", value = "Verwijder de upload van de code {code}.")
    @Experimental
    public record RemoveUpload(AccountId uploader, Hash code) implements Call<Void> {}

    /** Returns an account's unreleased uploads. */
    @Experimental
    public record UploadsOf(AccountId uploader) implements Query<List<Upload>> {}

    /**
     * A governor's complete or partial upload.
     *
     * @param code the hash of the complete code, verified on completion
     * @param size the total size, in bytes
     * @param received the bytes received so far
     * @param parts the number of parts received
     */
    @Experimental
    public record Upload(AccountId uploader, Hash code, int size, int received, int parts) {
        /** Whether all parts have been uploaded. */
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

    /** All unreleased uploads. */
    record Uploads(List<Upload> all) {}

    /** Table key for an uploaded part; {@code index} is zero-based. */
    record PartKey(AccountId uploader, Hash code, int index) {}

    /**
     * Pending or active code.
     *
     * @param upload where its parts are
     * @param proposal the id of the proposal that released it
     * @param approvers the governors that approved the release, even after it passed; their nodes need no further consent
     */
    record ReleasedCode(Upload upload, Hash proposal, List<AccountId> approvers) {}

    /** The releases of an executed proposal. */
    record Releases(List<Release> all) {}

    /** Returns the releases of an executed proposal, which governors can still approve; empty for any other id. */
    @Experimental
    public record ReleasesOf(Hash proposal) implements Query<List<Release>> {}

    /** Returns the id of the proposal that released pending or active code. */
    @Experimental
    public record ProposalOfCode(Hash code) implements Query<Optional<Hash>> {}

    /** Cancels a pending release. Allowed only in a proposal. */
    @Label(in = "en", value = "Cancel the pending version of {name}.")
    @Label(in = "nl", value = "Annuleer de komende versie van {name}.")
    public record CancelRelease(@MaxBytes(64) String name) implements Call<Void> {}

    /**
     * Announces whether a validator's node has loaded a pending version. Sent by the account of its voting key.
     *
     * @param release the approved release
     * @param carries false retracts an announcement
     */
    @Experimental
    public record Announce(Release release, boolean carries) implements Call<Void> {}

    /**
     * Records that a grace period has elapsed. Validators send it automatically, because an idle ledger would otherwise produce
     * no block that activates the release.
     */
    @Experimental
    public record EndGracePeriod(Release release) implements Call<Void> {}

    /** Returns the active and pending versions. */
    public record AllVersions() implements Query<Versions> {}

    /** Returns the activation progress of a contract's pending version. */
    public record ProgressOf(@MaxBytes(64) String name) implements Query<Progress> {}

    /**
     * The activation progress of a pending version.
     *
     * @param carriers the voting keys of the validators that have announced it
     * @param withdrawals the voting keys that have retracted an announcement, once per retraction and at most twice
     * @param graceEndsAt the block time from which a quorum suffices; empty without a grace period, or after {@link EndGracePeriod}
     */
    public record Progress(List<PublicKey> carriers, List<PublicKey> withdrawals, Optional<Instant> graceEndsAt) {
        static final Progress NONE = new Progress(List.of(), List.of(), Optional.empty());

        /** Returns whether the release still needs all validators at the given block time. */
        public boolean isInGracePeriod(Instant time) {
            return graceEndsAt.filter(time::isBefore).isPresent();
        }

        /** Returns the sorted names of the validators that have not announced the version. */
        public List<String> awaited(ValidatorSet validators) {
            return validators.validators().stream()
                    .filter(validator -> !carriers.contains(validator.key()))
                    .map(Validator::name)
                    .sorted()
                    .toList();
        }

        boolean mayWithdraw(PublicKey key) {
            return withdrawals.stream().filter(key::equals).count() < MAX_WITHDRAWALS;
        }

        /** Returns a copy without former validators, so that the lists stay bounded. */
        Progress countingOnly(ValidatorSet validators) {
            Predicate<PublicKey> votes = key -> validators.indexOf(key).isPresent();
            return new Progress(
                    carriers.stream().filter(votes).toList(),
                    withdrawals.stream().filter(votes).toList(),
                    graceEndsAt);
        }

        Progress announcedBy(PublicKey key) {
            List<PublicKey> nextCarriers = new ArrayList<>(carriers);
            nextCarriers.remove(key);
            nextCarriers.add(key);
            return new Progress(nextCarriers, withdrawals, graceEndsAt);
        }

        Progress withdrawnBy(PublicKey key) {
            List<PublicKey> nextCarriers = new ArrayList<>(carriers);
            List<PublicKey> nextWithdrawals = new ArrayList<>(withdrawals);
            boolean wasCarrier = nextCarriers.remove(key);
            if (wasCarrier && mayWithdraw(key)) {
                nextWithdrawals.add(key);
            }
            return new Progress(nextCarriers, nextWithdrawals, graceEndsAt);
        }
    }

    /** A release was approved. */
    @Experimental
    public record Released(Release release) implements Event {}

    /** A release was cancelled. */
    @Experimental
    public record Cancelled(Release release) implements Event {}

    /** The sender is not authorised to make this call. */
    @Label(in = "en", value = "A governor uploads code, the governors release it together, and validators announce it.")
    @Label(
            in = "nl",
            value = "Een bestuurder uploadt code, de bestuurders brengen die samen uit, en validators melden die.")
    @Experimental
    public record WrongSender() implements Reason {}

    /** The version is not higher than the active one. */
    @Label(in = "en", value = "Version {version} is active; a release needs a higher one.")
    @Label(in = "nl", value = "Versie {version} geldt al; een nieuwe versie moet hoger zijn.")
    @Experimental
    public record NotNewer(int version) implements Reason {}

    /** Another version of the contract is pending. */
    @Label(in = "en", value = "Version {version} is pending. Wait for it, or cancel it.")
    @Label(in = "nl", value = "Versie {version} komt eraan. Wacht daarop, of annuleer die.")
    @Experimental
    public record ReleaseUnderWay(int version) implements Reason {}

    /** The contract is part of the protocol. */
    @Label(in = "en", value = "The contract {name} changes only with the protocol.")
    @Label(in = "nl", value = "Het contract {name} verandert alleen met het protocol.")
    @Experimental
    public record PartOfProtocol(@MaxBytes(64) String name) implements Reason {}

    /** The registry is full. */
    @Label(in = "en", value = "A ledger has at most 256 contracts and 16 pending versions.")
    @Label(in = "nl", value = "Een grootboek heeft hoogstens 256 contracten en 16 komende versies.")
    record RegistryFull() implements Reason {}

    /** No version with this name, number and code is pending. */
    @Label(in = "en", value = "No such version of {name} is pending.")
    @Label(in = "nl", value = "Zo een versie van {name} komt er niet aan.")
    @Experimental
    public record UnknownRelease(@MaxBytes(64) String name) implements Reason {}

    /** The grace period has not elapsed yet. */
    @Label(in = "en", value = "The grace period of {name} has not elapsed yet.")
    @Label(in = "nl", value = "De wachttijd van {name} is nog niet verstreken.")
    record InGracePeriod(@MaxBytes(64) String name) implements Reason {}

    /** No governor has uploaded code with this hash, or the upload was removed. */
    @Label(in = "en", value = "The code {code} is not uploaded.")
    @Label(in = "nl", value = "De code {code} is niet geüpload.")
    @Experimental
    public record CodeNotUploaded(Hash code) implements Reason {}

    /** Parts of the code are missing. */
    @Label(in = "en", value = "Only {received} of the {size} bytes of the code {code} are uploaded.")
    @Label(in = "nl", value = "Slechts {received} van de {size} bytes van de code {code} zijn geüpload.")
    @Experimental
    public record CodeIncomplete(Hash code, int received, int size) implements Reason {}

    /** The part is not the next one in the sender's upload. */
    @Label(in = "en", value = "The next part begins at byte {offset} of {size}.")
    @Label(in = "nl", value = "Het volgende deel begint bij byte {offset} van {size}.")
    @Experimental
    public record UnexpectedPart(int offset, int size) implements Reason {}

    /** The uploaded bytes do not match the declared hash. */
    @Label(
            in = "en",
            value = "The uploaded bytes have the hash {found}, not {stated}. Remove the upload, and begin again.")
    @Label(
            in = "nl",
            value = "De geüploade bytes hebben de hash {found}, niet {stated}. Verwijder de upload en begin opnieuw.")
    @Experimental
    public record WrongHash(Hash stated, Hash found) implements Reason {}

    /** The uploaded bytes are not an encoded {@link ContractCode}. */
    @Label(in = "en", value = "The bytes with the hash {code} are not the code of a contract.")
    @Label(in = "nl", value = "De bytes met de hash {code} zijn geen code van een contract.")
    @Experimental
    public record MalformedCode(Hash code) implements Reason {}

    /** The code is already pending or active, and needs no upload. */
    @Label(in = "en", value = "The code {code} is released already.")
    @Label(in = "nl", value = "De code {code} is al uitgebracht.")
    @Experimental
    public record AlreadyReleased(Hash code) implements Reason {}

    /** The per-governor or total upload limit has been reached. */
    @Label(in = "en", value = "A governor has at most 8 uploads with 4 MiB together. Remove one with RemoveUpload.")
    @Label(
            in = "nl",
            value = "Een bestuurder heeft hoogstens 8 uploads van samen 4 MiB. Verwijder er een met RemoveUpload.")
    @Experimental
    public record TooManyUploads() implements Reason {}

    /** The release has no code hash, which is required unless the contract is built in. */
    @Label(in = "en", value = "The release of {name} needs the hash of its code.")
    @Label(in = "nl", value = "Voor het uitbrengen van {name} is de hash van de code nodig.")
    @Experimental
    public record CodeNeeded(@MaxBytes(64) String name) implements Reason {}

    /** The code's contract name or version does not match the release. */
    @Label(in = "en", value = "The code is that of version {version} of {name}.")
    @Label(in = "nl", value = "De code is die van versie {version} van {name}.")
    @Experimental
    public record OtherCode(@MaxBytes(64) String name, int version) implements Reason {}

    /** The schema is malformed or incompatible with existing data; a preview shows the details. */
    @Label(in = "en", value = "The schema of {name} is malformed, or does not fit its earlier versions.")
    @Label(in = "nl", value = "Het schema van {name} is ongeldig, of past niet bij de eerdere versies.")
    @Experimental
    public record SchemaConflict(@MaxBytes(64) String name) implements Reason {}

    /** The key of a pending version. */
    record Name(@MaxBytes(64) String name) {}

    final StateValue<Versions> versions = value("versions", Versions.class);
    final StateMap<Name, Progress> progress = unorderedTable("progress", Name.class, Progress.class);
    final CodeTables code = new CodeTables(
            value("uploads", Uploads.class),
            unorderedTable("parts", PartKey.class, Bytes.class),
            unorderedTable("released", Hash.class, ReleasedCode.class));
    final StateMap<Hash, Releases> proposals = unorderedTable("proposals", Hash.class, Releases.class);

    /** Creates the contract. Instances are stateless. */
    public RegistryContract() {
        super(ID.name(), VERSION);
        labels("en", RegistryLabels.ENGLISH);
        labels("nl", RegistryLabels.DUTCH);
        voidCall(UploadPart.class, this::upload);
        voidCall(RemoveUpload.class, this::removeUpload);
        voidCall(Release.class, this::release);
        voidCall(CancelRelease.class, this::cancel);
        voidCall(Announce.class, this::announce);
        voidCall(EndGracePeriod.class, this::endGracePeriod);
        query(ReleasesOf.class, (of, state) -> RegistryState.releasesOf(state, of.proposal()));
        query(
                ProposalOfCode.class,
                (of, state) -> code.released().get(state, of.code()).map(ReleasedCode::proposal));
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
        context.approvals().requireNotSuperseded(CANCELLATION, subjectOf(release));
        int activeVersion = release.isProtocol()
                ? ((SystemContext) context).config().parameters().protocol()
                : all.versionOf(release.name());
        require(release.version() > activeVersion, new NotNewer(activeVersion));
        Optional<Release> pendingRelease = all.next(release.name());
        if (pendingRelease.isPresent()) {
            throw new ContractRevert(new ReleaseUnderWay(pendingRelease.get().version()));
        }
        boolean addsContract = activeVersion == 0;
        boolean hasCapacity = all.active().size() + all.coming().size() < Genesis.MAX_CONTRACTS;
        require(!addsContract || hasCapacity, new RegistryFull());
        require(all.coming().size() < MAX_PENDING, new RegistryFull());
        Optional<Hash> proposal = ((SystemContext) context).decision().map(Decision::id);
        if (release.code().isPresent()) {
            takeCode(release, proposal.orElse(Hash.ZERO), (SystemContext) context);
        }
        proposal.ifPresent(id -> addToProposal(id, release, context));
        Optional<Instant> graceEndsAt = Optional.of(release.gracePeriod().orElse(Release.DEFAULT_GRACE_PERIOD))
                .filter(period -> !period.isZero())
                .map(context.timestamp()::plus);
        progress.put(context, new Name(release.name()), new Progress(List.of(), List.of(), graceEndsAt));
        versions.set(context, all.with(release));
        context.approvals().recordAction(RELEASE, Bytes.utf8(release.name()));
        context.emit(new Released(release));
    }

    private void addToProposal(Hash proposal, Release release, CallContext context) {
        List<Release> releases = new ArrayList<>(RegistryState.releasesOf(context, proposal));
        releases.add(release);
        proposals.put(context, proposal, new Releases(releases));
    }

    private static void requireGovernors(CallContext context) throws ContractRevert {
        require(context.sender().equals(GovernanceContract.ACCOUNT), new WrongSender());
    }

    /** Built-in contracts and the protocol must have no code hash; all other releases need one. */
    private static void requireFittingKind(Release release) throws ContractRevert {
        if (release.isProtocol() || ReleaseRules.isBuiltIn(release.name())) {
            boolean isPossible = release.isProtocol() || ReleaseRules.canBeAdded(release.name(), release.version());
            require(isPossible && release.code().isEmpty(), new PartOfProtocol(release.name()));
        } else {
            require(release.code().isPresent(), new CodeNeeded(release.name()));
        }
    }

    /** Deliberately skips the code check: a later library version may give a different result, and receipts must not change. */
    private void takeCode(Release release, Hash proposal, SystemContext context) throws ContractRevert {
        ContractCode taken = code.take(release.code().orElseThrow(), proposal, context.approvers(), context);
        require(release.isOf(taken), new OtherCode(taken.id().name(), taken.version()));
        List<Bytes> past = context.schemaHistory(taken.id());
        require(
                SchemaEvolution.problems(past, taken.id(), taken.version(), taken.schema())
                        .isEmpty(),
                new SchemaConflict(release.name()));
    }

    private void cancel(CancelRelease call, CallContext context) throws ContractRevert {
        requireGovernors(context);
        Versions all = RegistryState.versions(context);
        Release release = all.next(call.name()).orElseThrow(() -> new ContractRevert(new UnknownRelease(call.name())));
        // the proposers were referring to an earlier release
        context.approvals().requireNotSuperseded(RELEASE, Bytes.utf8(call.name()));
        versions.set(context, all.without(release));
        progress.remove(context, new Name(call.name()));
        release.code().ifPresent(hash -> code.stateKeys(context, hash).forEach(context::delete));
        context.approvals().recordAction(CANCELLATION, subjectOf(release));
        context.emit(new Cancelled(release));
    }

    /** Excludes the timing. A cancellation does not invalidate a proposal for different code, which may be the fix. */
    private Bytes subjectOf(Release release) {
        return codec().encode(new Release(release.name(), release.version(), release.code(), 0));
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

    private void endGracePeriod(EndGracePeriod call, CallContext context) throws ContractRevert {
        String name = call.release().name();
        require(RegistryState.versions(context).coming().contains(call.release()), new UnknownRelease(name));
        Progress before = RegistryState.progress(context, name);
        require(!before.isInGracePeriod(context.timestamp()), new InGracePeriod(name));
        progress.put(context, new Name(name), new Progress(before.carriers(), before.withdrawals(), Optional.empty()));
    }
}
