package org.tallystick.examples.municipality.demo.story;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.tallystick.anchor.AnchorEvidence;
import org.tallystick.anchor.AnchorVerdict;
import org.tallystick.anchor.AnchorVerdict.Rejected;
import org.tallystick.anchor.AnchorVerdict.Unconfirmed;
import org.tallystick.anchor.AnchorVerdict.Witnessed;
import org.tallystick.anchor.AnchorVerifier;
import org.tallystick.anchor.AnchoredProof;
import org.tallystick.anchor.notary.NotarizedFile;
import org.tallystick.anchor.notary.NotaryProof;
import org.tallystick.anchor.notary.NotaryVerdict.Proven;
import org.tallystick.anchor.witness.WitnessTrust;
import org.tallystick.api.Ledger;
import org.tallystick.codec.MalformedException;
import org.tallystick.examples.municipality.demo.DemoTown;
import org.tallystick.examples.municipality.demo.NotaryDesk;
import org.tallystick.model.Bytes;
import org.tallystick.proof.LightClient;

/** Simulates owners who notarize documents and archive the proofs, which a third party verifies years later. Not thread-safe. */
final class DocumentYears {
    private final CertificateScene scene;
    private final DemoTown town;
    private final AnchorYears anchors;
    private final NotaryDesk desk;
    private final LightClient thirdParty;
    private final AnchorVerifier verifier;
    private final List<Folder> archive = new ArrayList<>();
    private Optional<NotaryProof> lastVersion = Optional.empty();
    private int documents;
    private Bytes neverRenewed = Bytes.EMPTY;

    /**
     * A proof file with its expected values.
     *
     * @param owners whose leases it is about
     * @param requestedAt before the root was sent
     * @param respondedAt when the proof had come
     */
    private record Folder(Bytes file, List<Applicant> owners, Instant requestedAt, Instant respondedAt) {
        Folder with(Bytes other) {
            return new Folder(other, owners, requestedAt, respondedAt);
        }
    }

    DocumentYears(CertificateScene scene, AnchorYears anchors) {
        this.scene = scene;
        this.town = scene.town();
        this.anchors = anchors;
        this.desk = new NotaryDesk(town.client(town.key("owner of documents")));
        this.thirdParty = scene.lightClient();
        this.verifier = anchors.verifier();
    }

    /** One document is a signed revision of last month's. The others share one root. */
    void runMonth(int month) {
        int due = scene.plan().dueBy(month, scene.plan().documents());
        List<Applicant> owners =
                IntStream.range(documents, due).mapToObj(Applicant::new).toList();
        documents = due;
        lastVersion = Optional.of(notarize(owners.subList(0, 1), files -> desk.notarizeSigned(files, lastVersion)));
        notarize(owners.subList(1, owners.size()), desk::notarize);
    }

    private NotaryProof notarize(List<Applicant> owners, Function<List<NotarizedFile>, NotaryProof> way) {
        Instant requestedAt = town.now();
        NotaryProof proof = way.apply(owners.stream().map(Applicant::lease).toList());
        archive.add(new Folder(proof.toBytes(), owners, requestedAt, town.now()));
        return proof;
    }

    /** The first owner adds the anchor early and never fetches its renewals. */
    void anchorTheFirst() throws MalformedException {
        neverRenewed = anchored(archive.get(0).file(), town.ledger());
        scene.verdicts().expect("anchor added early", true, anchorIn(neverRenewed, verifier) instanceof Witnessed);
    }

    /**
     * Adds the anchor to each old proof, using the original nodes round-robin. A node bootstrapped from a snapshot cannot serve
     * it.
     */
    void anchorAll() throws MalformedException {
        List<String> nodes = CertificatePlan.INITIAL_VALIDATORS;
        for (int index = 0; index < archive.size(); index++) {
            Folder folder = archive.get(index);
            archive.set(index, folder.with(anchored(folder.file(), town.node(nodes.get(index % nodes.size())))));
        }
    }

    private static Bytes anchored(Bytes file, Ledger node) throws MalformedException {
        return NotaryProof.read(file).withAnchorFrom(node).toBytes();
    }

    private static Bytes withEvidence(NotaryProof proof, AnchorEvidence evidence) throws MalformedException {
        return proof.withLedgerProof(
                        AnchoredProof.read(proof.ledgerProof()).with(evidence).toBytes())
                .toBytes();
    }

