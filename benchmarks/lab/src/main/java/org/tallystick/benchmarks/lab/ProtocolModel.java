package org.tallystick.benchmarks.lab;

import java.util.Map;
import java.util.Optional;
import java.util.function.IntToDoubleFunction;

/**
 * What a protocol's description predicts for a {@link MessageDelayRun}. Message counts are derived from the protocol's steps.
 *
 * @param source the paper or specification
 * @param predictions the prediction for each quantity
 */
record ProtocolModel(String source, Map<Quantity, Prediction> predictions) {
    /** The relative difference up to which a measurement agrees with a formula. */
    static final double TOLERANCE = 0.10;

    /** What is compared. */
    enum Quantity {
        FIRST_FINAL("first_final_delays", "proposal to finality, first validator"),
        LAST_FINAL("last_final_delays", "proposal to finality, all validators"),
        INTERVAL("block_interval_delays", "block interval"),
        MESSAGES("messages_per_block", "messages per block");

        private final String metric;
        private final String label;

        Quantity(String metric, String label) {
            this.metric = metric;
            this.label = label;
        }

        String metric() {
            return metric;
        }

        String label() {
            return label;
        }
    }

    /** The outcome of a comparison, from best to worst. */
    enum Agreement {
        AGREES,
        EXPLAINED,
        UNEXPLAINED
    }

    /** A value as a function of the number of validators, and its notation. */
    record Formula(String text, IntToDoubleFunction value) {
        boolean matches(int validators, double measured) {
            return Math.abs(measured / value.applyAsDouble(validators) - 1) <= TOLERANCE;
        }
    }

    /** A known difference between engine and source. It explains only a measurement that matches its own formula. */
    record Deviation(Formula formula, String reason) {}

    /** The source's formula, and the engine's if it differs. */
    record Prediction(Formula formula, Optional<Deviation> deviation) {
        Agreement compare(int validators, double measured) {
            if (formula.matches(validators, measured)) {
                return Agreement.AGREES;
            }
            return deviation
                            .filter(known -> known.formula().matches(validators, measured))
                            .isPresent()
                    ? Agreement.EXPLAINED
                    : Agreement.UNEXPLAINED;
        }

        Prediction but(String text, IntToDoubleFunction value, String reason) {
            return new Prediction(formula, Optional.of(new Deviation(new Formula(text, value), reason)));
        }
    }

    /** Returns the model of an engine; empty for {@code pow}, whose blocks are random, and for plug-ins. */
    static Optional<ProtocolModel> of(String engine) {
        return Optional.ofNullable(
                switch (engine) {
                    case "bft" -> simplex();
                    case "poa" -> proofOfAuthority();
                    case "tendermint" -> tendermint();
                    case "ibft" -> ibft();
                    case "hotstuff" -> hotStuff();
                    case "jolteon" -> jolteon();
                    case "raft" -> raft();
                    case "minimmit" -> minimmit();
                    default -> null;
                });
    }

    private static ProtocolModel simplex() {
        return model(
                "Chan and Pass, Simplex Consensus: A Simple and Fast Consensus Protocol, TCC 2023",
                delays(3),
                delays(3),
                delays(2),
                formula("(n − 1)(3n + 1)", n -> (n - 1.0) * (3 * n + 1))
                        .but(
                                "2n(n − 1)",
                                n -> 2.0 * n * (n - 1),
                                "The proposal is the leader's vote, and a notarization is forwarded only on request."));
    }

    /** Each block takes a proposal, acknowledgements and a seal. A block is final with ⌊n/2⌋ blocks on top. */
    private static ProtocolModel proofOfAuthority() {
        return model(
                "No paper; the reference page consensus-poa-pow.md",
                formula("(3⌊n/2⌋ + 2)δ", n -> 3 * Math.floor(n / 2.0) + 2),
                formula("(3⌊n/2⌋ + 3)δ", n -> 3 * Math.floor(n / 2.0) + 3),
                delays(3),
                formula("3(n − 1)", n -> 3.0 * (n - 1))
                        .but(
                                "2n(n − 1)",
                                n -> 2.0 * n * (n - 1),
                                "At this δ a block takes over 250 ms, after which every node announces its head, and peers with another head reply."));
    }

    private static ProtocolModel tendermint() {
        return model(
                "Buchman, Kwon and Milosevic, The latest gossip on BFT consensus, arXiv 1807.04938",
                delays(3),
                delays(3),
                delays(3),
                formula("(n − 1)(2n + 1)", n -> (n - 1.0) * (2 * n + 1)));
    }

    private static ProtocolModel ibft() {
        return model(
                "Moniz, The Istanbul BFT Consensus Algorithm, arXiv 2002.03613",
                delays(3),
                delays(3),
                delays(3),
                formula("(n − 1)(2n + 1)", n -> (n - 1.0) * (2 * n + 1)));
    }

    private static ProtocolModel hotStuff() {
        String reason = "Votes are broadcast, so that a crashed leader does not lose the previous view's QC.";
        return model(
                "Yin et al., HotStuff: BFT Consensus in the Lens of Blockchain, arXiv 1803.05069; chained",
                delays(6),
                delays(7).but("6δ", n -> 6, reason),
                delays(2),
                formula("2(n − 1)", n -> 2.0 * (n - 1)).but("(n − 1)(n + 1)", n -> (n - 1.0) * (n + 1), reason));
    }

    private static ProtocolModel jolteon() {
        String reason = "Votes are broadcast, as in Aptos.";
        return model(
                "Gelashvili et al., Jolteon and Ditto, Financial Cryptography 2022, arXiv 2106.10362",
                delays(4),
                delays(5).but("4δ", n -> 4, reason),
                delays(2),
                formula("2(n − 1)", n -> 2.0 * (n - 1)).but("(n − 1)(n + 1)", n -> (n - 1.0) * (n + 1), reason));
    }

    private static ProtocolModel raft() {
        return model(
                "Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm, USENIX ATC 2014;"
                        + " with one entry in flight",
                delays(2),
                delays(3),
                delays(2)
                        .but(
                                SimplexLoad.DELAYS_BETWEEN_TRANSACTIONS + "δ",
                                n -> SimplexLoad.DELAYS_BETWEEN_TRANSACTIONS,
                                "With pipelining, entries follow each other as fast as this run's transactions arrive."),
                formula("2(n − 1)", n -> 2.0 * (n - 1))
                        .but("3(n − 1)", n -> 3.0 * (n - 1), "The commit index does not wait for the next entry."));
    }

    private static ProtocolModel minimmit() {
        return model(
                "Chou, Lewis-Pye and O'Grady, Minimmit, arXiv 2508.10862; the proposal is the leader's vote",
                delays(2),
                delays(2),
                delays(2),
                formula("2n(n − 1)", n -> 2.0 * n * (n - 1))
                        .but("n(n − 1)", n -> n * (n - 1.0), "A notarization is forwarded only on request."));
    }

    private static ProtocolModel model(
            String source, Prediction firstFinal, Prediction lastFinal, Prediction interval, Prediction messages) {
        return new ProtocolModel(
                source,
                Map.of(
                        Quantity.FIRST_FINAL, firstFinal,
                        Quantity.LAST_FINAL, lastFinal,
                        Quantity.INTERVAL, interval,
                        Quantity.MESSAGES, messages));
    }

    private static Prediction delays(int count) {
        return formula(count + "δ", n -> count);
    }

    private static Prediction formula(String text, IntToDoubleFunction value) {
        return new Prediction(new Formula(text, value), Optional.empty());
    }
}
