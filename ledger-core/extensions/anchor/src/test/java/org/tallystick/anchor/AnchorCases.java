package org.tallystick.anchor;

import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Stream;
import org.tallystick.anchor.AnchorEvidence.Covered;
import org.tallystick.anchor.AnchorEvidence.Renewal;
import org.tallystick.anchor.AnchorEvidence.WitnessReceipt;
import org.tallystick.anchor.witness.FakeTimeStampAuthority;
import org.tallystick.anchor.witness.WitnessTrust;
import org.tallystick.api.Ledger;
import org.tallystick.api.ProofRequest;
import org.tallystick.api.bootstrap.LedgerBuilder;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.Identity;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.crypto.Sha256;
import org.tallystick.internal.common.merkle.MerkleProofs;
import org.tallystick.internal.common.merkle.MerkleTree;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.testkit.node.NoTransport;
import org.tallystick.testkit.store.InMemoryStorage;

/**
 * Generates {@code anchor-cases.txt}: anchors for one proof, each with the verdict expected from the Java and JavaScript
 * verifiers. Authority certificates are valid for 200 days, and a new one starts every 100 days.
 */
final class AnchorCases {
    static final Instant DAY_ZERO = Instant.EPOCH.plus(Duration.ofDays(22_000));

    private static final String TRUSTED = "Stamps";
    private static final String SECOND = "Second stamps";
    private static final String UNTRUSTED_AUTHORITY = "Own stamps";
    private static final long HEIGHT = 2;
    private static final long SIZE = 5;

    private final StringJoiner lines = new StringJoiner("\n", "", "\n");
    private final Ledger ledger;
    private final HistoryHead history;
    private final Bytes note;
    private final List<Hash> path;

    private AnchorCases(Ledger ledger) {
        this.ledger = ledger;
        Hash root = rootBelow(SIZE);
        history = new HistoryHead(ledger.chainId(), SIZE, root);
        note = noteOf(history);
        path = ledger.chain().historyPath(HEIGHT, SIZE).join().orElseThrow();
    }

    static String make() {
        Identity identity = Identity.of(key(1), Optional.of(key(2)));
        Genesis genesis = Genesis.builder("anchored", BftEngine.NAME, Instant.parse("2026-01-01T00:00:00Z"))
                .validator(identity.validator("Assen"))
                .contract(TokenContract.ID, 1)
                .build();
        try (Ledger ledger = new LedgerBuilder()
                .genesis(genesis)
                .identity(identity)
                .storage(new InMemoryStorage())
                .transport(new NoTransport())
                .engine(new BftEngine())
                .open()) {
            ledger.ready().join();
            while (ledger.head().height() < SIZE) {
                ledger.account(key(3))
                        .callForOutcome(
                                new TokenContract.Issue("EUR", AccountCodec.idOf(key(3).publicKey()), Amount.of(1)))
                        .join()
                        .receiptOrThrow();
            }
            return new AnchorCases(ledger).all();
        }
    }

    static PrivateKey key(int number) {
        byte[] seed = new byte[PrivateKey.SEED_SIZE];
        Arrays.fill(seed, (byte) number);
        return PrivateKey.fromSeed(seed);
    }

    private Hash rootBelow(long height) {
        return ledger.prove(ProofRequest.block(height))
                .join()
                .resultOrThrow()
                .subject()
                .historyRoot();
    }

    private String all() {
        lines.add(
                "# Written by AnchorCases; delete this file and run AnchorVerifierTest to renew it. Bytes are in Base64.");
        lines.add("# A case has its name, the time of the check, the verdict or the witnessed time, and the anchor.");
        lines.add("genesis | " + base64(GenesisCodec.encode(ledger.genesis())));
        lines.add("proof | "
                + base64(ledger.prove(ProofRequest.block(HEIGHT))
                        .join()
                        .resultOrThrow()
                        .toBytes()));
        lines.add("authorities | "
                + base64(Bytes.utf8(
                        authority(TRUSTED, 0).rootPem() + authority(SECOND, 0).rootPem())));
        receipts();
        histories();
        renewals();
        return lines.toString();
    }

    private void receipts() {
        WitnessReceipt good = receipt(TRUSTED, 10);
        WitnessReceipt ofOtherData = stamp(TRUSTED, 1, Hash.ZERO);
        add("a stamp of a trusted authority", 20, day(10), anchor(good));
        add(
                "the earliest confirmed stamp counts",
                20,
                day(5),
                anchor(good, receipt(SECOND, 5), receipt(UNTRUSTED_AUTHORITY, 1)));
        add("a stamp of an authority of the sender's own", 20, "UNCONFIRMED", anchor(receipt(UNTRUSTED_AUTHORITY, 1)));
        add("an unknown kind of witness", 20, "UNCONFIRMED", anchor(new WitnessReceipt("oracle\n", good.bytes())));
        add("a stamp of other data", 20, "REJECTED", anchor(ofOtherData));
        add("a stamp with a changed signature", 20, "REJECTED", anchor(withLastByteChanged(good)));
        add("a false stamp does not spoil a good one", 20, day(10), anchor(ofOtherData, good));
        add("the last moment of its certificate", 200, day(10), anchor(good));
        add("its certificate has ended", 201, "UNCONFIRMED", anchor(good));
    }