    private static AnchorEvidence evidenceIn(Bytes file) throws MalformedException {
        return AnchoredProof.read(NotaryProof.read(file).ledgerProof())
                .evidence()
                .orElseThrow();
    }

    private static long heightOf(Proven proven) {
        return proven.ledger().proof().subject().height();
    }

    private Optional<Proven> proven(Bytes file) {
        return NotaryProof.verify(file, thirdParty) instanceof Proven proven ? Optional.of(proven) : Optional.empty();
    }

    private AnchorVerdict anchorIn(Bytes file, AnchorVerifier trusting) throws MalformedException {
        return trusting.verify(proven(file).orElseThrow().ledger(), evidenceIn(file), town.now());
    }

    /** Verifies every document against its file offline, using the trust file and the authority's root. */
    void checkOffline(ScenarioResults results) throws MalformedException {
        long found = 0;
        Optional<Proven> earlier = Optional.empty();
        for (Folder folder : archive) {
            Proven proven = proven(folder.file()).orElseThrow();
            found += checkDocuments(folder, proven);
            checkTimes(folder, proven);
            tamperWith(folder);
            if (proven.key().signer().isPresent()) {
                earlier.ifPresent(
                        before -> scene.verdicts().expect("version follows the earlier", true, proven.follows(before)));
                earlier = Optional.of(proven);
            }
        }
        scene.verdicts()
                .expect("stamp that was never renewed", true, anchorIn(neverRenewed, verifier) instanceof Unconfirmed);
        AnchorVerifier sceptic = AnchorVerifier.trusting(WitnessTrust.NONE);
        scene.verdicts()
                .expect("authority not trusted", true, anchorIn(archive.get(0).file(), sceptic) instanceof Unconfirmed);
        Bytes backdated = withEvidence(
                NotaryProof.read(archive.get(archive.size() - 1).file()),
                evidenceIn(archive.get(0).file()));
        scene.verdicts()
                .expect("late proof with an early anchor", true, anchorIn(backdated, verifier) instanceof Rejected);
        results.mustReach("documents", found, scene.plan().documents());
        results.note("roots", archive.size());
    }

    private long checkDocuments(Folder folder, Proven proven) {
        long found = 0;
        for (Applicant owner : folder.owners()) {
            boolean isFound = proven.find(owner.lease()).isPresent();
            scene.verdicts().expect("document", true, isFound);
            scene.verdicts().expect("document altered", Optional.empty(), proven.find(owner.alteredLease()));
            found += isFound ? 1 : 0;
        }
        return found;
    }

    /** A time-stamp has one-second resolution and may add an accuracy margin; block times come from the validators. */
    private void checkTimes(Folder folder, Proven proven) throws MalformedException {
        scene.verdicts()
                .expect(
                        "time of the ledger",
                        true,
                        isAbout(proven.entry().time(), folder.requestedAt(), folder.respondedAt()));
        AnchorVerdict verdict = verifier.verify(proven.ledger(), evidenceIn(folder.file()), town.now());
        boolean isRight = verdict instanceof Witnessed witnessed
                && isAbout(witnessed.existedBy(), folder.requestedAt(), anchors.witnessedBy(heightOf(proven)));
        scene.verdicts()
                .expect(
                        "existed no later than",
                        "the first anchor after it",
                        isRight ? "the first anchor after it" : verdict.lines());
    }

    private static boolean isAbout(Instant time, Instant earliest, Instant latest) {
        Duration slack = Duration.ofSeconds(5);
        return time.isAfter(earliest.minus(slack)) && time.isBefore(latest.plus(slack));
    }

    private void tamperWith(Folder folder) throws MalformedException {
        NotaryProof proof = NotaryProof.read(folder.file());
        List<NotarizedFile> first = List.of(folder.owners().get(0).lease());
        scene.verdicts()
                .expect(
                        "proof cut to one document",
                        Optional.of(first),
                        proven(proof.only(first).toBytes()).map(Proven::files));
        NotaryProof late = NotaryProof.prepare(first, proof.key().signer()).withLedgerProof(proof.ledgerProof());
        scene.verdicts().expect("other files with an old proof", Optional.empty(), proven(late.toBytes()));
    }
}
