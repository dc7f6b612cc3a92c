package org.tallystick.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.api.Ledger;
import org.tallystick.api.ProofRequest;
import org.tallystick.api.ProofResult;
import org.tallystick.cli.TallystickCli.Remote;
import org.tallystick.cli.TallystickCli.Reply;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.internal.crypto.JdkProvider;
import org.tallystick.model.Hash;
import org.tallystick.proof.EpochTransition;
import org.tallystick.proof.ForkEvidence;
import org.tallystick.proof.Proof;
import org.tallystick.support.AtomicFiles;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Shows, exports and acknowledges the fork that a node reports. */
@Command(name = "fork", description = "Show the fork that the node reports, save its evidence, or acknowledge it.")
final class ForkCommand implements Remote {
    @Option(names = "--save", paramLabel = "FOLDER", description = "Write a proof of each branch into this folder.")
    private Path directory;

    @Option(names = "--acknowledge", description = "End the report, and delete the node's copy of the evidence.")
    private boolean acknowledges;

    @Override
    public Reply run(RunningNode node) throws IOException {
        Ledger ledger = node.ledger();
        Optional<ForkEvidence> evidence = ledger.operations().forkEvidence();
        if (evidence.isEmpty()) {
            return Reply.ok("This node has no evidence of a fork.").with("forked", false);
        }
        ForkEvidence fork = evidence.get();
        Optional<Hash> own = ledger.chain().blockHash(fork.height()).join();
        List<String> lines = new ArrayList<>();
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
        if (acknowledges) {
            ledger.operations().acknowledgeFork().join();
            lines.add("The fork is acknowledged.");
        }
        return Reply.ok(String.join("\n", lines))
                .with("forked", true)
                .with("height", Long.toString(fork.height()))
                .with("epoch", Long.toString(fork.epoch()));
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