    private void histories() {
        List<Hash> ofOtherBlock =
                ledger.chain().historyPath(HEIGHT + 1, SIZE).join().orElseThrow();
        add("the path of another block", 20, "REJECTED", stamped(note, ofOtherBlock));
        add("another root", 20, "REJECTED", stamped(noteOf(new HistoryHead(ledger.chainId(), SIZE, Hash.ZERO)), path));
        add("another ledger", 20, "REJECTED", stamped(noteOf(new HistoryHead(Hash.ZERO, SIZE, history.root())), path));
        Hash below = rootBelow(HEIGHT);
        add(
                "a history that ends before the block",
                20,
                "REJECTED",
                stamped(noteOf(new HistoryHead(ledger.chainId(), HEIGHT, below)), List.of()));
        add("a checkpoint without a signature", 20, "REJECTED", stamped(Bytes.utf8(history.text()), path));
    }

    private void renewals() {
        WitnessReceipt first = receipt(TRUSTED, 10);
        Renewal inTime = renewal(TRUSTED, 190, first, 0);
        Renewal again = renewal(SECOND, 290, inTime.receipt(), 1);
        add("renewed twice, by two authorities", 400, day(10), renewed(first, inTime, again));
        add("the last renewal has ended", 301, "UNCONFIRMED", renewed(first, inTime));
        add("renewed too late", 250, "UNCONFIRMED", renewed(first, renewal(TRUSTED, 201, first, 0)));
        add("renewed by a stranger", 250, "UNCONFIRMED", renewed(first, renewal(UNTRUSTED_AUTHORITY, 190, first, 0)));
        add(
                "the renewal itself is not renewed",
                350,
                "UNCONFIRMED",
                renewed(first, inTime, renewal(TRUSTED, 290, first, 0)));
        add("a renewal of another stamp", 20, "REJECTED", renewed(receipt(TRUSTED, 11), inTime));
        Renewal ofOtherRoot =
                new Renewal(stamp(TRUSTED, 190, Hash.ZERO), inTime.size(), inTime.root(), inTime.covered());
        add("a renewal whose stamp is of another root", 250, "UNCONFIRMED", renewed(first, ofOtherRoot));
        WitnessReceipt own = receipt(UNTRUSTED_AUTHORITY, 1);
        add("a renewal lends a stranger no trust", 250, "UNCONFIRMED", renewed(own, renewal(TRUSTED, 190, own, 0)));
    }

    private void add(String name, int dayOfCheck, Object verdict, AnchorEvidence evidence) {
        lines.add(name + " | " + day(dayOfCheck) + " | " + verdict + " | " + base64(evidence.toBytes()));
    }

    private AnchorEvidence anchor(WitnessReceipt... receipts) {
        return new AnchorEvidence(note, path, List.of(receipts), List.of());
    }

    private AnchorEvidence renewed(WitnessReceipt receipt, Renewal... renewals) {
        return new AnchorEvidence(note, path, List.of(receipt), List.of(renewals));
    }

    private static AnchorEvidence stamped(Bytes checkpoint, List<Hash> path) {
        return new AnchorEvidence(checkpoint, path, List.of(stamp(TRUSTED, 10, Sha256.hash(checkpoint))), List.of());
    }

    /** A stamp over a tree that grows with each renewal, and has the earlier receipt as its second leaf. */
    private static Renewal renewal(String authority, int day, WitnessReceipt earlier, int position) {
        List<Hash> leaves = Stream.of(Bytes.EMPTY, earlier.bytes(), Bytes.EMPTY, Bytes.EMPTY)
                .limit(3L + position)
                .map(MerkleTree::leafHash)
                .toList();
        Hash root = MerkleTree.root(leaves);
        Covered covered = new Covered(position, 1, MerkleProofs.inclusion(leaves, 1));
        return new Renewal(stamp(authority, day, root), leaves.size(), root, List.of(covered));
    }

    private WitnessReceipt receipt(String authority, int day) {
        return stamp(authority, day, Sha256.hash(note));
    }

    private static WitnessReceipt stamp(String authority, int day, Hash digest) {
        return new WitnessReceipt(
                WitnessTrust.RFC_3161, authority(authority, day).stamp(digest));
    }

    private static WitnessReceipt withLastByteChanged(WitnessReceipt receipt) {
        byte[] bytes = receipt.bytes().toArray();
        bytes[bytes.length - 1] ^= 1;
        return new WitnessReceipt(receipt.kind(), Bytes.wrap(bytes));
    }

    static FakeTimeStampAuthority authority(String name, int day) {
        return new FakeTimeStampAuthority(name, name, () -> day(day), Duration.ofDays(200));
    }

    static Instant day(int number) {
        return DAY_ZERO.plus(Duration.ofDays(number));
    }

    static Bytes noteOf(HistoryHead head) {
        return SignedNote.sign(head.text(), head.origin(), key(4)).toBytes();
    }

    private static String base64(Bytes bytes) {
        return Base64.getEncoder().encodeToString(bytes.toArray());
    }
}
