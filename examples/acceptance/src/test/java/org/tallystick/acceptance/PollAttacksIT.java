package org.tallystick.acceptance;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.function.UnaryOperator.identity;
import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.acceptance.AttackedCluster.SIZE;
import static org.tallystick.acceptance.AttackedCluster.THRESHOLD;
import static org.tallystick.acceptance.AttackedCluster.await;
import static org.tallystick.ballot.contract.PollReverts.withWord;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.tallystick.acceptance.AttackedCluster.CodedPoll;
import org.tallystick.ballot.PollVerifier;
import org.tallystick.ballot.Registrar;
import org.tallystick.ballot.Relay.Verdict;
import org.tallystick.ballot.contract.PollRecords.AlreadyUsed;
import org.tallystick.ballot.contract.PollRecords.Cast;
import org.tallystick.ballot.contract.PollRecords.Close;
import org.tallystick.ballot.contract.PollRecords.ElectionOf;
import org.tallystick.ballot.contract.PollRecords.Head;
import org.tallystick.ballot.contract.PollRecords.NotListed;
import org.tallystick.ballot.contract.PollRecords.Overview;
import org.tallystick.ballot.contract.PollRecords.Phase;
import org.tallystick.ballot.contract.PollRecords.TooEarly;
import org.tallystick.ballot.contract.PollRecords.WrongPhase;
import org.tallystick.ballot.contract.PollReverts;
import org.tallystick.ballot.contract.TrusteeRecords.AlreadySent;
import org.tallystick.ballot.contract.TrusteeRecords.Announce;
import org.tallystick.ballot.contract.TrusteeRecords.Awaiting;
import org.tallystick.ballot.contract.TrusteeRecords.BrokenPromise;
import org.tallystick.ballot.contract.TrusteeRecords.Message;
import org.tallystick.ballot.contract.TrusteeRecords.Step;
import org.tallystick.ballot.contract.internal.Election;
import org.tallystick.ballot.contract.internal.Words;
import org.tallystick.ballot.contract.model.PollFault;
import org.tallystick.ballot.internal.record.BallotEncryptor;
import org.tallystick.ballot.internal.secret.CheatingTrustee;
import org.tallystick.contract.group.Group;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** Attacks on polls, on four nodes. Those on the page are in {@code TownVoteIT}. */
class PollAttacksIT extends PollAttacks {
    // Word offsets in a ballot.
    private static final int FIRST_ALPHA = 1;
    private static final int FIRST_BETA = 2;
    private static final int FIRST_CHALLENGE = 7;
    private static final int SECOND_ALPHA = 27;

    private final Group group = Group.unmetered();
    private final ExecutorService threads = Executors.newCachedThreadPool();

    @AfterAll
    void endThreads() {
        threads.shutdownNow();
    }

    @Test
    void aHundredVotesTooManyChoicesOrBlankWithAChoice() throws Exception {
        assertFalseVote(List.of(0, 100, 0), List.of(1, 0, 0), PollFault.CHOICE_PROOF);
        assertFalseVote(List.of(0, 100, -99), List.of(1, 0, 0), PollFault.CHOICE_PROOF);
        assertFalseVote(List.of(0, 1, 0), List.of(2, 0, 0), PollFault.CHOICE_PROOF);
        assertFalseVote(List.of(0, 1, 1), List.of(1, 0, 0), PollFault.OVERALL_PROOF);
        assertFalseVote(List.of(0, 1, 0), List.of(1, 1, 1), PollFault.OVERALL_PROOF);
        assertFalseVote(List.of(0, 1, 0), List.of(0, 0, 0), PollFault.OVERALL_PROOF);
        assertFalseVote(List.of(1, 1, 0), List.of(1, 0, 0), PollFault.BLANK_PROOF);
    }

    private void assertFalseVote(List<Integer> first, List<Integer> second, PollFault fault) throws IOException {
        assertRejected(maker.encrypt(nextCode(), List.of(first, second)), Verdict.FALSE_PROOF, fault);
    }

