package org.tallystick.cli.internal.proof;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.tallystick.cli.internal.command.ValuePrinter;
import org.tallystick.cli.internal.ledger.TransactionReport;
import org.tallystick.codec.MalformedException;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.approvals.ApprovalsContract;
import org.tallystick.contract.attachments.AttachmentRecords.Custodian;
import org.tallystick.contract.attachments.AttachmentRecords.ErasureOrder;
import org.tallystick.contract.attachments.AttachmentRecords.ErasureReceipt;
import org.tallystick.contract.attachments.AttachmentRecords.HolderWord;
import org.tallystick.contract.attachments.AttachmentRecords.OrderStatus;
import org.tallystick.contract.batch.BatchContract;
import org.tallystick.contract.store.LogEntry;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.model.Outcome;
import org.tallystick.model.Receipt;
import org.tallystick.model.SafeText;
import org.tallystick.model.Transaction;
import org.tallystick.proof.Checkpoint;
import org.tallystick.proof.Claim;
import org.tallystick.proof.ErasureReceipts;
import org.tallystick.proof.Proof;
import org.tallystick.proof.VerificationResult;
import org.tallystick.schema.ContractSchema;
import org.tallystick.schema.RecordValue;
import org.tallystick.schema.decoder.SchemaDecoder;

/** Human-readable report of a valid proof. The caller escapes each line before printing it. */
final class ProofReport {
    private final Genesis genesis;
    private final TrustReport trustReport;
    private final Checkpoint trusted;
    private final VerificationResult.Verified verified;
    private final ProofSchemas schemas;
    private final List<String> lines = new ArrayList<>();

    ProofReport(TrustOptions trust, VerificationResult.Verified verified, ProofSchemas schemas) {
        this.schemas = schemas;
        this.trusted = trust.trust().checkpoint();
        this.genesis = trust.trust().genesis();
        this.trustReport = trust.report(verified);
        this.verified = verified;
    }

    List<String> lines() {
        Proof proof = verified.proof();
        heading();
        Optional<ErasureReceipt> receipt = ErasureReceipts.in(verified);
        receipt.ifPresent(this::erasure);
        proof.claims().stream()
                .filter(claim -> receipt.isEmpty() || !(claim instanceof Claim.Held)) // covered by the receipt
                .forEach(this::claim);
        return withAttestation();
    }

    /** Returns the report with the given facts instead of the claims. */
    List<String> linesAbout(List<String> facts) {
        heading();
        facts.forEach(fact -> lines.add("- " + fact));
        return withAttestation();
    }

    private void heading() {
        lines.add("Proven, on the ledger " + SafeText.quote(genesis.network()) + " ("
                + verified.checkpoint().chainId() + "):");
        block(verified.proof().subject(), verified.subject());
    }

    private List<String> withAttestation() {
        Proof proof = verified.proof();
        BlockHeader attested = proof.attested();
        if (proof.ancestor().isPresent()) {
            lines.add("- That block lies below block " + attested.height() + ", " + verified.attested() + ", of "
                    + time(attested.timestamp()) + ", which is final.");
        }
        if (!attested.nextConfigHash().equals(attested.configHash()) && attested.height() > trusted.height()) {
            lines.add("Block " + attested.height()
                    + " ends its epoch. A checkpoint saved from this proof still trusts the validators"
                    + " and governors of that epoch.");
        }
        lines.add("Times are block timestamps, as the signers state them.");
        lines.addAll(trustReport.lines());
        return lines;
    }

    private void block(BlockHeader header, Hash hash) {
        lines.add("- Block " + header.height() + ", " + hash + ", of " + time(header.timestamp()) + ", is final.");
    }

    private static String summary(ErasureReceipt receipt) {
        if (receipt.order().status() == OrderStatus.PENDING) {
            return "This order has erased nothing yet. It can be cancelled until "
                    + receipt.order().dueAt() + ".";
        } else if (receipt.order().status() == OrderStatus.CALLED_OFF) {
            return "This order was cancelled, and has erased nothing.";
        } else if (receipt.isComplete()) {
            return "Every organisation that kept this data has signed that it has erased it.";
        }
        String summary = "This data had to be erased, but the receipt is not complete.";
        if (!receipt.missing().isEmpty()) {
            summary += " Still missing: " + names(receipt.missing()) + ".";
        }
        if (!receipt.withLoss().isEmpty()) {
            summary += " A lost store may still have it, at: " + names(receipt.withLoss()) + ".";
        }
        return summary;
    }

