package org.tallystick.bridge;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.contract.AllowedWhilePaused;
import org.tallystick.contract.Call;
import org.tallystick.contract.Event;
import org.tallystick.contract.Proven;
import org.tallystick.contract.Query;
import org.tallystick.contract.Reason;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateMap;
import org.tallystick.crypto.Sha256;
import org.tallystick.internal.common.schema.EventFormat;
import org.tallystick.model.AccountId;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractEvent;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.model.MaxBytes;
import org.tallystick.model.MaxItems;
import org.tallystick.model.Parameters;
import org.tallystick.proof.Proof;
import org.tallystick.schema.RecordType;
import org.tallystick.spi.consensus.FinalityVerifier;
import org.tallystick.support.Experimental;

/**
 * The built-in contract {@code bridge}: an on-chain light client for each other ledger that the governors register. Other
 * contracts use it through {@link org.tallystick.contract.CallContext#bridge()}.
 *
 * <p>A client trusts the validators of one epoch, for a trusting period after the last block that it has seen. Every valid
 * proof that is linked to its highest block advances it, so relaying is permissionless and it follows only one branch.
 * A fork freezes it. Only the governors can create a client, unfreeze it, or
 * move it past a recovery. Both ledgers must use the same consensus engine.
 */
@Experimental
public final class BridgeContract extends RecordContract {
    /** The contract id used in the genesis. */
    public static final ContractId ID = new ContractId("bridge");

    /** The contract version. */
    public static final int VERSION = 1;

    /** The maximum trusting period. */
    public static final Duration MAX_TRUSTING_PERIOD = Duration.ofDays(366);

    /** The maximum number of events that a bookmark lists for retry. */
    public static final int MAX_PARKED = 256;

    /** The number of blocks that a client remembers, so that proofs in flight stay valid while it advances. */
    public static final int MAX_KNOWN_BLOCKS = 32;

    // Calls

    /** Stores a checkpoint file, which may be too large for a proposal, and returns its id. Grants no trust. */
    @AllowedWhilePaused
    public record OfferCheckpoint(
            @MaxBytes(Proven.MAX_PROOF) Bytes file) implements Call<Hash> {}

    /**
     * For the governors: trusts a checkpoint of another ledger. Replaces the client of that name, also a frozen or expired one.
     * Events that were accepted stay so.
     *
     * @param ledger the name by which contracts know it, with the form of a contract's id
     * @param checkpoint the id of one that was offered
     * @param asOf a time at which the checkpoint's validators were active
     * @param trustingPeriod at most {@link #MAX_TRUSTING_PERIOD}. It cannot extend one that the checkpoint has
     */
    @AllowedWhilePaused
    public record Register(@MaxBytes(64) String ledger, Hash checkpoint, Instant asOf, Duration trustingPeriod)
            implements Call<Void> {
        /** Checks the name. */
        public Register {
            ledger = new ContractId(ledger).name();
        }
    }

    /** Governors only: freezes a ledger's client until they register it again. */
    @AllowedWhilePaused
    public record Freeze(@MaxBytes(64) String ledger) implements Call<Void> {}

    /** Advances a client with a proof file that starts in its epoch and links its height. Many epochs take several calls. */
    public record Update(
            @MaxBytes(64) String ledger,
            @MaxBytes(Proven.MAX_PROOF) Bytes proof) implements Call<Void> {}

    /**
     * Freezes a client with evidence of a fork: blocks that {@linkplain BlockMark#conflictsWith conflict} with one another,
     * or with one that the client has recorded. Blocks of different heights conflict through a link or an ancestor.
     *
     * @param epoch the epoch in which the proofs start: the client's current one, or one that it left less than a trusting period ago
     */
    @AllowedWhilePaused
    public record ReportFork(
            @MaxBytes(64) String ledger,
            long epoch,
            @MaxItems(2) List<@MaxBytes(Proven.MAX_PROOF) Bytes> proofs) implements Call<Void> {}