    @Test
    void copiedAnswersOrThoseOfAnotherPoll() throws Exception {
        Bytes victims = maker.createBallot(nextCode(), YES);
        assertRejectedAsOwn(nextCode(), victims);

        String code = nextCode();
        List<Bytes> half = Words.split(maker.createBallot(code, NO));
        IntStream.range(FIRST_ALPHA, SECOND_ALPHA).forEach(word -> half.set(word, Words.at(victims, word)));
        assertRejectedAsOwn(code, Words.join(half));

        // The same voter, key and questions: only the hash of the election differs.
        code = nextCode();
        Bytes ofAnother = new BallotEncryptor(new Election(
                        shared.id(),
                        Hash.ZERO,
                        electionOf(shared).key(),
                        electionOf(shared).questions()))
                .createBallot(code, YES);
        assertRejected(ofAnother, Verdict.FALSE_SIGNATURE, PollFault.SIGNATURE);
        assertRejectedAsOwn(code, ofAnother);
    }

    private void assertRejectedAsOwn(String code, Bytes answers) throws IOException {
        Bytes relabelled = withWord(answers, 0, credential -> BallotEncryptor.credentialOf(shared.id(), code));
        assertRejected(maker.sign(code, relabelled), Verdict.FALSE_PROOF, PollFault.CHOICE_PROOF);
    }

    @Test
    void aPointOfSmallOrderInABallotOrTheList() throws Exception {
        List<UnaryOperator<Bytes>> changes =
                List.of(PollReverts::outsideGroup, point -> OF_ORDER_FOUR, point -> OF_ORDER_EIGHT);
        for (int word : List.of(FIRST_ALPHA, FIRST_BETA, SECOND_ALPHA)) {
            for (UnaryOperator<Bytes> change : changes) {
                String code = nextCode();
                Bytes ballot = maker.sign(code, withWord(maker.createBallot(code, YES), word, change));
                assertRejected(ballot, Verdict.FALSE_PROOF, PollFault.POINT);
            }
        }
        String code = nextCode();
        Bytes twin = maker.sign(code, withWord(maker.createBallot(code, YES), 0, PollReverts::outsideGroup));
        assertRejected(shared, twin, Verdict.NOT_LISTED, new NotListed());
        assertCannotBeListed(Words.at(twin, 0));
    }

    private void assertCannotBeListed(Bytes credential) {
        String poll = Registrar.newPollId();
        Registrar list = Registrar.ofCredentials(poll, List.of(credential, BallotEncryptor.credentialOf(poll, "code")));
        cluster.propose(list, DAY);
        assertReverts(PollFault.CREDENTIAL_LIST, () -> cluster.send(list.calls().get(0)));
    }

    @Test
    void aPointOfSmallOrderInAMessageOfATrustee() throws Exception {
        UnaryOperator<Bytes> spoil = PollReverts::outsideGroup;
        MaliciousTrustee seat = new MaliciousTrustee(cluster);
        assertReverts(PollFault.TRUSTEES, () -> seat.certify(seat.cheat.certificate(spoil, identity())));
        assertReverts(PollFault.TRUSTEES, () -> seat.certify(seat.cheat.certificate(identity(), spoil)));
        List<Bytes> certificates = seat.certify();
        Bytes commitments = seat.cheat.commitments(certificates, spoil);
        seat.promise(commitments);
        assertReverts(PollFault.TRUSTEES, () -> seat.deal(commitments, seat.cheat.honest.shares(certificates)));
        seat.giveUp();

        seat.dealHonestly();
        assertReverts(PollFault.TRUSTEES, () -> seat.confirm(spoil));
        seat.open();

        voteTwice(seat.poll);
        Files.delete(cluster.seed(seat.poll, 2)); // so the poll waits for the cheat
        cluster.passDeadline(seat.poll, Phase.CLOSED);
        Bytes right = Stream.generate(() -> seat.decryption(0))
                .filter(decryption -> CheatingTrustee.isEven(Words.at(decryption, 1)))
                .findFirst()
                .orElseThrow();
        assertReverts(PollFault.DECRYPTION, () -> seat.decrypt(withWord(right, 0, spoil)));
        assertReverts(PollFault.DECRYPTION, () -> seat.decrypt(plusOrder(right, 2)));
        seat.decrypt(right);
        assertCountedTwo(cluster.await(seat.poll, Phase.COUNTED));
    }

