package org.tallystick.anchor.contract;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.tallystick.contract.Call;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Event;
import org.tallystick.contract.Label;
import org.tallystick.contract.Query;
import org.tallystick.contract.Reason;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.Signed;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.StateReader;
import org.tallystick.contract.Statement;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;
import org.tallystick.support.Experimental;

/**
 * A smart contract for proof of existence: records when the ledger first saw a Merkle root over salted file hashes. Names,
 * sizes and salts stay with the owner.
 *
 * <ul>
 * <li>Entries are immutable and never removed, so a node can prove one again after its block was pruned.
 * <li>Entries are keyed by root and signer, so front-running a root blocks nothing.
 * <li>Only the signer of an entry can name it as the earlier version.
 * </ul>
 *
 * <p>Any account that may send transactions may notarize; its quota limits its use of state.
 */
public final class Notary extends RecordContract {
    /** The maximum number of roots that {@link LaterVersions} returns. */
    public static final int MAX_LISTED = 100;

    /** Records a root without a signer. Idempotent: a repeated call returns the first entry. */
    public record Notarize(Hash root) implements Call<Notarization> {}

    /** Records a root with a signer, who need not be the sender. */
    @Experimental
    public record NotarizeSigned(Signed<Ownership> signed) implements Call<Notarization> {}

    /**
     * An owner's signed statement.
     *
     * @param follows the root of the earlier version, which the same account has signed
     */
    public record Ownership(
            Hash root, Optional<Hash> follows, long number, Instant validUntil, Optional<AccountId> submitter)
            implements Statement {}

    /** Looks up an entry by root and signer. */
    @Experimental
    public record NotarizationOf(SignedRoot entry) implements Query<Optional<Notarization>> {}

    /** Lists the roots that declare an entry as their predecessor: the first {@link #MAX_LISTED} greater than {@code after}. */
    @Experimental
    public record LaterVersions(Hash root, AccountId signer, Optional<Hash> after) implements Query<List<Hash>> {}

    /** A root was recorded. */
    @Experimental
    public record Notarized(Hash root, Optional<AccountId> signer, Optional<Hash> follows) implements Event {}

    /** The key of an entry. */
    public record SignedRoot(Hash root, Optional<AccountId> signer) {}

    /**
     * A notarisation entry.
     *
     * @param time the time of the block that recorded it
     * @param height the height of that block
     * @param version 1, or the predecessor's version plus one
     */
    public record Notarization(Instant time, long height, long version, Optional<Hash> follows) {}

    /** The key of a link between two versions. */
    record Succession(AccountId signer, Hash earlier, Hash later) {}

    /** The signer has no entry for the root given as the predecessor. */
    @Label(in = "en", value = "Only the signer of the earlier version can add a later one.")
    @Label(in = "nl", value = "Alleen de ondertekenaar van de eerdere versie kan een latere toevoegen.")
    @Experimental
    public record NoEarlierVersion() implements Reason {}

    /** The signer has already recorded this root with a different predecessor, or with none. */
    @Label(in = "en", value = "This root is recorded already, with another history.")
    @Label(in = "nl", value = "Deze vingerafdruk is al vastgelegd, met een andere voorgeschiedenis.")
    @Experimental
    public record RecordedOtherwise() implements Reason {}

    private static final String ENGLISH = """
            Notarize = Record that the files under {root} exist.
            NotarizeSigned = Record signed files.
            Ownership = I sign the files under {root}.
            Notarized = The files under {root} were recorded.
            NotarizationOf = Look up an entry
            LaterVersions = List later versions
            follows = earlier version
            """;

    private static final String DUTCH = """
            notarize = vastleggen
            notarizeSigned = ondertekend vastleggen
            notarized = vastgelegd
            Notarize = Leg vast dat de bestanden onder {root} bestaan.
            NotarizeSigned = Leg ondertekende bestanden vast.
            Ownership = Ik onderteken de bestanden onder {root}.
            Notarized = De bestanden onder {root} zijn vastgelegd.
            NotarizationOf = Vastlegging opzoeken
            LaterVersions = Latere versies opzoeken
            entries = vastleggingen
            successions = opvolgingen
            root = vingerafdruk
            follows = eerdere versie
            signer = ondertekenaar
            signed = ondertekend
            entry = vastlegging
            after = na
            time = tijd
            height = blok
            version = versie
            earlier = eerder
            later = later
            number = nummer
            validUntil = geldig tot
            submitter = indiener
            """;

    private final StateMap<SignedRoot, Notarization> entries =
            unorderedTable("entries", SignedRoot.class, Notarization.class);
    private final StateMap<Succession, Instant> successions = table("successions", Succession.class, Instant.class);

    /** Registers the handler of each call and query. */
    public Notary() {
        super("notary", 1);
        labels("en", ENGLISH);
        labels("nl", DUTCH);
        call(Notarize.class, this::notarize);
        call(NotarizeSigned.class, this::notarizeSigned);
        query(NotarizationOf.class, (request, state) -> entries.get(state, request.entry()));
        query(LaterVersions.class, this::laterVersions);
    }

    private Notarization notarize(Notarize call, CallContext context) {
        SignedRoot key = new SignedRoot(call.root(), Optional.empty());
        Optional<Notarization> known = entries.get(context, key);
        return known.isPresent() ? known.get() : add(key, 1, Optional.empty(), context);
    }

    private Notarization notarizeSigned(NotarizeSigned call, CallContext context) throws ContractRevert {
        Ownership ownership = call.signed().statement();
        AccountId signer = call.signed().signer();
        SignedRoot key = new SignedRoot(ownership.root(), Optional.of(signer));
        // Checked before the signed statement is consumed: a front-runner must not make the owner's call fail.
        Optional<Notarization> known = entries.get(context, key);
        if (known.isPresent()) {
            require(known.get().follows().equals(ownership.follows()), new RecordedOtherwise());
            return known.get();
        }
        context.accept(call.signed());
        if (ownership.follows().isEmpty()) {
            return add(key, 1, Optional.empty(), context);
        }
        Hash earlierRoot = ownership.follows().get();
        Optional<Notarization> earlier = entries.get(context, new SignedRoot(earlierRoot, key.signer()));
        require(earlier.isPresent(), new NoEarlierVersion());
        successions.put(context, new Succession(signer, earlierRoot, key.root()), context.timestamp());
        return add(key, earlier.get().version() + 1, ownership.follows(), context);
    }

    private Notarization add(SignedRoot key, long version, Optional<Hash> follows, CallContext context) {
        Notarization entry = new Notarization(context.timestamp(), context.height(), version, follows);
        entries.put(context, key, entry);
        context.emit(new Notarized(key.root(), key.signer(), follows));
        return entry;
    }

    private List<Hash> laterVersions(LaterVersions request, StateReader state) {
        var links = successions.entries(state).under(request.signer(), request.root());
        if (request.after().isPresent()) {
            links = links.after(new Succession(
                    request.signer(), request.root(), request.after().get()));
        }
        return links.first(MAX_LISTED).stream().map(link -> link.key().later()).toList();
    }
}