    /**
     * Records the event formats of one version of the other ledger's contract. Idempotent.
     *
     * @param parts together a proof file whose only claim is that schema, as {@code ProofRequest.schemas} gives
     */
    public record ProveSchema(
            @MaxBytes(64) String ledger,
            @MaxBytes(64) String contract,
            int version,
            @MaxItems(2) List<@MaxBytes(Proven.MAX_PROOF) Bytes> parts)
            implements Call<Void> {
        /** Creates the call, splitting the proof file into parts. */
        public static ProveSchema of(String ledger, ContractId contract, int version, Bytes proof) {
            int cut = Math.min(proof.size(), Proven.MAX_PROOF);
            List<Bytes> parts = List.of(proof.slice(0, cut), proof.slice(cut, proof.size() - cut));
            return new ProveSchema(ledger, contract.name(), version, parts);
        }
    }

    /**
     * Verifies an event, and marks it as consumed by the sender. The ledger makes this call for a contract that accepts a
     * {@link Proven}, with that contract's account as the sender.
     *
     * @param contract the one that must have emitted it
     * @param form see {@link #formOf}
     * @param data its encoded fields
     */
    public record Accept(
            @MaxBytes(64) String ledger,
            @MaxBytes(64) String contract,
            Hash form,
            @MaxBytes(ContractEvent.MAX_DATA) Bytes data,
            int index,
            @MaxBytes(Proven.MAX_PROOF) Bytes proof)
            implements Call<Void> {}

    /** Stores the sender's relay position for a set of routes. Only the sender's own relay reads it. */
    public record SetBookmark(Hash routes, Bookmark bookmark) implements Call<Void> {}

    // Queries

    /** Queries the light client for a ledger. */
    public record ClientOf(@MaxBytes(64) String ledger) implements Query<Optional<Client>> {}

    /** Queries a remote ledger's epoch, between the client's first and current epochs. */
    public record EpochOf(@MaxBytes(64) String ledger, long epoch) implements Query<Optional<Epoch>> {}

    /** Returns whether a ledger's contract is proven to have an event with this format. */
    public record HasForm(
            @MaxBytes(64) String ledger, @MaxBytes(64) String contract, Hash form) implements Query<Boolean> {}

    /** Returns whether an event has been consumed. */
    public record IsAccepted(Acceptance acceptance) implements Query<Boolean> {}

    /** Returns an account's relay position for a set of routes. */
    public record BookmarkOf(AccountId relay, Hash routes) implements Query<Optional<Bookmark>> {}

    // Events

    /** The governors registered a trusted checkpoint. */
    public record Registered(@MaxBytes(64) String ledger, Hash chainId, long epoch) implements Event {}

    /** An {@link Update} has succeeded. Other proofs advance a client without this event. */
    public record Updated(@MaxBytes(64) String ledger, long epoch) implements Event {}

    /** A client was frozen because of a fork or by the governors. */
    public record Frozen(@MaxBytes(64) String ledger, boolean forked) implements Event {}

    // Reasons

    /** Only the governors can make this call. */
    public record NotGovernors() implements Reason {}

    /** The checkpoint is malformed, was not offered, belongs to this ledger, or uses an engine without light client support. */
    public record BadCheckpoint() implements Reason {}

    /** The trusting period is out of range, has not started, or has expired. */
    public record BadTrustingPeriod() implements Reason {}

    /** The checkpoint's ledger is registered under another name. */
    public record RegisteredAs(@MaxBytes(64) String ledger) implements Reason {}

    /** No ledger is registered under the name. */
    public record UnknownLedger(@MaxBytes(64) String ledger) implements Reason {}

    /** The client is frozen. */
    public record ClientFrozen(@MaxBytes(64) String ledger) implements Reason {}

    /** The client has seen no block for a trusting period. */
    public record ClientExpired(@MaxBytes(64) String ledger, Instant trustedUntil) implements Reason {}

    /** A proof was rejected. */
    public record ProofRejected(Fault fault) implements Reason {}

    /** The proofs are valid, and show no conflict. */
    public record NoFork() implements Reason {}

    /** No proven schema of the contract has an event with this name and format. */
    public record UnknownForm(
            @MaxBytes(64) String ledger, @MaxBytes(64) String contract) implements Reason {}

