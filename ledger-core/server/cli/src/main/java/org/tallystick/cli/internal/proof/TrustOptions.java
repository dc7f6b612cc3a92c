package org.tallystick.cli.internal.proof;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.tallystick.api.TrustFile;
import org.tallystick.cli.internal.command.EnginePluginOption;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;
import org.tallystick.model.SafeText;
import org.tallystick.proof.Checkpoint;
import org.tallystick.proof.LightClient;
import org.tallystick.proof.VerificationResult.Reason;
import org.tallystick.proof.VerificationResult.Verified;
import org.tallystick.spi.consensus.ConsensusEngine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * What the user of a verifying command trusts. The files are read once, on first use. Methods throw {@link LedgerException} if a
 * file is unusable or the ledger's engine is unknown, and fail with {@link Exit#USAGE} if {@code --trust} is missing.
 */
public final class TrustOptions {
    @Option(
            names = {"--trust", "--genesis"},
            paramLabel = "FILE",
            description = "The ledger's trust.json or genesis, from a member and never from the sender of a proof.")
    private Path trustFile;

    @Option(
            names = "--checkpoint",
            paramLabel = "FILE",
            description = "Trust only this block, and reject every proof from an earlier epoch.")
    private Path checkpointFile;

    @Option(
            names = "--accept-one-signer",
            description = "Accept a proof that rests on the only validator of the genesis, who can sign any history.")
    private boolean acceptsOneSigner;

    @Option(
            names = "--accept-recovery",
            paramLabel = "ID",
            description = "Follow the recovery with this id, as confirmed by the current governors.")
    private List<Hash> recoveries = new ArrayList<>();

    @Option(
            names = "--trusting-days",
            paramLabel = "DAYS",
            description =
                    "Trusting period: reject an older genesis or checkpoint. Default with staking: 2/3 of the unbonding delay.")
    private Integer trustingDays;

    @Mixin
    private EnginePluginOption engineJars;

    private TrustFile trust;

    /** Returns whether {@code --trust} was given. */
    public boolean hasFile() {
        return trustFile != null;
    }

    /** Returns whether any option other than {@code --engine-jar} was given. */
    public boolean areGiven() {
        return hasFile() || checkpointFile != null || acceptsOneSigner || !recoveries.isEmpty() || trustingDays != null;
    }

    /** Trusts a genesis that the command has authenticated itself, in place of {@code --trust}. */
    public void useGenesis(Genesis genesis) {
        trust = withOptions(new TrustFile(genesis, Checkpoint.of(genesis)));
    }

    /** Returns the trust file, with {@code --checkpoint} and {@code --trusting-days} applied. */
    public TrustFile trust() {
        if (trust == null) {
            if (!hasFile()) {
                throw Exit.USAGE.because("give --trust with the " + TrustFile.NAME + " of a member's node");
            }
            trust = withOptions(TrustFile.load(trustFile));
        }
        return trust;
    }

    /** Returns a new verifier. */
    public LightClient lightClient() {
        TrustFile file = trust();
        ConsensusEngine engine = engine();
        // A trust file's client falls back to the genesis, which the checkpoint's trusting period does not cover.
        boolean isStrict = checkpointFile != null || (trustingDays != null && file.hasCheckpoint());
        LightClient client = isStrict
                ? LightClient.at(file.checkpoint(), engine::finalityVerifier)
                : file.lightClient(engine::finalityVerifier);
        return (acceptsOneSigner ? client.acceptingOneSigner() : client).acceptingRecoveries(recoveries);
    }

    /** Returns the report on the signers of a proof that {@link #lightClient} has verified, and on its link to the checkpoint. */
    public TrustReport report(Verified verified) {
        return new TrustReport(trust(), engine(), verified);
    }

