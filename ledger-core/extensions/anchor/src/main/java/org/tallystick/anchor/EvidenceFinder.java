package org.tallystick.anchor;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.tallystick.anchor.AnchorEvidence.Covered;
import org.tallystick.anchor.AnchorEvidence.Lookup;
import org.tallystick.anchor.AnchorEvidence.Renewal;
import org.tallystick.anchor.AnchorEvidence.WitnessReceipt;
import org.tallystick.anchor.contract.Anchors;
import org.tallystick.anchor.contract.Anchors.Entry;
import org.tallystick.anchor.witness.WitnessTrust;
import org.tallystick.api.Ledger;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.Query;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;

/**
 * Assembles a block's anchor from the state and the history tree, which are never pruned. The time-stamp log is append-only, so
 * queries need no common height. Blocking; not thread-safe.
 */
final class EvidenceFinder {
    /** Per-account limit. Bounds the work per request, regardless of what an anchorer has submitted. */
    private static final int MAX_RENEWALS_READ = 16 * Anchors.MAX_NUMBERS;

    private static final int MAX_INVALID_ANCHORS = 64;

    private final Ledger ledger;

    /** Separate from the node's codec, because the node may have the contract only as on-chain code. */
    private final ContractCodec codec = new Anchors().codec();

    EvidenceFinder(Ledger ledger) {
        this.ledger = ledger;
    }

    Lookup find(long height, long above) {
        if (ledger.state().versions(codec.id()).join().isEmpty()) {
            return new Lookup.Unavailable(
                    "this ledger has no contract " + codec.id().name() + ", and so no anchors");
        }
        long passed = Math.max(height, above);
        for (int tried = 0; tried < MAX_INVALID_ANCHORS; tried++) {
            List<Entry> receipts = earliestReceipts(passed);
            if (receipts.isEmpty()) {
                return new Lookup.NotYet("no witness has time-stamped block " + height + " yet"
                        + (above > height ? " in an anchor of more than " + above + " blocks" : ""));
            }
            long size = receipts.get(0).anchor().orElseThrow();
            Bytes note = runQuery(new Anchors.AnchorOf(size)).orElseThrow().note();
            List<Entry> sound = receipts.stream()
                    .filter(receipt -> !isInvalidForAllVerifiers(receipt, note))
                    .toList();
            if (!sound.isEmpty()) {
                return evidence(height, size, note, sound);
            }
            passed = size;
        }
        return new Lookup.Unavailable(
                "an anchorer has submitted invalid anchors; request one above " + passed + " blocks");
    }

    /**
     * The contract verifies neither signatures nor time stamps, and an anchor that every verifier rejects would invalidate the
     * proof.
     */
    private static boolean isInvalidForAllVerifiers(Entry receipt, Bytes note) {
        try {
            Hash digest = SignedNote.parse(note).digest();
            return WitnessTrust.NONE.check(
                            receipt.stamp().kind(), receipt.stamp().evidence(), digest)
                    instanceof WitnessTrust.Refuted;
        } catch (MalformedException e) {
            return true;
        }
    }

    private Lookup evidence(long height, long size, Bytes note, List<Entry> receipts) {
        Optional<List<Hash>> path = ledger.chain().historyPath(height, size).join();
        if (path.isEmpty()) {
            return new Lookup.Unavailable("this node started from a snapshot and lacks the history at block " + height
                    + "; query an older node");
        }
        return new Lookup.Found(new AnchorEvidence(
                note,
                path.get(),
                receipts.stream().map(EvidenceFinder::receiptOf).toList(),
                renewalsOf(receipts)));
    }

    private List<Entry> earliestReceipts(long height) {
        List<Entry> receipts = new ArrayList<>();
        for (long number : runQuery(new Anchors.Covering(height, Optional.empty()))) {
            Entry entry = entry(number);
            if (!receipts.isEmpty() && !entry.anchor().equals(receipts.get(0).anchor())) {
                break;
            }
            receipts.add(entry);
        }
        return receipts;
    }

    private List<Renewal> renewalsOf(List<Entry> receipts) {
        List<Entry> renewals = runQuery(new Anchors.Renewers()).stream()
                .flatMap(account -> renewalsAfter(account, receipts.get(0).number()).stream())
                .toList();
        RenewalSelector choice = RenewalSelector.of(receipts, renewals);
        return choice.renewals().stream()
                .map(renewal -> withPaths(renewal, choice))
                .toList();
    }

    private List<Entry> renewalsAfter(AccountId by, long number) {
        List<Entry> renewals = new ArrayList<>();
        List<Long> page = runQuery(new Anchors.RenewalsAfter(by, number));
        while (!page.isEmpty() && renewals.size() < MAX_RENEWALS_READ) {
            page.forEach(next -> renewals.add(entry(next)));
            page = runQuery(new Anchors.RenewalsAfter(by, page.get(page.size() - 1)));
        }
        return renewals;
    }

    private Renewal withPaths(Entry renewal, RenewalSelector choice) {
        List<Covered> covered = new ArrayList<>();
        for (Entry earlier : choice.renewedBy(renewal)) {
            List<Hash> path = runQuery(new Anchors.PathOf(earlier.number(), renewal.renews()))
                    .path();
            covered.add(new Covered(choice.positionOf(earlier), earlier.number(), path));
        }
        Hash root = runQuery(new Anchors.PathOf(0, renewal.renews())).root();
        return new Renewal(receiptOf(renewal), renewal.renews(), root, covered);
    }

    private static WitnessReceipt receiptOf(Entry entry) {
        return new WitnessReceipt(entry.stamp().kind(), entry.stamp().evidence());
    }

    private Entry entry(long number) {
        return runQuery(new Anchors.EntryOf(number)).orElseThrow();
    }

    private <R> R runQuery(Query<R> query) {
        try {
            return codec.decodeResult(
                    query,
                    ledger.state()
                            .queryBlocking(codec.id(), codec.encode(query))
                            .resultOrThrow());
        } catch (MalformedException e) {
            throw new LedgerException("the result of " + query + " cannot be read: " + e.getMessage(), e);
        }
    }
}
