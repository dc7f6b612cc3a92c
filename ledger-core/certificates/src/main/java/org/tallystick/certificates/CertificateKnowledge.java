package org.tallystick.certificates;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.tallystick.certificates.CertificateHolder.Challenge;
import org.tallystick.certificates.CertificateVerdict.Shown;
import org.tallystick.certificates.CertificateVerdict.Status;
import org.tallystick.certificates.CertificateVerdict.Subject;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contracts.certificate.CertificateRecords.Catalogue;
import org.tallystick.contracts.certificate.CertificateRecords.Definition;
import org.tallystick.contracts.certificate.CertificateRecords.Everything;
import org.tallystick.contracts.certificate.CertificateRecords.Field;
import org.tallystick.contracts.certificate.CertificateRecords.IssuerKey;
import org.tallystick.contracts.certificate.CertificateRecords.KeyStatus;
import org.tallystick.contracts.certificate.CertificateRecords.Kind;
import org.tallystick.contracts.certificate.Certificates;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;
import org.tallystick.proof.Checkpoint;
import org.tallystick.proof.EpochTransition;
import org.tallystick.proof.LightClient;
import org.tallystick.proof.Proof;
import org.tallystick.proof.VerificationResult;

/**
 * All kinds, keys and lists of a ledger at one block, with which certificates are checked offline. It is fetched whole and
 * beforehand, so the issuer never learns which certificate is checked, or when. Immutable; any thread may use it.
 */
public final class CertificateKnowledge {
    /** How far the issuer's clock may be ahead of the checker's. */
    private static final Duration MAX_CLOCK_LEAD = Duration.ofMinutes(5);

    private final Hash chainId;
    private final long height;
    private final Instant asOf;
    private final Catalogue catalogue;
    private final Optional<Basis> basis;

    /**
     * What proven knowledge rests on.
     *
     * @param given the latest checkpoint that the checker's owner has trusted
     * @param proof with the steps from that checkpoint on, also those that only earlier files had
     * @param reached the checkpoint that the proof leads to
     */
    private record Basis(Checkpoint given, Proof proof, Checkpoint reached) {}

    private CertificateKnowledge(Hash chainId, long height, Instant asOf, Catalogue catalogue, Optional<Basis> basis) {
        this.basis = basis;
        this.chainId = chainId;
        this.height = height;
        this.asOf = asOf;
        this.catalogue = catalogue;
    }

    /**
     * Verifies a file from any source: the proof that {@code ledger.prove(new Certificates.Everything())} makes.
     *
     * @param client trusts the ledger's genesis, or better a recent checkpoint
     * @throws MalformedException when the file proves nothing, or not all of the catalogue; the message says why
     */
    public static CertificateKnowledge verify(LightClient client, Bytes file) throws MalformedException {
        return verify(client, file, client.trusted(), List.of());
    }

    private static CertificateKnowledge verify(
            LightClient client, Bytes file, Checkpoint given, List<EpochTransition> earlier) throws MalformedException {
        VerificationResult result = client.verify(file);
        if (result instanceof VerificationResult.Rejected rejected) {
            throw new MalformedException(
                    "the knowledge is not proven (" + rejected.reason() + "): " + rejected.message());
        }
        VerificationResult.Verified proof = (VerificationResult.Verified) result;
        try {
            Catalogue catalogue = proof.answer(new Certificates(), new Everything());
            BlockHeader block = proof.proof().subject();
            Instant asOf = Instant.ofEpochMilli(block.timestamp());
            return new CertificateKnowledge(
                    block.chainId(),
                    block.height(),
                    asOf,
                    catalogue,
                    Optional.of(new Basis(given, withSteps(earlier, proof.proof()), proof.checkpoint())));
        } catch (ContractRevert | LedgerException e) {
            throw new MalformedException("the proof does not have all kinds, keys and lists of certificates", e);
        }
    }

