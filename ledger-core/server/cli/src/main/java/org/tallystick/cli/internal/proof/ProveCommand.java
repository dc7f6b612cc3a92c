package org.tallystick.cli.internal.proof;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.tallystick.anchor.AnchorEvidence;
import org.tallystick.anchor.AnchoredProof;
import org.tallystick.api.Ledger;
import org.tallystick.api.ProofRequest;
import org.tallystick.api.ProofResult;
import org.tallystick.cli.internal.command.OptionalExtension;
import org.tallystick.cli.internal.command.Remote;
import org.tallystick.cli.internal.command.RunningNode;
import org.tallystick.cli.internal.command.ValueParser;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.cli.internal.console.Ids;
import org.tallystick.cli.internal.console.Reply;
import org.tallystick.cli.internal.ledger.ContractCommands;
import org.tallystick.cli.internal.ledger.LinkOption;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.common.crypto.JdkProvider;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.proof.Proof;
import org.tallystick.schema.ContractSchema;
import org.tallystick.support.AtomicFiles;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Writes a proof file. A proof of the {@code ReceiptOf} query serves as an erasure receipt. */
@Command(name = "prove", description = "Write a proof of a transaction, a query or the history into a new file.")
public final class ProveCommand implements Remote {
    @Option(names = "--since", paramLabel = "EPOCH", description = "The epoch of the verifier's checkpoint.")
    private long sinceEpoch;

    @Mixin
    private LinkOption link;

    @Option(names = "--anchor", description = "Include the earliest covering anchor; anchor add can add it later.")
    private boolean withAnchor;

    @Parameters(index = "0", paramLabel = "FILE", description = "The proof.")
    private Path file;

    @Parameters(
            index = "1..*",
            arity = "1..*",
            paramLabel = "SUBJECT",
            description =
                    "A transaction's id, the word epochs, history HEIGHT, or a query as CONTRACT NAME FIELD=VALUE...")
    private List<String> args = new ArrayList<>();

    @Override
    public Reply run(RunningNode node) throws IOException, MalformedException {
        ProofResult result = node.ledger()
                .prove(link.applyTo(request(node).since(sinceEpoch)))
                .join();
        if (!(result instanceof ProofResult.Created made)) {
            throw Exit.REJECTED.because("there is no proof: " + reason(result));
        }
        Optional<Proof> schemas = schemasFor(made.proof(), node.ledger());
        write(file, fileOf(made.proof(), node.ledger()));
        String text = file + " contains the proof. Verify it with tallystick check-proof.";
        if (schemas.isEmpty()) {
            return Reply.ok(text).with("file", file);
        }
        Path beside = ProofSchemas.sidecarFile(file);
        write(beside, schemas.get().toBytes());
        return Reply.ok(text + " Keep " + beside + " with it: a verifier needs that file to show the values by name.")
                .with("file", file)
                .with("schemas", beside);
    }

    private Bytes fileOf(Proof proof, Ledger ledger) {
        if (!withAnchor) {
            return proof.toBytes();
        }
        OptionalExtension.ANCHOR.require();
        AnchorEvidence.Lookup lookup =
                AnchorEvidence.find(ledger, proof.subject().height());
        if (lookup instanceof AnchorEvidence.Lookup.NotYet early) {
            throw Exit.NOT_READY.because(early.message() + "; prove without --anchor, and use anchor add later");
        }
        return new AnchoredProof(proof.toBytes(), Optional.of(AnchorCommands.requireEvidence(lookup))).toBytes();
    }

    private static void write(Path to, Bytes proof) throws IOException {
        AtomicFiles.createOwnerOnly(to, proof.toArray(), JdkProvider.random());
    }

    /** Returns a proof of any schemas that a verifier cannot obtain from the genesis. */
    private Optional<Proof> schemasFor(Proof proof, Ledger ledger) {
        long height = proof.subject().height();
        List<ContractId> released = ProofSchemas.contractsIn(proof).stream()
                .filter(contract -> ledger.state().versions(contract).join().stream()
                        .anyMatch(version -> version.since() > 1 && version.since() <= height))
                .limit(ProofRequest.Subject.SchemasAt.MAX_CONTRACTS)
                .toList();
        if (released.isEmpty()) {
            return Optional.empty();
        }
        ProofRequest request =
                link.applyTo(ProofRequest.schemas(height, released).since(sinceEpoch));
        return Optional.of(ledger.prove(request).join().resultOrThrow());
    }

    private ProofRequest request(RunningNode node) throws MalformedException {
        boolean isTransactionId = args.size() == 1 && Ids.isWhole(args.get(0));
        if (isTransactionId) {
            return ProofRequest.transaction(Ids.parse(args.get(0)));
        } else if (args.equals(List.of("epochs"))) {
            return ProofRequest.epochs();
        } else if (args.size() == 2
                && args.get(0).equals("history")
                && args.get(1).matches("[0-9]{1,18}")) {
            return ProofRequest.history(Long.parseLong(args.get(1)));
        }
        ContractCommands.ParsedOperation query =
                ContractCommands.ParsedOperation.of(node, args, ContractSchema::queries, new ValueParser(node));
        return ProofRequest.answer(query.contract(), query.encoded());
    }

    static String reason(ProofResult result) {
        if (result instanceof ProofResult.NotFinalYet pending) {
            return pending.message();
        } else if (result instanceof ProofResult.Pruned pruned) {
            return pruned.message();
        }
        return ((ProofResult.Unknown) result).message();
    }
}