    @Test
    void aScalarPlusTheOrderOrOtherJsonForOneBallot() throws Exception {
        Bytes ballot = maker.createBallot(nextCode(), YES);
        int last = ballot.size() / Words.SIZE - 1;
        for (int word : List.of(FIRST_CHALLENGE, FIRST_CHALLENGE + 1, last - 1, last)) {
            assertRejected(plusOrder(ballot, word), Verdict.MALFORMED, PollFault.SCALAR);
        }
        String json = electionOf(shared).write(group, ballot).orElseThrow().json();
        assertRejected(Bytes.utf8(json), Verdict.MALFORMED, PollFault.MALFORMED);
        assertRejected(Words.join(List.of(ballot, IDENTITY)), Verdict.MALFORMED, PollFault.MALFORMED);

        cluster.send(new Cast(shared.id(), ballot));
        cluster.catchUp();
        Path file = OtherVerifiers.save(directory, shared.id(), cluster.export(shared));
        RecordFile record = RecordFile.read(file);
        assertThat(faultOf(record.with("Ballot", text -> text + " "), file)).isEqualTo(PollFault.MALFORMED);
        assertThat(faultOf(record.with("Ballot", text -> text.replace("\"response\":\"", "\"response\":\"0")), file))
                .isEqualTo(PollFault.SCALAR);
    }

    @Test
    void anUnlistedOrIdentityCredentialOrAFalseSignature() throws Exception {
        Bytes unlisted = maker.createBallot(Registrar.newCodes(1).get(0), YES);
        assertRejected(shared, unlisted, Verdict.NOT_LISTED, new NotListed());
        assertRejected(shared, withWord(unlisted, 0, key -> IDENTITY), Verdict.NOT_LISTED, new NotListed());
        assertCannotBeListed(IDENTITY);

        Bytes ballot = maker.createBallot(nextCode(), YES);
        assertRejected(maker.sign(nextCode(), ballot), Verdict.FALSE_SIGNATURE, PollFault.SIGNATURE);
        Bytes changed = withWord(ballot, FIRST_BETA, beta -> Words.at(unlisted, FIRST_BETA));
        assertRejected(changed, Verdict.FALSE_SIGNATURE, PollFault.SIGNATURE);
    }

    @Test
    void twoBallotsOfACodeAReplayOrALateBallot() throws Exception {
        CodedPoll poll = cluster.open(3, DAY);
        BallotEncryptor own = makerOf(poll);
        String code = poll.codes().get(0);
        List<Bytes> rivals = List.of(own.createBallot(code, YES), own.createBallot(code, NO));
        Future<String> atFirst = threads.submit(() -> finalVerdict(1, poll, rivals.get(0)));
        List<String> verdicts = new ArrayList<>(List.of(finalVerdict(2, poll, rivals.get(1))));
        verdicts.add(0, atFirst.get());
        assertThat(verdicts).containsExactlyInAnyOrder("RECORDED", "ALREADY_USED");
        int winner = verdicts.indexOf("RECORDED");
        cluster.catchUp();

        assertRejected(poll, rivals.get(1 - winner), Verdict.ALREADY_USED, new AlreadyUsed());
        assertThat(cluster.post(3, poll.id(), rivals.get(winner))).isEqualTo("RECORDED");
        assertThat(cluster.send(new Cast(poll.id(), rivals.get(winner)))).isOne();
        assertRejected(shared, rivals.get(winner), Verdict.NOT_LISTED, new NotListed());

        cluster.voter().vote(poll.id(), poll.codes().get(1), winner == 0 ? NO : YES);
        Bytes late = own.createBallot(poll.codes().get(2), YES);
        assertCountedTwo(cluster.passDeadline(poll, Phase.COUNTED));
        assertRejected(poll, late, Verdict.CLOSED, new WrongPhase(Phase.COUNTED));
    }

