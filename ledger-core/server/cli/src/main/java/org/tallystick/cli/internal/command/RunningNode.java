package org.tallystick.cli.internal.command;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Health;
import org.tallystick.api.Ledger;
import org.tallystick.api.Preview;
import org.tallystick.api.RevertedException;
import org.tallystick.api.SubmitResult;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.cli.internal.console.Reply;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.Call;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.governance.GovernanceStatus;
import org.tallystick.contract.governance.OpenProposal;
import org.tallystick.contract.governance.Proposal;
import org.tallystick.contract.registry.RegistryContract;
import org.tallystick.contract.registry.Release;
import org.tallystick.contract.registry.Versions;
import org.tallystick.crypto.KeyFile;
import org.tallystick.crypto.Signer;
import org.tallystick.internal.common.schema.ValueJson;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.ContractEvent;
import org.tallystick.model.Governor;
import org.tallystick.model.Hash;
import org.tallystick.model.Outcome;
import org.tallystick.model.Receipt;
import org.tallystick.model.SignedTransaction;
import org.tallystick.model.Transaction;
import org.tallystick.model.Validator;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;
import org.tallystick.node.internal.ProposalSubmitter;
import org.tallystick.schema.RecordValue;
import org.tallystick.schema.decoder.SchemaDecoder;
import picocli.CommandLine.Option;

/** The running node, as seen by commands executed in its process. A failed lookup by name lists the valid names. */
public record RunningNode(Ledger ledger, NodeSettings settings) implements CommandTarget {
    /** Options that select the signer. */
    public static final class SigningOptions {
        @Option(names = "--key", paramLabel = "FILE", description = "Sign with this key file instead of the account's.")
        private Path key;

        @Option(
                names = "--fee-limit",
                paramLabel = "AMOUNT",
                description = "Maximum fee per call, on a ledger with fees (experimental).")
        private Long feeLimit;

        @Option(
                names = "--tip",
                paramLabel = "PRICE",
                description = "Priority tip per unit, on a ledger with fees (experimental).")
        private long tip;

        /** Returns the signing client for a node; throws if calls cannot currently be finalised there. */
        public AccountClient at(RunningNode node) {
            Health health = node.ledger().health();
            if (!health.isRunning()) {
                throw Exit.NOT_READY.because("nothing was sent. " + health.describe());
            }
            return client(node);
        }

        /** Returns the signing client, whatever the node's health. */
        public AccountClient client(RunningNode node) {
            AccountClient client = key == null
                    ? node.settings().client(node.ledger())
                    : node.ledger().account(signer(node));
            try {
                return (feeLimit == null ? client : client.withFeeLimit(Amount.of(feeLimit))).withTip(tip);
            } catch (IllegalArgumentException e) {
                throw Exit.USAGE.because("--fee-limit or --tip: " + e.getMessage());
            }
        }

        /** Returns the signing account, even while calls cannot be finalised. */
        public AccountId account(RunningNode node) {
            return key == null
                    ? node.settings().client(node.ledger()).id()
                    : AccountCodec.idOf(signer(node).publicKey());
        }

        /** Converts these options back to command-line arguments. */
        public List<String> toArguments() {
            List<String> words = new ArrayList<>(key == null ? List.of() : List.of("--key", key.toString()));
            if (feeLimit != null) {
                words.add("--fee-limit=" + feeLimit);
            }
            if (tip != 0) {
                words.add("--tip=" + tip);
            }
            return words;
        }

        public Signer signer(RunningNode node) {
            return key == null
                    ? node.settings().account()
                    : KeyFile.open(
                            key, NodeSettings.ACCOUNT_KEY, node.settings().secret(Setting.PASSPHRASE_FILE));
        }
    }

    /** The option of the commands that send exactly one transaction. */
    public static final class IdempotencyOption {
        @Option(
                names = "--idempotency-key",
                paramLabel = "KEY",
                description =
                        "A unique name for this write. Repeating the command with it returns the first result, and writes nothing.")
        private String key;