    private static String names(List<Custodian> custodians) {
        return custodians.stream()
                .map(custodian -> SafeText.quote(custodian.organisation()))
                .collect(Collectors.joining(", "));
    }

    private void erasure(ErasureReceipt receipt) {
        ErasureOrder order = receipt.order();
        lines.add(0, summary(receipt));
        lines.add(1, "This proves what they declared. It cannot prove that nobody kept a copy.");
        String by = switch (order.cause()) {
            case ORGANISATION -> "by the responsible organisation";
            case RETENTION -> "because the retention period expired";
            case MAJORITY -> "by a decision of the governors";
        };
        lines.add("- Erasure order " + order.number() + " was given on " + order.at() + " " + by + ", for:");
        order.commitments().forEach(commitment -> lines.add("    " + commitment));
        receipt.words().forEach(this::confirmation);
    }

    private void confirmation(HolderWord state) {
        Custodian custodian = state.holder();
        String signed =
                state.word().map(word -> "signed on " + word.at() + ".").orElse("had not signed by that block.");
        String loss = state.loss()
                .map(at -> " That does not cover the store that it declared lost on " + at + ".")
                .orElse("");
        lines.add("- " + SafeText.quote(custodian.organisation()) + " (node " + new NodeId(custodian.node()).shortHex()
                + ") " + signed + loss);
    }

    private void claim(Claim claim) {
        if (claim instanceof Claim.Included included) {
            transaction(included);
        } else if (claim instanceof Claim.Ended ended) {
            receipt(ended.receipt());
        } else if (claim instanceof Claim.Held held) {
            held(held);
        } else if (claim instanceof Claim.Logged logged) {
            entry(logged.entry().orElseThrow());
        } else if (claim instanceof Claim.Continues continues) {
            history(continues);
        } else if (claim instanceof Claim.Link link) {
            lines.add("- Its chain has the block " + link.block() + " at height " + link.height() + ".");
        }
    }

    /** The root is the signers' own statement. Only the link compares their chain with what the verifier has seen. */
    private void history(Claim.Continues continues) {
        lines.add("- The history of its first " + continues.size() + " blocks has the root " + continues.root() + ".");
        lines.add(
                trustReport.isLinked()
                        ? "- Its blocks up to block " + trusted.height() + " are unchanged since your checkpoint."
                        : "    That root alone does not show whether blocks were replaced.");
    }

    private void transaction(Claim.Included included) {
        Transaction body = included.transaction().body();
        List<BatchContract.Part> parts = body.contract().equals(ApprovalsContract.ID)
                ? ApprovalsContract.partsOf(body)
                : BatchContract.partsOf(body);
        String call = parts.isEmpty() ? call(body.contract().name(), body.call()) : purposeOfParts(body);
        lines.add("- It contains transaction " + TransactionCodec.id(body) + " at index " + included.index()
                + ": account " + body.sender() + " calls the contract " + body.contract() + " (lane " + body.lane()
                + ", number " + body.sequence() + "): " + call + ".");
        for (int i = 0; i < parts.size(); i++) {
            BatchContract.Part part = parts.get(i);
            lines.add("    call " + (i + 1) + ", of " + part.contract() + ": " + call(part.contract(), part.call()));
        }
    }

    private static String purposeOfParts(Transaction body) {
        if (body.contract().equals(ApprovalsContract.ID)) {
            return "a step of an order, with its office as the sender; it has had an effect only with the event StepDone";
        }
        return BatchContract.isRunDue(body)
                ? "the following call if it is due, with the keeper as its sender"
                : "the following calls, all or none";
    }

    private String call(String contract, Bytes call) {
        return decoder(contract)
                .flatMap(schema -> read(() -> ValuePrinter.withText(schema.call(call))))
                .orElse(call.size() + " bytes");
    }

    private void receipt(Receipt receipt) {
        String ending = TransactionReport.hasFailedStep(receipt)
                ? "recorded that its step has failed; none of its calls had an effect"
                : outcome(receipt);
        lines.add("- Transaction " + receipt.transactionId() + " " + ending + ".");
        receipt.fee().ifPresent(paid -> lines.add("    fee: " + paid.amount() + ", paid by account " + paid.payer()));
        receipt.events().forEach(event -> {
            String content = decoder(event.contract().name())
                    .flatMap(schema -> read(() -> ValuePrinter.withText(schema.event(event))))
                    .orElse(RecordValue.show(event.name()) + " " + event.data().toHex());
            lines.add("    event of " + event.contract() + ": " + content);
        });
    }