    /** Retries while the relay's verdict is inconclusive, as a voter would. */
    private String finalVerdict(int relay, CodedPoll poll, Bytes ballot) throws IOException {
        Set<String> finalVerdicts = Set.of("RECORDED", "ALREADY_USED");
        await("a verdict", () -> finalVerdicts.contains(cluster.post(relay, poll.id(), ballot)));
        return cluster.post(relay, poll.id(), ballot);
    }

    @Test
    void aWrongFactorWithAValidProof() throws Exception {
        MaliciousTrustee seat = new MaliciousTrustee(cluster);
        seat.dealHonestly();
        seat.open();
        voteTwice(seat.poll);
        Path seed = cluster.seed(seat.poll, 2);
        Path away = Files.move(seed, directory.resolve("away")); // so the poll waits for the cheat
        cluster.passDeadline(seat.poll, Phase.CLOSED);

        assertReverts(PollFault.DECRYPTION, () -> seat.decrypt(seat.decryption(1)));
        seat.await(Step.DECRYPTION, THRESHOLD - 1);
        assertReverts(
                new Awaiting(Step.DECRYPTION),
                () -> cluster.send(new Announce(seat.poll.id(), List.of(1, 3, 4), List.of(0, 1, 1, 1, 1, 1))));
        Files.move(away, seed);

        Head head = cluster.await(seat.poll, Phase.COUNTED);
        assertCountedTwo(head);
        assertThat(head.result().orElseThrow().trustees()).containsExactly(2, 3, 4);
        assertThat(PollVerifier.verify(OtherVerifiers.save(directory, seat.poll.id(), cluster.export(seat.poll))))
                .isInstanceOf(PollVerifier.Valid.class);
    }

    /** Each attempt meets another attack, until none is left. */
    @Test
    void aRogueKeyABadShareOrDifferentCertificates() {
        MaliciousTrustee seat = new MaliciousTrustee(cluster);
        cancelTheKeysOfTheOthers(seat);
        showTwoCertificates(seat);
        dealToTheSecond(seat, (certificates, shares) -> seat.cheat.falseShareFor(certificates.get(1)));
        dealToTheSecond(seat, (certificates, shares) -> shares.get(2));
        dealToTheSecond(seat, (certificates, shares) -> withSmallOrderPart(shares.get(1)));

        assertThat(cluster.head(seat.poll).phase()).isEqualTo(Phase.FAILED);
        assertThat(cluster.query(new ElectionOf(seat.poll.id()))).isEmpty();
    }

    private static Bytes withSmallOrderPart(Bytes sealed) {
        Bytes alpha = PollReverts.outsideGroup(Words.at(sealed, 0));
        return Words.join(List.of(alpha, sealed.slice(Words.SIZE, sealed.size() - Words.SIZE)));
    }

    private void cancelTheKeysOfTheOthers(MaliciousTrustee seat) {
        List<Bytes> certificates = seat.certify();
        seat.promise(seat.cheat.commitments(certificates, identity()));
        Group.Element known = group.generator();
        for (Message dealt : seat.await(Step.POLYNOMIAL, SIZE - 1)) {
            known = group.subtract(
                    known, group.element(Words.at(dealt.body(), 0)).orElseThrow());
        }
        Bytes rogue = group.encode(known);
        assertReverts(
                new BrokenPromise(),
                () -> seat.deal(
                        seat.cheat.commitments(certificates, point -> rogue), seat.cheat.honest.shares(certificates)));
        seat.giveUp();
    }

    private void showTwoCertificates(MaliciousTrustee seat) {
        List<Bytes> certificates = new ArrayList<>(seat.certify());
        Bytes second = new CheatingTrustee(SIZE, THRESHOLD, 1).honest.certificate();
        assertReverts(new AlreadySent(Step.CERTIFICATE), () -> seat.certify(second));
        certificates.set(2, new CheatingTrustee(SIZE, THRESHOLD, 3).honest.certificate());
        Bytes commitments = seat.cheat.commitments(certificates, identity());
        seat.promise(commitments);
        assertReverts(PollFault.TRUSTEES, () -> seat.deal(commitments, seat.cheat.honest.shares(certificates)));
        seat.await(Step.POLYNOMIAL, SIZE - 1);
        cluster.clock.advance(Duration.ofHours(2)); // the cheat stays silent
        seat.awaitEndOfAttempt();
    }