    /** Puts earlier steps before those of a proof. Beyond what a proof can have, the oldest are dropped. */
    private static Proof withSteps(List<EpochTransition> earlier, Proof proof) {
        List<EpochTransition> all =
                Stream.concat(earlier.stream(), proof.steps().stream()).toList();
        List<EpochTransition> steps = all.subList(Math.max(0, all.size() - Proof.MAX_STEPS), all.size());
        return new Proof(steps, proof.attested(), proof.certificate(), proof.ancestor(), proof.claims());
    }

    /** Knowledge without a proof, for a host that has asked its own node. */
    public static CertificateKnowledge trusting(Hash chainId, long height, Instant asOf, Catalogue catalogue) {
        return new CertificateKnowledge(chainId, height, asOf, catalogue, Optional.empty());
    }

    /** The height of the block that it is from. */
    public long height() {
        return height;
    }

    /** The time of that block. */
    public Instant asOf() {
        return asOf;
    }

    /** The kinds, keys and lists. */
    public Catalogue catalogue() {
        return catalogue;
    }

    /**
     * The knowledge in a file if that is newer, and else this. Always update through this. An old file is a valid proof too, and
     * lacks the latest revocations; and validators that have been replaced can still sign a file that the genesis leads to.
     *
     * <p>If the client has a later checkpoint than before, and this knowledge does not follow from it, a file of that checkpoint's
     * block or a later one replaces it, however high it is. So a checkpoint ends a false branch, or one that a recovery has lost.
     *
     * @param client as for {@link #verify}; the file is verified from its checkpoint or this knowledge's, whichever is later
     * @throws MalformedException as {@link #verify}, also for a file of earlier validators; go on with this knowledge
     * @throws IllegalArgumentException when the client is of another ledger
     */
    public CertificateKnowledge updatedBy(LightClient client, Bytes file) throws MalformedException {
        if (!chainId.equals(client.trusted().chainId())) {
            throw new IllegalArgumentException("the client is of another ledger");
        }
        Checkpoint trusted = client.trusted();
        Checkpoint given =
                basis.map(Basis::given).filter(own -> !isLater(trusted, own)).orElse(trusted);
        boolean isWithdrawn = basis.filter(own -> isLater(trusted, own.given()))
                .filter(own -> client.verify(own.proof()) instanceof VerificationResult.Rejected)
                .isPresent();
        Optional<Basis> ahead = basis.filter(own -> !isWithdrawn && isLater(own.reached(), trusted));
        LightClient latest = ahead.map(Basis::reached).map(client::movedTo).orElse(client);
        List<EpochTransition> earlier = ahead.map(own -> own.proof().steps()).orElse(List.of());
        CertificateKnowledge offered = verify(latest, file, given, earlier);
        boolean replaces = offered.height > height || (isWithdrawn && offered.height >= trusted.height());
        return replaces ? offered : this;
    }

    /** The epoch comes first, since a recovery can go on from a lower height. */
    private static boolean isLater(Checkpoint one, Checkpoint other) {
        long epoch = one.config().epoch();
        long otherEpoch = other.config().epoch();
        return epoch == otherEpoch ? one.height() > other.height() : epoch > otherEpoch;
    }

    /** Checks a text in either form, without asking the bearer for a proof. Never throws on bad input. */
    public CertificateVerdict check(String text, Instant now) {
        return check(text, now, Optional.empty());
    }

    /** The same, and the bearer must have answered this challenge with the subject's key. */
    public CertificateVerdict check(String text, Instant now, Challenge challenge) {
        return check(text, now, Optional.of(challenge));
    }

    private CertificateVerdict check(String text, Instant clock, Optional<Challenge> challenge) {
        CertificateCode code;
        try {
            code = CertificateCode.read(text);
        } catch (MalformedException e) {
            return rejected(Status.UNREADABLE);
        }
        Optional<KeyStatus> key = catalogue.key(code.header().key());
        Optional<Kind> kind = catalogue.kind(code.header().kind());
        if (key.isEmpty() || kind.isEmpty()) {
            return rejected(Status.UNKNOWN);
        }
        return judge(code, key.get(), kind.get(), notBeforeBlock(clock), challenge);
    }

    /** A clock that is behind the ledger's is wrong, and must not revive what has ended. */
    private Instant notBeforeBlock(Instant clock) {
        return Instant.ofEpochSecond(Math.max(clock.getEpochSecond(), asOf.getEpochSecond()));
    }