    /** The event has already been consumed. */
    public record AlreadyAccepted() implements Reason {}

    /** The contract expects the event to come from a different ledger. */
    public record OtherOrigin() implements Reason {}

    /** The event's field {@code destination} is not this ledger's chain id. */
    public record OtherDestination() implements Reason {}

    /** Reasons for rejecting a proof. */
    public enum Fault {
        /** It is not a proof file. */
        UNREADABLE,
        /** The proof is for a different ledger. */
        OTHER_LEDGER,
        /** It does not start with the validators that the client trusts; regenerate it from the client's epoch. */
        OTHER_EPOCH,
        /** A certificate, validator set change or Merkle path failed verification. */
        INVALID,
        /** It crosses a recovery. The governors must register a later checkpoint. */
        RECOVERY,
        /** It conflicts with a block that the client trusts; see {@link ReportFork}. */
        CONFLICT,
        /** The block's timestamp is too far ahead of this ledger's time. */
        FROM_THE_FUTURE,
        /** The proof's claims are not exactly the call's event or schema. */
        OTHER_CLAIM,
        /** It is not shown to continue the client's chain; regenerate it with a link to {@link Client#height()}. */
        NOT_LINKED
    }

    // State

    /**
     * The light client state for a remote ledger.
     *
     * @param registration the number of times that the governors have registered this name, starting at 1
     * @param firstEpoch the oldest epoch retained for evidence
     * @param epoch the epoch whose validators are trusted
     * @param latest the highest verified block; empty immediately after registration
     * @param known the highest blocks that are proven to be on one chain, ascending; at first the checkpoint's block
     * @param unfrozenAt when the governors last replaced a frozen client; blocks dated up to then are no longer evidence
     * @param trustedUntil the time at which the client expires
     */
    public record Client(
            Hash chainId,
            int registration,
            Duration trustingPeriod,
            long firstEpoch,
            long epoch,
            Optional<BlockMark> latest,
            @MaxItems(MAX_KNOWN_BLOCKS) List<KnownBlock> known,
            Optional<Instant> unfrozenAt,
            Instant trustedUntil,
            boolean frozen) {
        /** Returns the height to which a proof of a later block must link; 0 if only the genesis is known. */
        public long height() {
            return known.isEmpty() ? 0 : known.get(known.size() - 1).height();
        }

        /** Returns whether a proof is recent enough for {@link ReportFork}, so that a resolved fork cannot freeze the client again. */
        public boolean admitsAsEvidence(Proof proof) {
            return unfrozenAt
                    .map(Instant.ofEpochMilli(proof.attested().timestamp())::isAfter)
                    .orElse(true);
        }
    }

    /** A block on the chain that a client follows. */
    public record KnownBlock(long height, Hash block) {}

    /**
     * An epoch of a remote ledger.
     *
     * @param file the checkpoint file with the epoch's validators
     * @param end present once the client has advanced past the epoch
     */
    public record Epoch(Bytes file, Optional<EpochEnd> end) {
        /** Returns whether evidence may start here: until a trusting period after the end, so that old keys cannot freeze a client. */
        public boolean isAccountable(Instant now, Client client) {
            return end.map(ended -> now.isBefore(ended.leftAt().plus(client.trustingPeriod())))
                    .orElse(true);
        }
    }

    /** The last block of an epoch, and the time on this ledger at which the client left it. */
    public record EpochEnd(BlockMark last, Instant leftAt) {}

    /**
     * The summary of a final block that a client stores.
     *
     * @param config the hash of its epoch's configuration
     */
    public record BlockMark(long height, Hash block, Instant time, Hash config, boolean endsEpoch) {
        /** Creates a mark from a block header. */
        public static BlockMark of(BlockHeader header) {
            return new BlockMark(
                    header.height(),
                    HeaderCodec.hash(header),
                    Instant.ofEpochMilli(header.timestamp()),
                    header.configHash(),
                    !header.nextConfigHash().equals(header.configHash()));
        }