    private void dealToTheSecond(MaliciousTrustee seat, BiFunction<List<Bytes>, List<Bytes>, Bytes> badShare) {
        List<Bytes> certificates = seat.certify();
        Bytes commitments = seat.cheat.commitments(certificates, identity());
        List<Bytes> shares = new ArrayList<>(seat.cheat.honest.shares(certificates));
        shares.set(1, badShare.apply(certificates, shares));
        seat.promise(commitments);
        seat.deal(commitments, shares);
        seat.awaitEndOfAttempt();
        assertThat(cluster.head(seat.poll).phase()).isIn(Phase.CEREMONY, Phase.FAILED);
    }

    /** {@code SeedManagerTest} has the same attacks by a contract that lies. */
    @Test
    void trusteesAskedToDecryptEarlyOrOneBallot() throws Exception {
        MaliciousTrustee seat = new MaliciousTrustee(cluster);
        CodedPoll poll = seat.poll;
        seat.dealHonestly();
        seat.open();
        cluster.voter().vote(poll.id(), poll.codes().get(0), YES);
        cluster.catchUp();
        Instant end = cluster.head(poll).deadline().at();
        assertReverts(new TooEarly(end), () -> cluster.send(new Close(poll.id())));
        assertReverts(new WrongPhase(Phase.OPEN), () -> seat.decrypt(seat.decryption(0)));

        cluster.passDeadline(poll, Phase.VOID);
        assertReverts(new WrongPhase(Phase.VOID), () -> seat.decrypt(seat.decryption(0)));
        await(
                "the seeds to be erased",
                () -> IntStream.rangeClosed(2, SIZE).noneMatch(trustee -> Files.exists(cluster.seed(poll, trustee))));
        assertThat(decrypters(poll)).isEmpty();
    }

    @Test
    void aLostSeed() throws Exception {
        CodedPoll withThree = cluster.open(2, DAY);
        CodedPoll withTwo = cluster.open(2, DAY);
        voteTwice(withThree);
        voteTwice(withTwo);
        Files.delete(cluster.seed(withThree, 1));
        Files.delete(cluster.seed(withTwo, 1));
        Files.delete(cluster.seed(withTwo, 3));

        cluster.passDeadline(withTwo, Phase.CLOSED);
        assertCountedTwo(cluster.await(withThree, Phase.COUNTED));
        assertThat(decrypters(withThree)).containsExactly(2, 3, 4);

        await("two decryptions", () -> decrypters(withTwo).equals(List.of(2, 4)));
        assertReverts(
                PollFault.TOO_FEW_DECRYPTIONS,
                () -> cluster.send(new Announce(withTwo.id(), List.of(2, 4), List.of(0, 1, 1, 1, 1, 1))));
        assertThat(cluster.passDeadline(withTwo, Phase.FAILED).result()).isEmpty();
    }

    @Test
    void aSeedCodeOrAddressPublished() throws Exception {
        CodedPoll poll = cluster.open(2, DAY);
        List<String> secrets = new ArrayList<>(List.of(AttackedCluster.OTHER_ADDRESS));
        List<Path> seeds = IntStream.rangeClosed(1, SIZE)
                .mapToObj(trustee -> cluster.seed(poll, trustee))
                .toList();
        for (Path seed : seeds) {
            secrets.add(Files.readString(seed));
        }
        for (String code : poll.codes()) {
            Group.Scalar key = group.reduce(BallotEncryptor.secretOf(poll.id(), code));
            Bytes word = key.toBytes();
            secrets.addAll(List.of(code, code.replace("-", ""), group.decimal(key), word.toHex(), latin(word)));
        }
        assertThat(cluster.post(SIZE, poll.id(), IDENTITY)).isEqualTo("MALFORMED");
        voteTwice(poll);
        cluster.passDeadline(poll, Phase.COUNTED);

        String blocks = latin(Words.join(AttackedCluster.callsIn(cluster.ledger())));
        String record = latin(Bytes.wrap(cluster.export(poll)));
        String log = Files.readString(cluster.log, ISO_8859_1);
        assertThat(List.of(blocks, record)).allMatch(text -> text.contains(poll.id()));
        assertThat(log).contains("the gateway is at");
        assertThat(secrets)
                .noneMatch(blocks::contains)
                .noneMatch(record::contains)
                .noneMatch(log::contains);
        await("the seeds to be erased", () -> seeds.stream().noneMatch(Files::exists));
    }