    /** Returns the message of a rejection, with the remedy in terms of the CLI. It has no final period. */
    public String explain(Reason reason, String message) {
        Checkpoint trusted = trust().checkpoint();
        return switch (reason) {
            case ONE_SIGNER ->
                trust().hasCheckpoint()
                        ? "the proof rests on " + founder()
                                + " alone, the only validator of the genesis, and the ledger"
                                + " has other validators now, so that key could have forged it; ask for a new proof, or give"
                                + " --accept-one-signer to rely on that one key"
                        : genesisHasOneSigner();
            case NOT_LINKED ->
                "the proof is not linked to your checkpoint, so it may be of another history; ask for one that is made"
                        + " with prove --link " + trusted.height();
            case NOT_FROM_HERE ->
                trust().hasCheckpoint()
                        ? message + "; if it is older than the checkpoint, ask for a new one that is made with prove"
                                + " --since " + trusted.config().epoch()
                        : message;
            default -> message;
        };
    }

    /** Fails with {@link Exit#REJECTED} if the verifier would reject every proof as {@link Reason#ONE_SIGNER}. */
    public void requireAcceptedSigners() {
        boolean trustsOnlyGenesis = checkpointFile == null && !trust().hasCheckpoint();
        if (trustsOnlyGenesis
                && !acceptsOneSigner
                && trust().genesis().validators().size() == 1) {
            throw Exit.REJECTED.because(genesisHasOneSigner());
        }
    }

    private String genesisHasOneSigner() {
        return "the genesis has one validator, " + founder() + ", and does not show whether the ledger has gained"
                + " others; give --trust with a member's current " + TrustFile.NAME
                + ", or --accept-one-signer to rely on that one key";
    }

    private String founder() {
        return SafeText.quote(trust().genesis().validators().get(0).name());
    }

    /** Returns whether the ledger's engine is on the class path or in a jar of {@code --engine-jar}. */
    public boolean knowsEngine() {
        return engineJars.registry().find(trust().genesis().engine()).isPresent();
    }

    private ConsensusEngine engine() {
        Genesis genesis = trust().genesis();
        return engineJars
                .registry()
                .find(genesis.engine())
                .orElseThrow(() -> new LedgerException("The ledger " + SafeText.quote(genesis.network())
                        + " runs the engine " + genesis.engine() + ", whose certificates the CLI cannot read."
                        + " Name its jar with --engine-jar."));
    }

    private TrustFile withOptions(TrustFile file) {
        Genesis genesis = file.genesis();
        Checkpoint trusted = checkpointFile == null ? file.checkpoint() : loadCheckpoint(genesis);
        return new TrustFile(genesis, trustingDays == null ? trusted : withPeriod(genesis, trusted));
    }

    private Checkpoint withPeriod(Genesis genesis, Checkpoint trusted) {
        if (trustingDays < 1 || trustingDays > Checkpoint.Trust.MAX_PERIOD.toDays()) {
            throw Exit.USAGE.because("--trusting-days is from 1 to " + Checkpoint.Trust.MAX_PERIOD.toDays());
        }
        Path source = checkpointFile == null ? trustFile : checkpointFile;
        Instant since = trusted.height() == 0
                ? Instant.ofEpochMilli(genesis.timestamp())
                : trusted.trust()
                        .orElseThrow(() -> new LedgerException(source + " does not state the time of its block,"
                                + " so --trusting-days cannot be applied to it."))
                        .since();
        return trusted.trustedFor(since, Duration.ofDays(trustingDays));
    }

    private Checkpoint loadCheckpoint(Genesis genesis) {
        Checkpoint first = Checkpoint.of(genesis);
        try {
            Checkpoint later = Checkpoint.read(CheckProofCommand.read(checkpointFile));
            if (!later.chainId().equals(first.chainId())) {
                throw new LedgerException(checkpointFile + " is a checkpoint of another ledger, " + later.chainId());
            }
            if (first.trust().isPresent() && later.trust().isEmpty()) {
                throw new LedgerException(checkpointFile + " never expires, as a checkpoint of this ledger must.");
            }
            return later;
        } catch (MalformedException e) {
            throw new LedgerException(checkpointFile + " is not a checkpoint: " + e.getMessage(), e);
        } catch (IOException e) {
            throw new LedgerException("A file cannot be read: " + e, e);
        }
    }
}