        public AccountClient applyTo(AccountClient client) {
            try {
                return key == null ? client : client.withIdempotencyKey(key);
            } catch (IllegalArgumentException e) {
                throw Exit.USAGE.because("--idempotency-key: " + e.getMessage());
            }
        }
    }

    /** The option of the commands that read the state. */
    public static final class BarrierOption {
        @Option(
                names = "--read-barrier",
                description = "First wait until this node has every block that is final on any node.")
        private boolean isRequested;

        public void await(RunningNode node) {
            try {
                if (isRequested) {
                    node.ledger().readBarrier().join();
                }
            } catch (CompletionException e) {
                throw e.getCause() instanceof UnsupportedOperationException
                        ? Exit.USAGE.because("the consensus engine "
                                + node.ledger().genesis().engine() + " has no read barrier; omit --read-barrier")
                        : e;
            }
        }
    }

    @Override
    public RunningNode node(Optional<String> tenant, Duration timeout) {
        if (tenant.isPresent()) {
            throw noHost();
        }
        return this;
    }

    @Override
    public RunningHost asHost() {
        throw noHost();
    }

    private static Exit.CommandFailure noHost() {
        return Exit.USAGE.because("this node runs one ledger and has no tenants; a host has the setting tenants=true");
    }

    public SchemaDecoder decoder(String contract) {
        SortedMap<String, SchemaDecoder> all = ledger.state().schemas();
        return Optional.ofNullable(all.get(contract))
                .orElseThrow(() -> Exit.USAGE.because("name one of the contracts " + String.join(", ", all.keySet())));
    }

    public GovernanceStatus governance() {
        return ledger.governance()
                .status()
                .join()
                .orElseThrow(() -> Exit.USAGE.because("this ledger has no governors"));
    }

    /** Returns the active and pending versions. A ledger without governors always has those of its genesis. */
    public Versions versions() {
        return ledger.genesis().lists(RegistryContract.ID)
                ? ledger.query(new RegistryContract.AllVersions()).join()
                : Versions.of(ledger.genesis());
    }

    /** Returns the releases of an executed proposal; empty for any other text. */
    public List<Release> releasesOf(String proposal) {
        return proposal.matches("[0-9a-f]{64}") && ledger.genesis().lists(RegistryContract.ID)
                ? ledger.query(new RegistryContract.ReleasesOf(Hash.fromHex(proposal)))
                        .join()
                : List.of();
    }

    /** Whether a proposal belongs to the current epoch and has not expired. */
    public boolean isAlive(OpenProposal open) {
        return open.proposal().isValidAt(ledger.config().epoch(), ledger.now());
    }

    /** Returns the open proposals with the same calls and earliest height, which the CLI treats as one decision. */
    public List<OpenProposal> openProposalsLike(Proposal proposal) {
        return governance().open().stream()
                .filter(open -> isAlive(open) && ProposalSubmitter.isCopy(open, proposal))
                .toList();
    }

    /** Returns what a transaction proposed, even if it is no longer open; empty after pruning, and for any other text. */
    public Optional<Proposal> submittedProposal(String id) {
        Optional<Transaction> transaction = id.matches("[0-9a-f]{64}")
                ? ledger.chain().transaction(Hash.fromHex(id)).join().map(SignedTransaction::body)
                : Optional.empty();
        if (transaction.isEmpty() || !transaction.get().contract().equals(GovernanceContract.ID)) {
            return Optional.empty();
        }
        try {
            Call<?> call = ledger.state()
                    .codec(GovernanceContract.Propose.class)
                    .call(transaction.get().call());
            return call instanceof GovernanceContract.Propose propose
                    ? Optional.of(propose.proposal())
                    : Optional.empty();
        } catch (MalformedException e) {
            return Optional.empty();
        }
    }

    public Governor governor(String name) {
        List<Governor> all = governance().governance().governors();
        return all.stream()
                .filter(governor -> governor.name().equals(name))
                .findFirst()
                .orElseThrow(() -> Exit.USAGE.because("give the name of one of the governors "
                        + all.stream().map(Governor::name).collect(Collectors.joining(", "))));
    }