    private static String latin(Bytes bytes) {
        return new String(bytes.toArray(), ISO_8859_1);
    }

    @Test
    void aBallotLeftOutOrCountsChanged() throws Exception {
        CodedPoll poll = cluster.open(2, DAY);
        voteTwice(poll);
        cluster.passDeadline(poll, Phase.COUNTED);
        Path file = OtherVerifiers.save(directory, poll.id(), cluster.export(poll));
        RecordFile record = RecordFile.read(file);

        assertThat(faultOf(record.withoutFirstBallot(), file)).isEqualTo(PollFault.TALLY);
        assertThat(faultOf(record.with("Result", counts -> counts.replace("[0,1,1]", "[0,2,0]")), file))
                .isEqualTo(PollFault.RESULT);
        Path cutShort = new RecordFile(record.events().subList(0, 2)).writeLike(file);
        Overview proven = cluster.voter().prove(poll.id());
        assertThat(((PollVerifier.Valid) PollVerifier.verify(cutShort)).differenceFrom(proven))
                .isPresent();
        assertThat(((PollVerifier.Valid) PollVerifier.verify(record.writeLike(file))).differenceFrom(proven))
                .isEmpty();
    }

    private static PollFault faultOf(RecordFile record, Path original) throws IOException {
        return ((PollVerifier.Rejected) PollVerifier.verify(record.writeLike(original))).fault();
    }

    /**
     * At every relay an attacker impersonates an honest voter, and a voter sends invalid proofs; a member submits those to the
     * ledger.
     */
    @Test
    void aFloodOfFalseBallots() throws Exception {
        List<String> honest = List.of(nextCode(), nextCode(), nextCode());
        Bytes posing = maker.sign(nextCode(), maker.createBallot(honest.get(0), NO));
        Bytes unproved = maker.encrypt(nextCode(), List.of(List.of(0, 1, 0), List.of(1, 1, 1)));
        int before = cluster.head(shared).turnout();
        AtomicBoolean floods = new AtomicBoolean(true);
        AtomicInteger answered = new AtomicInteger();
        Set<String> verdicts = ConcurrentHashMap.newKeySet();
        List<Future<?>> senders = new ArrayList<>();
        for (int sender = 0; sender < 2 * SIZE; sender++) {
            int relay = sender % SIZE + 1;
            Bytes ballot = sender < SIZE ? posing : unproved;
            senders.add(threads.submit(() -> {
                while (floods.get()) {
                    verdicts.add(cluster.post(relay, shared.id(), ballot));
                    answered.incrementAndGet();
                }
                return null;
            }));
        }
        try {
            await(
                    "the flood",
                    () -> answered.get() >= 200 && verdicts.containsAll(Set.of("FALSE_SIGNATURE", "FALSE_PROOF")));
            IntStream.range(0, 50)
                    .forEach(any -> senders.add(cluster.attacker.callForOutcome(new Cast(shared.id(), unproved))));
            for (String code : honest) {
                cluster.voter().vote(shared.id(), code, YES);
            }
        } finally {
            floods.set(false);
        }
        for (Future<?> sender : senders) {
            sender.get();
        }
        cluster.catchUp();
        assertThat(verdicts).doesNotContain("RECORDED");
        assertThat(cluster.head(shared).turnout()).isEqualTo(before + honest.size());
    }
}