    private void held(Claim.Held held) {
        String owner = held.space().isEmpty() ? "the ledger itself" : "the contract " + held.space();
        Optional<SchemaDecoder.Entry> entry = decoder(held.space())
                .flatMap(schema -> read(() -> schema.entry(held.key(), held.value())))
                .flatMap(found -> found);
        String heading = "- After that block, " + owner + " had this in its ";
        if (entry.isPresent()) {
            ContractSchema.Table table = entry.get().table();
            lines.add(heading + "table " + SafeText.quote(table.name()) + ":");
            if (entry.get().key() != null) {
                lines.add("    key: "
                        + ValuePrinter.jsonWithText(table.key(), entry.get().key()));
            }
            lines.add("    value: "
                    + entry.get()
                            .value()
                            .map(found -> ValuePrinter.jsonWithText(table.value(), found))
                            .orElse("none"));
        } else {
            lines.add(heading + "state, in hexadecimal:");
            lines.add("    key: " + held.key().toHex());
            lines.add("    value: " + held.value().map(Bytes::toHex).orElse("none"));
        }
    }

    /** The content comes last and is quoted, so that it cannot pass for a part of the report. */
    private void entry(LogEntry entry) {
        lines.add("- The log " + entry.log() + " has entry " + entry.index() + ", appended by account " + entry.sender()
                + " at " + entry.time() + " in transaction " + entry.transaction() + ".");
        lines.add("    "
                + entry.content()
                        .text()
                        .map(text -> "text: " + SafeText.quote(text))
                        .orElseGet(() -> "bytes: " + entry.content().asBytes().toHex()));
    }

    private Optional<SchemaDecoder> decoder(String contract) {
        return schemas.decoder(contract);
    }

    private interface Reading<T> {
        T read() throws MalformedException;
    }

    /** Returns empty if the value uses another encoding. */
    private static <T> Optional<T> read(Reading<T> reading) {
        try {
            return Optional.of(reading.read());
        } catch (MalformedException e) {
            return Optional.empty();
        }
    }

    private String outcome(Receipt receipt) {
        Outcome outcome = receipt.outcome();
        if (outcome instanceof Outcome.Succeeded succeeded) {
            return succeeded.result().size() == 0
                    ? "succeeded"
                    : "succeeded, with the result " + result(receipt.transactionId(), succeeded.result());
        } else if (outcome instanceof Outcome.Repeated repeated) {
            return "had no effect, since it repeats transaction " + repeated.firstTransactionId();
        } else if (outcome instanceof Outcome.Reverted reverted) {
            String call =
                    reverted.call().isPresent() ? " in call " + (reverted.call().getAsInt() + 1) : "";
            return "was reverted" + call + " by the contract " + reverted.contract()
                    + (reverted.path().isEmpty() ? "" : ", on the path " + pathOf(reverted)) + ": "
                    + decoder(reverted.contract().name())
                            .flatMap(schema -> read(() -> ValuePrinter.withText(schema.reason(reverted))))
                            .orElse(RecordValue.show(reverted.code())
                                    + reverted.message()
                                            .map(message -> ": " + SafeText.quote(message))
                                            .orElse(""));
        }
        return "failed: " + ((Outcome.Failed) outcome).cause();
    }

    /** Decodes a result if the proof also has its call. */
    private String result(Hash transactionId, Bytes encoded) {
        return verified.proof().claims().stream()
                .filter(Claim.Included.class::isInstance)
                .map(claim -> ((Claim.Included) claim).transaction().body())
                .filter(body -> TransactionCodec.id(body).equals(transactionId))
                .filter(body -> BatchContract.partsOf(body).isEmpty())
                .findFirst()
                .flatMap(body -> decoder(body.contract().name())
                        .flatMap(schema -> TransactionReport.Result.decode(schema, body.call(), encoded)))
                .map(result -> ValuePrinter.jsonWithText(result.type(), result.value()))
                .orElseGet(encoded::toHex);
    }

    private static String pathOf(Outcome.Reverted reverted) {
        return reverted.path().stream().map(ContractId::name).collect(Collectors.joining(" > "));
    }

    private static String time(long millis) {
        return Instant.ofEpochMilli(millis).toString();
    }
}
