package org.tallystick.cli.internal.proof;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.tallystick.api.TrustFile;
import org.tallystick.codec.ConfigCodec;
import org.tallystick.codec.JsonText;
import org.tallystick.codec.RecoveryCertificate;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.SafeText;
import org.tallystick.model.Validator;
import org.tallystick.model.ValidatorSet;
import org.tallystick.proof.Checkpoint;
import org.tallystick.proof.EpochTransition;
import org.tallystick.proof.RecoveryNotice;
import org.tallystick.proof.VerificationResult.Verified;
import org.tallystick.spi.consensus.ConsensusEngine;

/** What a valid proof rests on: its signers, the verifier's trust, and whether the proof is linked to the checkpoint. */
public final class TrustReport {
    private final TrustFile trust;
    private final Checkpoint trusted;
    private final ConsensusEngine engine;
    private final Verified verified;
    private final List<EpochTransition> steps;

    TrustReport(TrustFile trust, ConsensusEngine engine, Verified verified) {
        this.trust = trust;
        this.trusted = trust.checkpoint();
        this.engine = engine;
        this.verified = verified;
        this.steps = verified.proof().steps();
    }

    /** Returns whole sentences, in which names are quoted. */
    public List<String> lines() {
        List<String> lines = new ArrayList<>(List.of(attestation()));
        lines.addAll(basis());
        for (RecoveryNotice recovery : verified.recoveries()) {
            lines.add("This holds only by the " + recovery.describe() + ", which you accepted.");
        }
        for (String name : soleSigners()) {
            lines.add("One validator alone, " + SafeText.quote(name) + ", attests "
                    + (isSoleAttestor(name) ? "this proof" : "a change of validators or rules in this proof")
                    + "; its key can sign another history too.");
        }
        if (isLinked()) {
            lines.add("The proof is linked to your checkpoint: its chain contains block " + trusted.height() + ".");
        } else if (trusted.height() > 0) {
            lines.add("The proof is not linked to your checkpoint: it does not show that its chain contains block "
                    + trusted.height() + ".");
        }
        return lines;
    }

    /** Returns the members {@code signers}, {@code soleSigners}, {@code checkpoint} (a height, or null) and {@code linked}. */
    public Map<String, Object> json() {
        return JsonText.object(
                "signers",
                verified.attestors().stream().map(Validator::name).toList(),
                "soleSigners",
                soleSigners(),
                "checkpoint",
                trusted.height() == 0 ? null : trusted.height(),
                "linked",
                isLinked());
    }

    /** Every branch contains block 0, so a link to it shows nothing. */
    boolean isLinked() {
        return trusted.height() > 0 && verified.isLinkedTo(trusted);
    }

    /** Whether the proof was verified from the checkpoint, and not from the genesis. */
    private boolean startsAtCheckpoint() {
        BlockHeader first =
                steps.isEmpty() ? verified.proof().attested() : steps.get(0).last();
        boolean isGenesis = trusted.height() == 0
                && !trust.hasCheckpoint()
                && trusted.config().equals(trust.genesis().config());
        return !isGenesis && first.configHash().equals(ConfigCodec.hash(trusted.config()));
    }

    /** Returns the validators that signed a step, or the attested block for the index after the last step. */
    private ValidatorSet validatorsAt(int step) {
        LedgerConfig start =
                startsAtCheckpoint() ? trusted.config() : trust.genesis().config();
        return (step == 0 ? start : steps.get(step - 1).next()).validators();
    }

    private List<Validator> attestors() {
        ValidatorSet set = validatorsAt(steps.size());
        return set.size() == 1 ? set.validators() : verified.attestors();
    }

    private boolean isSoleAttestor(String name) {
        return attestors().size() == 1 && attestors().get(0).name().equals(name);
    }

    private List<String> soleSigners() {
        List<Validator> signers = new ArrayList<>();
        for (int i = 0; i < steps.size(); i++) {
            if (validatorsAt(i).size() == 1
                    && !RecoveryCertificate.isRecoveryBlock(steps.get(i).last())) {
                signers.add(validatorsAt(i).get(0));
            }
        }
        if (attestors().size() == 1) {
            signers.addAll(attestors());
        }
        return signers.stream().map(Validator::name).distinct().toList();
    }

    private String attestation() {
        if (verified.attestors().isEmpty()) {
            return "Attested by the rule of the engine " + trust.genesis().engine()
                    + ", whose proofs name no validators.";
        }
        ValidatorSet set = validatorsAt(steps.size());
        long power = set.powerOf(i -> verified.attestors().contains(set.get(i)));
        String needed = set.hasPowers()
                ? "with a power of " + power + " of " + set.totalPower() + "; " + set.quorum() + " is needed"
                : engine.requiredOnline(set) + (engine.requiredOnline(set) == 1 ? " is needed" : " are needed");
        return "Attested by " + verified.attestors().size() + " of " + set.size() + " validators (" + needed + "): "
                + verified.attestors().stream()
                        .map(validator -> SafeText.quote(validator.name()))
                        .collect(Collectors.joining(", "))
                + ".";
    }

    private List<String> basis() {
        List<String> lines = new ArrayList<>();
        String start = startsAtCheckpoint() ? "the checkpoint at block " + trusted.height() : "the genesis";
        int attestedSteps = steps.size() - verified.recoveries().size();
        if (attestedSteps > 0) {
            lines.add(
                    "The validators or their rules changed " + (attestedSteps == 1 ? "once" : attestedSteps + " times")
                            + " since " + start + "; each change was attested by those before it.");
        }
        if (startsAtCheckpoint()) {
            lines.add("All of this rests on the checkpoint with the id " + trusted.id() + ", of epoch "
                    + trusted.config().epoch()
                    + ". Take that id from a member that you trust, not from the proof's sender.");
        }
        boolean isFromEarlierEpoch = !startsAtCheckpoint() && trust.hasCheckpoint();
        if (isFromEarlierEpoch) {
            lines.add("The proof is from before the epoch of your checkpoint, so it was verified from the genesis."
                    + " Its signers may have left since; a new proof is signed by the current validators.");
            return lines;
        }
        if (trust.genesis().governance().isPresent()) {
            lines.add("This trusts the validators of " + start + " and their successors. If some have left since,"
                    + " check again with a current " + TrustFile.NAME + ".");
        }
        trusted.expiry().ifPresent(end -> lines.add("The trust in " + start + " ends at " + end + "."));
        return lines;
    }
}
