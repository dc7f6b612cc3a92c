package org.tallystick.consensus.mutants;

import java.util.List;
import org.tallystick.consensus.mutants.Mutant.Edit;

/** Bugs that show only where validators have uneven stake. */
final class StakeMutants {
    private static final String BFT = "consensus/src/main/java/org/tallystick/consensus/bft/";
    private static final String CORE = "ledger-core/src/main/java/org/tallystick/";

    /** Each is right where every power is 1. */
    static final List<Mutant> COUNTING_HEADS = List.of(
            Mutant.of(
                    "all quorums count heads",
                    new Edit(CORE + "model/ValidatorSet.java", "return powers.get(index);", "return 1;"),
                    new Edit(
                            CORE + "model/ValidatorSet.java",
                            "indexes.test(i) ? powers.get(i) : 0;",
                            "indexes.test(i) ? 1 : 0;"),
                    new Edit(
                            CORE + "model/ValidatorSet.java",
                            "return totalPower() != size();",
                            "return powers.stream().anyMatch(power -> power > 1);")),
            Mutant.of(
                    "certificates count heads",
                    new Edit(
                            BFT + "Certificate.java",
                            "return power >= validators.quorum();",
                            "return votes.size() >= validators.withoutPowers().quorum();")),
            Mutant.of(
                    "proofs of finality count heads",
                    new Edit(
                            BFT + "BftFinalityVerifier.java",
                            "!proof.hasQuorum(validators)",
                            "!proof.hasQuorum(validators.withoutPowers())")),
            Mutant.of(
                    "powers lost at an election",
                    new Edit(
                            CORE + "contract/governance/StoredPowers.java",
                            "return powers.isEmpty()",
                            "return stored.epoch() > 0 || powers.isEmpty()")));

    /** Each leaves some fork without evidence. */
    static final List<Mutant> HIDING_CULPRITS = List.of(
            Mutant.of(
                    "nullifications not kept for a fork",
                    new Edit(
                            BFT + "EpochProtocol.java",
                            ".forEach(equivocationDetector::retainUnfinalized);",
                            ".size();")),
            Mutant.of(
                    "fork not reported",
                    new Edit(
                            CORE + "internal/node/engine/ForkDetector.java", "if (config.isEmpty() ||", "if (true ||")),
            Mutant.of(
                    "certificates not shown after a fork",
                    new Edit(
                            CORE + "internal/node/engine/ForkInquiry.java",
                            "if (tryCountRequest(peer) && requests.heldBy(peer) == 1) {",
                            "if (false) {")));

    private StakeMutants() {}

    /** The method of a hunt that searches for a bug. */
    static String huntFor(Mutant mutant) {
        if (COUNTING_HEADS.contains(mutant)) {
            return "huntWithStake";
        }
        return HIDING_CULPRITS.contains(mutant) ? "huntInForks" : "hunt";
    }
}