    public Validator validator(String name) {
        List<Validator> all = ledger.config().validators().validators();
        List<Validator> found =
                all.stream().filter(validator -> isNamed(validator, name)).toList();
        if (found.size() != 1) {
            throw Exit.USAGE.because("give the name or key of one of the validators "
                    + all.stream().map(Validator::name).collect(Collectors.joining(", ")));
        }
        return found.get(0);
    }

    public static boolean isNamed(Validator validator, String nameOrKey) {
        return validator.name().equals(nameOrKey) || validator.key().toString().equals(nameOrKey);
    }

    /** Returns a command for another operator to type. In a devnet, one user types it, and selects the node. */
    public String commandAtAnyNode(String arguments) {
        return ledger.service(DevnetRemedies.class).isPresent()
                ? DevnetLocator.commandAt(DevnetRemedies.ANY_NODE, arguments)
                : "tallystick " + arguments;
    }

    /** Returns the current names of accounts. */
    public AccountNames accounts() {
        return AccountNames.of(this);
    }

    /** Returns the text of a preview. It keeps the ids beside their names, since governors compare them. */
    public String describe(Preview preview) {
        return accounts().annotate(preview.toString());
    }

    public Exit.CommandFailure reverted(Outcome.Reverted why) {
        ValuePrinter printer = new ValuePrinter(this);
        return Exit.reverted(Optional.of(why), why.code(), printer.reason(why, /* withNames= */ true))
                .with("message", printer.reason(why, /* withNames= */ false));
    }

    /** Returns the receipt of a call that has succeeded, and otherwise throws with the cause and the transaction. */
    public Receipt requireSuccess(SubmitResult result) {
        Receipt receipt = result.receiptOrThrow();
        try {
            result.resultOrThrow();
            return receipt;
        } catch (RevertedException e) {
            Exit.CommandFailure failure =
                    receipt.outcome() instanceof Outcome.Reverted why ? reverted(why) : Exit.of(e);
            throw failure.followedBy("The call had no effect. " + summary(receipt))
                    .with("id", receipt.transactionId());
        }
    }

    /** Returns the reply to a call that has succeeded: its block, transaction, fee and events, followed by a text. */
    public Reply finalReply(Receipt receipt, String resultText) {
        Optional<Hash> first = receipt.outcome() instanceof Outcome.Repeated repeated
                ? Optional.of(repeated.firstTransactionId())
                : Optional.empty();
        String repeat = first.map(id -> " It repeats transaction " + id + ", and has written nothing.")
                .orElse("");
        Reply reply = Reply.ok(summary(receipt) + repeat + resultText)
                .with("id", receipt.transactionId())
                .with("height", Long.toString(receipt.height()))
                .with("fee", receipt.fee().map(paid -> paid.amount().toString()).orElse(null))
                .with("events", receipt.events().stream().map(this::toJson).toList());
        return first.isPresent() ? reply.with("repeatOf", first.get()) : reply;
    }

    private static String summary(Receipt receipt) {
        return "Final in block " + receipt.height() + " as transaction " + receipt.transactionId() + "."
                + receipt.fee()
                        .map(paid -> " It has paid a fee of " + paid.amount() + ".")
                        .orElse("");
    }

    /** Returns an event in the form of the HTTP API. */
    public Map<String, Object> toJson(ContractEvent event) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("contract", event.contract().name());
        json.put("name", event.name());
        decode(event)
                .ifPresentOrElse(
                        value -> json.put("value", ValueJson.write(value.type(), value)),
                        () -> json.put("encoded", event.data().toHex()));
        return json;
    }

    public Optional<RecordValue> decode(ContractEvent event) {
        SchemaDecoder decoder = ledger.state().schemas().get(event.contract().name());
        try {
            return decoder == null ? Optional.empty() : Optional.of(decoder.event(event));
        } catch (MalformedException e) {
            return Optional.empty();
        }
    }
}
