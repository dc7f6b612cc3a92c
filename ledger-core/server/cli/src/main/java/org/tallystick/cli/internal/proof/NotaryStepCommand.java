package org.tallystick.cli.internal.proof;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.tallystick.anchor.contract.Notary;
import org.tallystick.anchor.contract.Notary.Ownership;
import org.tallystick.anchor.contract.Notary.SignedRoot;
import org.tallystick.anchor.notary.NotaryProof;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Ledger;
import org.tallystick.cli.internal.command.CommandContext;
import org.tallystick.cli.internal.command.Remote;
import org.tallystick.cli.internal.command.RunningNode;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.cli.internal.console.Reply;
import org.tallystick.codec.JsonText;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractCodec;
import org.tallystick.internal.code.CodePackager;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractCode;
import org.tallystick.model.Hash;
import org.tallystick.proof.Claim;
import org.tallystick.proof.Proof;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The steps of {@link NotaryCommands} that run on the node. Each returns a hexadecimal result. */
@Command(name = NotaryStepCommand.NAME, hidden = true, description = "A step of notarize or derive-proof.")
public final class NotaryStepCommand implements Remote {
    static final String NAME = "notary-step";

    private static final String ANSWER = "answer";
    private static final Duration STATEMENT_TTL = Duration.ofMinutes(10);

    enum Step {
        ACCOUNT,
        RECORD,
        PROVE
    }

    @CommandLine.Mixin
    private RunningNode.SigningOptions signing;

    @Parameters(paramLabel = "STEP", description = "The step to run.")
    private Step step;

    @Option(names = "--root", description = "The entry's root.")
    private Hash root;

    @Option(names = "--signer", description = "The entry's signer.")
    private Optional<Hash> signer = Optional.empty();

    @Option(names = "--follows", description = "The earlier root.")
    private Optional<Hash> follows = Optional.empty();

    private final ContractCodec codec = new Notary().codec();

    /**
     * Runs the steps on the running node.
     *
     * @param signing the options that select the signer
     */
    record Client(CommandContext program, List<String> signing) {
        AccountId account() throws IOException, InterruptedException, MalformedException {
            return AccountId.fromHex(request(Step.ACCOUNT, List.of()));
        }

        /** Returns the ledger's proof. */
        Bytes record(SignedRoot key, Optional<Hash> earlier)
                throws IOException, InterruptedException, MalformedException {
            List<String> options = options(key);
            earlier.ifPresent(hash -> options.add("--follows=" + hash.toHex()));
            return Bytes.fromHex(request(Step.RECORD, options));
        }

        Bytes prove(SignedRoot key) throws IOException, InterruptedException, MalformedException {
            return Bytes.fromHex(request(Step.PROVE, options(key)));
        }

        private static List<String> options(SignedRoot key) {
            List<String> options =
                    new ArrayList<>(List.of("--root=" + key.root().toHex()));
            key.signer()
                    .ifPresent(
                            account -> options.add("--signer=" + account.hash().toHex()));
            return options;
        }

        private String request(Step step, List<String> options)
                throws IOException, InterruptedException, MalformedException {
            List<String> words = new ArrayList<>(List.of("--json", "anchor", NAME, step.name()));
            words.addAll(signing);
            words.addAll(options);
            return JsonText.parse(program.executeOnNode(words))
                    .members()
                    .get(ANSWER)
                    .text();
        }
    }

    @Override
    public Reply run(RunningNode node) throws MalformedException {
        if (!isContractActive(node)) {
            throw Exit.CONTRACTS.because(
                    "this ledger has no notary; a governor adds it with tallystick propose notary");
        }
        Bytes response = switch (step) {
            case ACCOUNT -> signing.at(node).id().hash().toBytes();
            case RECORD -> record(node);
            case PROVE -> prove(node.ledger());
        };
        return Reply.ok(response.toHex()).with(ANSWER, response.toHex());
    }

    /** Returns the contract's code, unless a version is already active. */
    public static Optional<ContractCode> missingCode(RunningNode node) {
        return isContractActive(node) ? Optional.empty() : Optional.of(CodePackager.of(new Notary()));
    }

    private static boolean isContractActive(RunningNode node) {
        return node.ledger().state().schemas().containsKey(new Notary().id().name());
    }

    private Bytes record(RunningNode node) throws MalformedException {
        Ledger ledger = node.ledger();
        AccountClient sender = signing.at(node);
        Call<?> call = new Notary.Notarize(root);
        if (signer.isPresent()) {
            Ownership ownership =
                    NotaryProof.ownership(root, follows, ledger.now().plus(STATEMENT_TTL));
            call = new Notary.NotarizeSigned(
                    codec.sign(ledger.chainId(), ownership, sender.id(), signing.signer(node)));
        }
        node.requireSuccess(
                sender.callForOutcome(codec.id(), codec.encode(call)).join());
        return prove(ledger);
    }

    private Bytes prove(Ledger ledger) {
        SignedRoot key = new SignedRoot(root, signer.map(AccountId::new));
        Proof made = ledger.prove(NotaryProof.requestFor(key)).join().resultOrThrow();
        boolean isRecorded = made.claims().stream()
                .anyMatch(claim -> claim instanceof Claim.Held held
                        && held.space().equals(codec.id().name())
                        && held.value().isPresent());
        if (!isRecorded) {
            throw Exit.REJECTED.because("this ledger has not recorded these files; notarize them again");
        }
        return made.toBytes();
    }
}