        /**
         * Whether the blocks cannot be on the same chain: they differ at one height, or the higher one is not later or is past
         * its epoch's end.
         */
        public boolean conflictsWith(BlockMark other) {
            if (height == other.height) {
                return !block.equals(other.block);
            }
            BlockMark lower = height < other.height ? this : other;
            BlockMark higher = height < other.height ? other : this;
            return !higher.time.isAfter(lower.time) || (lower.endsEpoch && lower.config.equals(higher.config));
        }
    }

    /**
     * An event that a contract has consumed. It is identified by its position, never by its proof, which is not unique.
     *
     * @param acceptor the account of the contract; see {@link ContractId#account}
     * @param index of the event in the transaction's receipt
     */
    public record Acceptance(AccountId acceptor, Hash chainId, Hash transaction, int index) {}

    /** A relay's cursor: it has handled all events up to this block of the other ledger, except the parked ones. */
    public record Bookmark(
            long height, Hash block, @MaxItems(MAX_PARKED) List<Delivery> parked) {}

    /** An event from the remote ledger and the number of its relay route. */
    public record Delivery(Hash transaction, int index, int route) {}

    record ClientKey(@MaxBytes(64) String ledger) {}

    record EpochKey(@MaxBytes(64) String ledger, long epoch) {}

    /** Includes the registration, so that schemas proven on a fork are discarded with that fork. */
    record ForeignContract(
            @MaxBytes(64) String ledger,
            int registration,
            @MaxBytes(64) String contract) {}

    record SchemaKey(ForeignContract of, int version) {}

    record FormKey(ForeignContract of, Hash form) {}

    record BookmarkKey(AccountId relay, Hash routes) {}

    /** Creates an instance for typed clients and schema access. It has no engine, so it cannot register ledgers. */
    public BridgeContract() {
        this(parameters -> ProofChecks.NO_ENGINE);
    }

    /**
     * Creates the contract for execution on a node.
     *
     * @param finality reads the certificates of this ledger's engine, under the other ledger's parameters
     */
    public BridgeContract(Function<Parameters, FinalityVerifier> finality) {
        super(ID.name(), VERSION);
        labels("en", BridgeLabels.ENGLISH);
        labels("nl", BridgeLabels.DUTCH);
        ClientTables tables = new ClientTables(
                table("clients", ClientKey.class, Client.class),
                unorderedTable("names", Hash.class, String.class),
                unorderedTable("offers", Hash.class, Bytes.class),
                unorderedTable("epochs", EpochKey.class, Epoch.class));
        ProofChecks checks = new ProofChecks(finality);
        RegistrationRules registrations = new RegistrationRules(tables, checks);
        ClientRules clients = new ClientRules(tables, checks);
        AcceptanceRules events = new AcceptanceRules(
                tables,
                clients,
                unorderedTable("schemas", SchemaKey.class, Long.class),
                unorderedTable("forms", FormKey.class, String.class),
                unorderedTable("acceptances", Acceptance.class, Long.class));
        StateMap<BookmarkKey, Bookmark> bookmarks = unorderedTable("bookmarks", BookmarkKey.class, Bookmark.class);

        call(OfferCheckpoint.class, registrations::offer);
        voidCall(Register.class, registrations::register);
        voidCall(Freeze.class, registrations::freeze);
        voidCall(Update.class, clients::update);
        voidCall(ReportFork.class, clients::reportFork);
        voidCall(ProveSchema.class, events::proveSchema);
        voidCall(Accept.class, events::accept);
        voidCall(
                SetBookmark.class,
                (call, context) ->
                        bookmarks.put(context, new BookmarkKey(context.sender(), call.routes()), call.bookmark()));
        query(ClientOf.class, (query, state) -> tables.find(state, query.ledger()));
        query(EpochOf.class, (query, state) -> tables.findEpoch(state, query.ledger(), query.epoch()));
        query(HasForm.class, events::hasForm);
        query(IsAccepted.class, events::isAccepted);
        query(BookmarkOf.class, (query, state) -> bookmarks.get(state, new BookmarkKey(query.relay(), query.routes())));
    }

    /** Returns the hash of an event's format: its name, and the names, types, limits and units of its fields. */
    public static Hash formOf(RecordType event) {
        return Sha256.hash(EventFormat.encode(event));
    }
}