    private CertificateVerdict judge(
            CertificateCode code, KeyStatus lists, Kind kind, Instant now, Optional<Challenge> challenge) {
        IssuerKey key = lists.key();
        CertificateHeader header = code.header();
        if (!code.isSignedBy(key.terms().publicKey(), chainId)) {
            return rejected(Status.FORGED);
        }
        if (key.terms().expires().getEpochSecond() <= now.getEpochSecond()
                || lists.statusPages().isEmpty()) {
            return rejected(Status.EXPIRED);
        }
        boolean isStolen = key.stolen().isPresent(); // no date is looked at, since the thief chooses the dates
        if (isStolen && code.fingerprint(chainId).filter(lists::isVouched).isEmpty()) {
            return rejected(Status.KEY_STOLEN);
        }
        Optional<Map<String, String>> values = code.values(kind.definition(), key.terms());
        if (values.isEmpty() || !header.isWithin(key, kind.definition())) {
            return rejected(Status.OUTSIDE_TERMS);
        }
        Status status = standing(header, lists, now);
        boolean isChallenged = status == Status.VALID && challenge.isPresent();
        if (isChallenged && !code.answers(challenge.get(), now)) {
            return rejected(Status.NOT_THE_HOLDER);
        }
        Subject subject = isChallenged
                ? Subject.PROVEN
                : subjectBy(kind.definition(), values.get().keySet());
        Shown shown = new Shown(kind, header.issuedAt(), header.validUntil(), values.get(), subject, isStolen);
        return new CertificateVerdict(status, height, asOf, Optional.of(shown));
    }

    private static Status standing(CertificateHeader header, KeyStatus lists, Instant now) {
        if (lists.isRevoked(header.index())) {
            return Status.REVOKED;
        }
        if (header.issuedAt().minus(MAX_CLOCK_LEAD).isAfter(now)) {
            return Status.NOT_YET_VALID;
        }
        return header.validUntil().isAfter(now) ? Status.VALID : Status.EXPIRED;
    }

    private static Subject subjectBy(Definition definition, Set<String> shown) {
        List<String> identifying = definition.fields().stream()
                .filter(Field::identifies)
                .map(Field::name)
                .toList();
        return !identifying.isEmpty() && shown.containsAll(identifying) ? Subject.NAMED : Subject.NOT_SHOWN;
    }

    private CertificateVerdict rejected(Status status) {
        return new CertificateVerdict(status, height, asOf, Optional.empty());
    }

    /**
     * Reads a Status List Token as a wallet does, to watch that an issuer's service tells wallets what the ledger says.
     *
     * @param token as fetched from {@code ADDRESS/status/KEY}
     * @return whether the token has a status other than "valid" at that index
     * @throws MalformedException when the token is not this key's list, is not signed by its issuer, has ended, or lacks the index
     */
    public boolean isRevokedForWallets(String token, int key, int index, Instant now) throws MalformedException {
        Jws jws = Jws.read(token);
        Jws.require(jws.header(), "typ", TokenStatusList.TYPE);
        IssuerKey listed = catalogue
                .key(key)
                .orElseThrow(() -> new MalformedException("key " + key + " is not known"))
                .key();
        boolean isSigned = catalogue.keys().stream()
                .map(KeyStatus::key)
                .filter(signer -> CertificateIssuer.maySignList(signer, listed))
                .anyMatch(signer -> jws.isSignedBy(signer.terms().publicKey()));
        if (!isSigned) {
            throw new MalformedException("the status list is not signed by the issuer of key " + key);
        }
        Jws.require(jws.payload(), "sub", WalletCode.statusUrl(listed.terms().address(), key));
        if (jws.payload().members().containsKey("exp") && !jws.time("exp").isAfter(notBeforeBlock(now))) {
            throw new MalformedException("the status list has ended at " + jws.time("exp"));
        }
        return TokenStatusList.fromJson(Jws.member(jws.payload(), "status_list"))
                        .statusAt(index)
                != 0;
    }
}
