package org.tallystick.consensus.bft;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.ConfigCodec;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Economy;
import org.tallystick.model.Genesis;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.StakingTerms;
import org.tallystick.model.Validator;
import org.tallystick.proof.Checkpoint;
import org.tallystick.proof.EpochTransition;
import org.tallystick.proof.LightClient;
import org.tallystick.proof.Proof;
import org.tallystick.proof.VerificationResult;
import org.tallystick.proof.VerificationResult.Reason;
import org.tallystick.proof.VerificationResult.Rejected;
import org.tallystick.proof.VerificationResult.Verified;

/**
 * The founders of a ledger with stake hand over on day 1, and have their stake back on day 16. Then they sign other histories
 * with their old keys. The unbonding delay is 15 days, so the trusting period is 10.
 */
class LongRangeAttackTest {
    private static final Path VECTORS = Path.of("../ledger-core/src/test/resources/formats/power.txt");
    private static final Instant GENESIS_TIME = Instant.ofEpochMilli(1_700_000_000_000L);
    private static final Genesis GENESIS = genesis(6_000, 2_000, 1_000, 1_000);
    private static final Hash CHAIN = GenesisCodec.chainId(GENESIS);
    private static final LedgerConfig FOUNDERS = GENESIS.config();
    private static final LedgerConfig SUCCESSORS = FOUNDERS.next(validators(4), List.of(1L << 40, 1L << 39, 1L, 1L));
    private static final LedgerConfig PUPPETS = FOUNDERS.next(validators(8));

    private static final EpochTransition HANDOVER = step(header(10, day(1), FOUNDERS, SUCCESSORS), SUCCESSORS);
    private static final Proof REAL =
            proof(List.of(HANDOVER), header(20, day(9), SUCCESSORS, SUCCESSORS), SUCCESSORS, 0, 1);

    /** The founders never left, and the block is as fresh as a client could wish. */
    private static final Proof NEVER_LEFT = proof(List.of(), header(900, day(17), FOUNDERS, FOUNDERS), FOUNDERS, 0, 1);

    /** They handed over to their own keys, at a time when the genesis was still trusted. */
    private static final Proof BACKDATED = proof(
            List.of(step(header(10, day(1), FOUNDERS, PUPPETS), PUPPETS)),
            header(900, day(2), PUPPETS, PUPPETS),
            PUPPETS,
            0,
            1,
            2);

    private final LightClient fromGenesis = LightClient.of(GENESIS, new BftEngine()::finalityVerifier);

    private static Instant day(int number) {
        return GENESIS_TIME.plus(Duration.ofDays(number));
    }

    private static List<Validator> validators(int first) {
        return ProofChainFixture.config(first).validators().validators();
    }

    private static Genesis genesis(long... stakes) {
        List<Economy.InitialStake> founders = IntStream.range(0, stakes.length)
                .mapToObj(i -> new Economy.InitialStake(
                        AccountCodec.idOf(ProofChainFixture.key(100 + i).publicKey()), Amount.of(stakes[i]), 0))
                .toList();
        AccountId chair = founders.get(0).operator();
        StakingTerms terms = new StakingTerms(
                4, Amount.of(1_000), Duration.ofDays(15), Duration.ofHours(1), Duration.ofMinutes(1), 60, 10);
        Genesis.Builder genesis = Genesis.builder("stake", BftEngine.NAME, GENESIS_TIME)
                .governance(new Governance(
                        List.of(new Governor(
                                "chair", chair, ProofChainFixture.key(200).publicKey())),
                        1,
                        1))
                .economy(Economy.of("STAKE", Map.of(chair, Amount.of(1))).withStaking(terms, founders));
        validators(0).forEach(genesis::validator);
        return genesis.build();
    }

    private static BlockHeader header(long height, Instant time, LedgerConfig config, LedgerConfig next) {
        return new BlockHeader(
                CHAIN,
                height,
                Hash.ZERO,
                time.toEpochMilli(),
                config.validators().get(0).key(),
                0,
                Hash.ZERO,
                Hash.ZERO,
                Hash.ZERO,
                Hash.ZERO,
                ConfigCodec.hash(config),
                ConfigCodec.hash(next),
                Committee.engineFields(config.epoch()));
    }

    private static Bytes certificate(BlockHeader header, LedgerConfig config, int... signers) {
        int firstKey = 4 * List.of(FOUNDERS, SUCCESSORS, PUPPETS).indexOf(config);
        Subject subject = Subject.finalize(header.height(), header.height(), HeaderCodec.hash(header));
        byte[] message = subject.signedMessage(CHAIN, config.epoch());
        List<Vote> votes = IntStream.of(signers)
                .mapToObj(signer -> new Vote(
                        subject,
                        signer,
                        ProofChainFixture.key(firstKey + signer).sign(message)))
                .toList();
        return new BftMessageCodec(CHAIN, config.epoch(), config.validators().size())
                .encode(new Certificate(subject, votes));
    }

    private static EpochTransition step(BlockHeader last, LedgerConfig next) {
        return new EpochTransition(last, certificate(last, FOUNDERS, 0, 1), next);
    }

    private static Proof proof(List<EpochTransition> steps, BlockHeader header, LedgerConfig config, int... signers) {
        return new Proof(steps, header, certificate(header, config, signers), Optional.empty(), List.of());
    }

    private static Proof early(int... signers) {
        return proof(List.of(), header(5, day(1), FOUNDERS, FOUNDERS), FOUNDERS, signers);
    }

