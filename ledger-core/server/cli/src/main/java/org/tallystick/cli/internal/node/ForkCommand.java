package org.tallystick.cli.internal.node;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.api.DivergenceEvidence;
import org.tallystick.api.Ledger;
import org.tallystick.api.ProofRequest;
import org.tallystick.api.ProofResult;
import org.tallystick.cli.internal.command.Remote;
import org.tallystick.cli.internal.command.RunningNode;
import org.tallystick.cli.internal.console.Reply;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.internal.common.codec.ReceiptCodec;
import org.tallystick.internal.common.crypto.JdkProvider;
import org.tallystick.model.Hash;
import org.tallystick.model.Receipt;
import org.tallystick.model.SafeText;
import org.tallystick.proof.EpochTransition;
import org.tallystick.proof.ForkEvidence;
import org.tallystick.proof.Proof;
import org.tallystick.support.AtomicFiles;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Shows, exports and acknowledges the fork that a node reports, and the blocks that it could not reproduce. */
@Command(name = "fork", description = "Show a fork or the node's own divergence, save the evidence, or acknowledge it.")
public final class ForkCommand implements Remote {
    @Option(
            names = "--save",
            paramLabel = "FOLDER",
            description = "Write a proof of each branch, and the node's own results, into this folder.")
    private Path directory;

    @Option(names = "--acknowledge", description = "End the report, and delete the node's copy of the evidence.")
    private boolean acknowledges;

    @Override
    public Reply run(RunningNode node) throws IOException {
        Ledger ledger = node.ledger();
        Optional<ForkEvidence> evidence = ledger.operations().forkEvidence();
        List<DivergenceEvidence> divergences =
                ledger.operations().divergenceEvidence().join();
        List<String> lines = new ArrayList<>();
        if (evidence.isPresent()) {
            showFork(ledger, evidence.get(), lines);
        } else if (divergences.isEmpty()) {
            lines.add("This node has no evidence of a fork, or of a block that it could not reproduce.");
        }
        for (DivergenceEvidence divergence : divergences) {
            showDivergence(ledger, divergence, lines);
        }
        if (acknowledges && evidence.isPresent()) {
            ledger.operations().acknowledgeFork().join();
            lines.add("The fork is acknowledged.");
        }
        if (acknowledges && !divergences.isEmpty()) {
            long last = divergences.get(divergences.size() - 1).height();
            ledger.operations().acknowledgeDivergence(last).join();
            lines.add("The divergence is acknowledged up to block " + last + ".");
        }
        Reply reply = Reply.ok(String.join("\n", lines))
                .with("forked", evidence.isPresent())
                .with(
                        "unreproduced",
                        divergences.stream()
                                .map(divergence -> Long.toString(divergence.height()))
                                .toList());
        return evidence.map(fork ->
                        reply.with("height", Long.toString(fork.height())).with("epoch", Long.toString(fork.epoch())))
                .orElse(reply);
    }

    private void showFork(Ledger ledger, ForkEvidence fork, List<String> lines) throws IOException {
        Optional<Hash> own = ledger.chain().blockHash(fork.height()).join();
        lines.add("Two blocks are final at height " + fork.height() + ", in epoch " + fork.epoch() + ":");
        for (Proof proof : fork.proofs()) {
            Hash block = HeaderCodec.hash(proof.subject());
            lines.add("  " + block + (own.equals(Optional.of(block)) ? " (this node's branch)" : ""));
            if (directory != null) {
                Path file = Files.createDirectories(directory).resolve(block.toHex() + ".proof");
                AtomicFiles.createOwnerOnly(
                        file, fromGenesis(ledger, fork, proof).toBytes().toArray(), JdkProvider.random());
            }
        }
    }

    private void showDivergence(Ledger ledger, DivergenceEvidence divergence, List<String> lines) throws IOException {
        String summary = SafeText.line("This node could not reproduce block " + divergence.height() + ": "
                + divergence.summary().difference() + ". Suspected: "
                + divergence.summary().suspects() + ".");
        lines.add(summary);
        if (directory != null) {
            Path file = Files.createDirectories(directory).resolve("divergence-" + divergence.height() + ".txt");
            byte[] report = (summary + "\n" + details(ledger, divergence)).getBytes(StandardCharsets.UTF_8);
            AtomicFiles.replaceOwnerOnly(file, out -> out.write(report));
        }
    }

    /** Lists both results. The certified receipts are missing until the node has fetched the block. */
    private static String details(Ledger ledger, DivergenceEvidence divergence) {
        StringBuilder text = new StringBuilder()
                .append("certified header: " + divergence.certified() + "\n")
                .append("certified state root: " + divergence.certified().stateRoot() + "\n")
                .append("own state root: "
                        + divergence.stateRoot().map(Hash::toHex).orElse("none") + "\n");
        divergence.receipts().forEach(receipt -> text.append(describe("own", receipt)));
        ledger.chain()
                .block(divergence.height())
                .join()
                .ifPresent(block -> block.receipts().forEach(receipt -> text.append(describe("certified", receipt))));
        return text.toString();
    }

    private static String describe(String whose, Receipt receipt) {
        return whose + " receipt: " + SafeText.line(receipt.toString()) + "\n  encoded: "
                + ReceiptCodec.encode(receipt).toHex() + "\n";
    }

    /** Prepends the earlier epoch transitions if the node can prove them, so that a verifier needs no checkpoint. */
    private static Proof fromGenesis(Ledger ledger, ForkEvidence fork, Proof proof) {
        ProofRequest request =
                ProofRequest.block(Math.min(fork.height(), ledger.head().height()));
        if (!(ledger.prove(request).join() instanceof ProofResult.Created own)) {
            return proof;
        }
        List<EpochTransition> steps = Stream.concat(
                        own.proof().steps().stream().filter(step -> step.next().epoch() <= fork.epoch()),
                        proof.steps().stream())
                .toList();
        return new Proof(steps, proof.attested(), proof.certificate(), proof.ancestor(), proof.claims());
    }
}
