package org.tallystick.fuzz;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.anchor.AnchorEvidence;
import org.tallystick.anchor.AnchorVerdict;
import org.tallystick.anchor.AnchorVerifier;
import org.tallystick.anchor.AnchoredProof;
import org.tallystick.anchor.HistoryHead;
import org.tallystick.anchor.SignedNote;
import org.tallystick.anchor.notary.NotarizedFile;
import org.tallystick.anchor.notary.NotaryProof;
import org.tallystick.anchor.witness.FakeTimeStampAuthority;
import org.tallystick.anchor.witness.WitnessTrust;
import org.tallystick.api.ProofRequest;
import org.tallystick.attachments.internal.CustodianCases;
import org.tallystick.certificates.CertificateCodeCases;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.internal.common.merkle.MerkleTree;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.proof.LightClient;
import org.tallystick.proof.Proof;
import org.tallystick.proof.VerificationResult;
import org.tallystick.testkit.SimCrypto;

/** The files and messages of the extensions: anchors, time stamps, the notary, certificates, polls and attachments. */
final class ExtensionCases {
    private static final int MEBIBYTES = 4;

    private ExtensionCases() {}

    static List<FuzzCase> all() throws Exception {
        return Stream.of(anchors(), CertificateCodeCases.all(), PollRecordCases.all(), CustodianCases.all())
                .flatMap(List::stream)
                .toList();
    }

    private static List<FuzzCase> anchors() {
        SampleLedger sample = new SampleLedger();
        Instant now = sample.ledger().now();
        FakeTimeStampAuthority authority =
                new FakeTimeStampAuthority("authority", "seed", () -> now, Duration.ofDays(2));
        WitnessTrust trust = authority.trust();
        BlockHeader head = sample.block(sample.ledger().head().height()).block().header();
        PrivateKey key = SimCrypto.nodeKey(0);
        SignedNote note =
                SignedNote.sign(new HistoryHead(head.chainId(), head.height(), head.historyRoot()).text(), "node", key);
        SignedNote.VerifierKey verifierKey = SignedNote.VerifierKey.of("node", key.publicKey());
        Hash digest = note.digest();
        Bytes stamp = authority.stamp(digest);
        AnchorEvidence evidence = renewed(
                note,
                sample.await(ledger -> ledger.chain().historyPath(1, head.height()))
                        .orElseThrow(),
                stamp,
                authority);
        Proof proof = sample.prove(ProofRequest.block(1));
        LightClient client = sample.lightClient();
        VerificationResult.Verified verified = (VerificationResult.Verified) client.verify(proof);
        NotaryProof files = NotaryProof.prepare(
                Stream.of("a", "b", "c")
                        .map(name -> NotarizedFile.of(name, Bytes.utf8(name)))
                        .toList(),
                Optional.empty());
        Bytes notarized = files.only(files.files().subList(0, 2))
                .withLedgerProof(proof.toBytes())
                .toBytes();
        return List.of(
                FuzzCase.of("anchor", List.of(evidence.toBytes()), input -> {
                            AnchoredProof file = AnchoredProof.read(input);
                            FuzzCase.requireSame(input, file.toBytes());
                            FuzzCase.rejectUnless(file.evidence().isPresent(), "no anchor");
                            AnchorVerdict verdict = AnchorVerifier.trusting(trust)
                                    .verify(verified, file.evidence().get(), now);
                            FuzzCase.rejectUnless(verdict instanceof AnchorVerdict.Witnessed, verdict.lines());
                        })
                        .allocating(MEBIBYTES),
                FuzzCase.of("time stamp", List.of(stamp), input -> {
                            WitnessTrust.Finding finding = trust.check(WitnessTrust.RFC_3161, input, digest);
                            FuzzCase.rejectUnless(finding instanceof WitnessTrust.Confirmed, finding.describe());
                        })
                        .allocating(MEBIBYTES),
                FuzzCase.of(
                        "signed note",
                        List.of(note.toBytes()),
                        input -> SignedNote.parse(input).verify(List.of(verifierKey))),
                FuzzCase.of(
                        "verifier key",
                        List.of(Bytes.utf8(verifierKey.toString())),
                        input -> SignedNote.VerifierKey.parse(input.toUtf8())),
                FuzzCase.of("notary's proof", List.of(notarized), input -> {
                    NotaryProof read = NotaryProof.read(input);
                    FuzzCase.requireSame(input, read.toBytes());
                    read.withLedgerProof(FuzzCase.withChecksum(read.ledgerProof()))
                            .verify(client);
                }));
    }

    private static AnchorEvidence renewed(
            SignedNote note, List<Hash> path, Bytes stamp, FakeTimeStampAuthority authority) {
        Hash root = MerkleTree.leafHash(stamp);
        AnchorEvidence.Renewal renewal = new AnchorEvidence.Renewal(
                new AnchorEvidence.WitnessReceipt(WitnessTrust.RFC_3161, authority.stamp(root)),
                1,
                root,
                List.of(new AnchorEvidence.Covered(0, 0, List.of())));
        List<AnchorEvidence.WitnessReceipt> receipts = List.of(
                new AnchorEvidence.WitnessReceipt(WitnessTrust.RFC_3161, stamp),
                new AnchorEvidence.WitnessReceipt(
                        WitnessTrust.ETHEREUM, Bytes.wrap(new byte[2 * Long.BYTES + 2 * Hash.SIZE])));
        return new AnchorEvidence(note.toBytes(), path, receipts, List.of(renewal));
    }
}