    private static Checkpoint checkpointOf(VerificationResult result) {
        assertThat(result).isInstanceOf(Verified.class);
        return ((Verified) result).checkpoint();
    }

    private static Rejected rejected(VerificationResult result) {
        assertThat(result).isInstanceOf(Rejected.class);
        return (Rejected) result;
    }

    private Checkpoint ofDayNine() {
        return checkpointOf(fromGenesis.at(day(9)).verify(REAL));
    }

    @Test
    void withoutATrustingPeriodBothForgeriesVerify() {
        Checkpoint unlimited = new Checkpoint(CHAIN, 0, Hash.ZERO, FOUNDERS);
        assertThat(List.of(NEVER_LEFT, BACKDATED))
                .map(forgery -> fromGenesis.movedTo(unlimited).verify(forgery))
                .hasOnlyElementsOfType(Verified.class);
    }

    @Test
    void aClientWithinItsPeriodRejectsTheUnbondedKeys() {
        LightClient client = fromGenesis.movedTo(ofDayNine()).at(day(17));
        assertThat(rejected(client.verify(NEVER_LEFT)).reason()).isEqualTo(Reason.NOT_FROM_HERE);
        assertThat(rejected(client.verify(BACKDATED)).reason()).isEqualTo(Reason.NOT_FROM_HERE);
        assertThat(client.verify(REAL)).isInstanceOf(Verified.class);
    }

    @Test
    void aClientThatSleptRejectsEverythingWhateverItsDateAndSaysWhatToDo() {
        for (Proof proof : List.of(NEVER_LEFT, BACKDATED, REAL)) {
            Rejected result = rejected(fromGenesis.at(day(17)).verify(proof));
            assertThat(result.reason()).isEqualTo(Reason.EXPIRED);
            assertThat(result.message()).contains("genesis expired at " + day(10), "take a recent checkpoint");
        }
        assertThat(rejected(fromGenesis.verify(REAL)).reason())
                .as("by the system's clock")
                .isEqualTo(Reason.EXPIRED);
    }

    @Test
    void signersCannotProlongTheirTrustByDatingABlockAhead() {
        assertThat(rejected(fromGenesis.at(day(1)).verify(NEVER_LEFT)).reason()).isEqualTo(Reason.FROM_THE_FUTURE);
        Instant justBefore = day(9).minus(LightClient.MAX_CLOCK_DRIFT);
        assertThat(checkpointOf(fromGenesis.at(justBefore).verify(REAL)).expiry())
                .contains(justBefore.plus(Duration.ofDays(10)));
    }

    @Test
    void anOldBlockShownAgainRenewsNothing() throws MalformedException {
        Checkpoint saved = Checkpoint.read(ofDayNine().toBytes());
        assertThat(saved.expiry()).contains(day(19));
        assertThat(checkpointOf(fromGenesis.movedTo(saved).at(day(18)).verify(REAL)))
                .isEqualTo(saved);
    }

    @Test
    void aCertificateNeedsMoreThanTwoThirdsOfThePower() {
        LightClient client = fromGenesis.at(day(1));
        assertThat(client.verify(early(0, 3))).isInstanceOf(Verified.class);
        assertThat(rejected(client.verify(early(1, 2, 3))).message())
                .endsWith("or too few validators of epoch 0 have signed it");
    }

    /** The client in JavaScript is tested with that file. */
    @Test
    void theSharedVectorsAreWhatThisClientSays() throws IOException {
        List<String> lines = new ArrayList<>(List.of(
                "genesis = " + GenesisCodec.encode(GENESIS).toHex(),
                "checkpoint.genesis = " + Checkpoint.of(GENESIS).toBytes().toHex(),
                "checkpoint.day-9 = " + ofDayNine().toBytes().toHex()));
        Map<String, Proof> proofs = new TreeMap<>(Map.of(
                "real",
                REAL,
                "never-left",
                NEVER_LEFT,
                "backdated",
                BACKDATED,
                "seven-tenths",
                early(0, 3),
                "six-tenths",
                early(0),
                "three-light",
                early(1, 2, 3),
                "a-unit-short",
                proof(List.of(HANDOVER), REAL.attested(), SUCCESSORS, 0, 2),
                "just-enough",
                proof(List.of(HANDOVER), REAL.attested(), SUCCESSORS, 0, 2, 3)));
        proofs.forEach((name, proof) -> {
            lines.add("proof." + name + " = " + proof.toBytes().toHex());
            for (Instant now : List.of(day(1), day(9).minusSeconds(1), day(10).minusMillis(1), day(10))) {
                lines.add(verdict("genesis", fromGenesis, name, proof, now));
            }
            lines.add(verdict("day-9", fromGenesis.movedTo(ofDayNine()), name, proof, day(17)));
        });
        if (Boolean.getBoolean("tallystick.write")) {
            Files.write(VECTORS, lines);
        }
        assertThat(Files.readAllLines(VECTORS)).isEqualTo(lines);
    }

    /** A case: checkpoint, proof and clock; then the id of the next checkpoint, or the reason of the rejection. */
    private static String verdict(String trusted, LightClient client, String name, Proof proof, Instant now) {
        VerificationResult result = client.at(now).verify(proof);
        String outcome = result instanceof Verified verified
                ? verified.checkpoint().id().toHex()
                : rejected(result).reason().name();
        return "case " + trusted + " " + name + " " + now.toEpochMilli() + " = " + outcome;
    }
}
