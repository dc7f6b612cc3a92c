package org.tallystick.gateway.internal.routes;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.tallystick.api.FinalBlock;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerState;
import org.tallystick.codec.MalformedException;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.Event;
import org.tallystick.contract.approvals.ApprovalsContract;
import org.tallystick.contract.batch.BatchContract;
import org.tallystick.contract.store.Content;
import org.tallystick.contract.store.LogContract;
import org.tallystick.contract.store.LogEntry;
import org.tallystick.gateway.internal.response.Documents.BlockLine;
import org.tallystick.gateway.internal.response.Documents.FeeDocument;
import org.tallystick.gateway.internal.response.Documents.NamedRecord;
import org.tallystick.gateway.internal.response.Documents.PartDocument;
import org.tallystick.gateway.internal.response.Documents.ReceiptDocument;
import org.tallystick.gateway.internal.response.Documents.RowDocument;
import org.tallystick.gateway.internal.response.Documents.Standing;
import org.tallystick.gateway.internal.response.Documents.TransactionDocument;
import org.tallystick.gateway.internal.response.HttpProblem;
import org.tallystick.internal.common.codec.BlockCodec;
import org.tallystick.internal.common.schema.ValueJson;
import org.tallystick.model.AccountId;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractEvent;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.model.Outcome;
import org.tallystick.model.PublicKey;
import org.tallystick.model.Receipt;
import org.tallystick.model.SignedTransaction;
import org.tallystick.model.Transaction;
import org.tallystick.model.Validator;
import org.tallystick.schema.FieldType;
import org.tallystick.schema.RecordType;
import org.tallystick.schema.RecordValue;
import org.tallystick.schema.decoder.SchemaDecoder;

/** Maps ledger data to {@link org.tallystick.gateway.internal.response.Documents}, using the active schemas. Thread-safe. */
final class DocumentMapper {
    private static final String LANGUAGE_OF_DETAILS = "en";

    private final Ledger ledger;
    private final ActiveSchemas schemas;

    DocumentMapper(Ledger ledger) {
        this.ledger = ledger;
        this.schemas = new ActiveSchemas(ledger);
    }

    /** @param withSize only for readers of all transactions, since it would reveal the size of a hidden one */
    BlockLine blockLine(FinalBlock block, boolean withSize) {
        BlockHeader header = block.block().header();
        return new BlockLine(
                block.height(),
                block.hash(),
                header.parent(),
                header.stateRoot(),
                block.timestamp(),
                proposerOf(block),
                header.transactionCount(),
                withSize ? Optional.of(BlockCodec.sizeOf(block.block())) : Optional.empty());
    }

    /** Returns the name of a current validator, or else the key. The genesis block has no proposer. */
    private String proposerOf(FinalBlock block) {
        PublicKey key = block.block().header().proposer();
        return ledger.config().validators().validators().stream()
                .filter(validator -> validator.key().equals(key))
                .map(Validator::name)
                .findFirst()
                .orElse(block.height() == 0 ? "" : key.toString());
    }

    TransactionDocument transaction(FinalBlock block, int index) {
        SignedTransaction signed = block.block().transactions().get(index);
        int size = TransactionCodec.encode(signed).size();
        return transaction(signed.body(), size, block.receipts().get(index), Optional.of(block.timestamp()));
    }

    /** A final transaction, with its encoded size, and the time of its block if that is known. */
    TransactionDocument transaction(Transaction body, int size, Receipt receipt, Optional<Instant> time) {
        Outcome outcome = receipt.outcome();
        Optional<RecordValue> call = schemas.tryToRead(body.contract().name(), decoder -> decoder.call(body.call()))
                .filter(read -> !wasMalformed(outcome));
        ReceiptDocument document = new ReceiptDocument(
                receipt.height(),
                receipt.index(),
                time,
                size,
                body.sender(),
                namedRecord(body.contract(), "", body.call(), call),
                resultOf(body.contract(), call, outcome.returnValue().orElse(Bytes.EMPTY)),
                outcome instanceof Outcome.Reverted reverted ? Optional.of(revert(reverted)) : Optional.empty(),
                receipt.events().stream().map(this::event).toList(),
                Optional.of(partsOf(body, outcome)).filter(parts -> !parts.isEmpty()),
                Optional.of(receipt.calls()).filter(calls -> !calls.isEmpty()),
                revertedPartOf(outcome),
                revertPathOf(outcome),
                outcome instanceof Outcome.Repeated repeated
                        ? Optional.of(repeated.firstTransactionId())
                        : Optional.empty(),
                receipt.fee()
                        .map(paid -> new FeeDocument(paid.payer(), paid.amount().units())));
        return new TransactionDocument(
                receipt.transactionId(), statusOf(outcome), detailOf(outcome), Optional.of(document));
    }

    /** A call that was malformed in its block stays malformed, even if a later version could decode it. */
    private static boolean wasMalformed(Outcome outcome) {
        return outcome instanceof Outcome.Reverted reverted
                && reverted.location().isEmpty()
                && reverted.values().size() == 0
                && reverted.code().equals("malformed-call");
    }

    private List<PartDocument> partsOf(Transaction body, Outcome outcome) {
        List<Bytes> results = resultsOf(body, outcome);
        List<PartDocument> parts = new ArrayList<>();
        // The transaction of a failed step succeeds. Listing its parts would suggest that they succeeded too.
        List<BatchContract.Part> requested =
                results.isEmpty() || body.contract().equals(BatchContract.ID)
                        ? BatchContract.partsOf(body)
                        : ApprovalsContract.partsOf(body);
        for (BatchContract.Part part : requested) {
            ContractId contract = new ContractId(part.contract());
            Optional<RecordValue> call = schemas.tryToRead(part.contract(), decoder -> decoder.call(part.call()));
            Bytes answer = results.isEmpty() ? Bytes.EMPTY : results.get(parts.size());
            parts.add(new PartDocument(namedRecord(contract, "", part.call(), call), resultOf(contract, call, answer)));
        }
        return parts;
    }

    private static List<Bytes> resultsOf(Transaction body, Outcome outcome) {
        try {
            return body.contract().equals(ApprovalsContract.ID)
                    ? ApprovalsContract.resultsOf(body, outcome)
                    : BatchContract.resultsOf(
                            body,
                            outcome.returnValue()
                                    .<Outcome>map(Outcome.Succeeded::new)
                                    .orElse(outcome));
        } catch (MalformedException e) {
            throw new IllegalStateException("the receipt of a batch or a step does not fit its calls", e);
        }
    }

    private static Optional<Integer> revertedPartOf(Outcome outcome) {
        return outcome instanceof Outcome.Reverted reverted && reverted.call().isPresent()
                ? Optional.of(reverted.call().getAsInt())
                : Optional.empty();
    }

    private static Optional<List<ContractId>> revertPathOf(Outcome outcome) {
        return outcome instanceof Outcome.Reverted reverted && !reverted.path().isEmpty()
                ? Optional.of(reverted.path())
                : Optional.empty();
    }

    static Standing statusOf(Outcome outcome) {
        if (outcome instanceof Outcome.Reverted) {
            return Standing.REVERTED;
        } else if (outcome instanceof Outcome.Repeated) {
            return Standing.REPEATED;
        }
        return outcome instanceof Outcome.Failed ? Standing.FAILED : Standing.SUCCEEDED;
    }

    private Optional<String> detailOf(Outcome outcome) {
        if (outcome instanceof Outcome.Reverted reverted) {
            return Optional.of(reverted.location() + describe(reverted));
        } else if (outcome instanceof Outcome.Failed failed) {
            return Optional.of(failed.cause().name());
        }
        return Optional.empty();
    }

    /** Returns a call's result as JSON, or as bytes if no schema describes the call. */
    private Optional<Object> resultOf(ContractId contract, Optional<RecordValue> call, Bytes result) {
        if (result.size() == 0) {
            return Optional.empty();
        } else if (call.isEmpty()) {
            return Optional.of(result);
        }
        return schemas.tryToRead(contract.name(), decoder -> {
            String name = call.get().type().name();
            FieldType type =
                    ActiveSchemas.operation(decoder.schema().calls(), name).answer();
            return ValueJson.write(type, decoder.answer(call.get(), result));
        });
    }

    /** The reason of a revert, with its values. */
    NamedRecord revert(Outcome.Reverted reverted) {
        Optional<RecordValue> reason =
                schemas.tryToRead(reverted.contract().name(), decoder -> decoder.reason(reverted));
        return namedRecord(reverted.contract(), reverted.code(), reverted.values(), reason);
    }

    /** The reason of a revert as a sentence, or else its message, or else its code. */
    String describe(Outcome.Reverted reverted) {
        Optional<String> sentence = schemas.tryToRead(
                reverted.contract().name(), decoder -> decoder.describe(reverted, LANGUAGE_OF_DETAILS));
        return sentence.or(reverted::message).orElse(reverted.code());
    }

    private NamedRecord event(ContractEvent event) {
        Optional<RecordValue> value = schemas.tryToRead(event.contract().name(), decoder -> decoder.event(event));
        return namedRecord(event.contract(), event.name(), event.data(), value);
    }

    private static NamedRecord namedRecord(
            ContractId contract, String nameIfUnreadable, Bytes encoded, Optional<RecordValue> decoded) {
        if (decoded.isEmpty()) {
            return new NamedRecord(contract, nameIfUnreadable, Optional.empty(), Optional.of(encoded));
        }
        RecordType type = decoded.get().type();
        Object json = ValueJson.write(type, decoded.get());
        return new NamedRecord(contract, type.name(), Optional.of(json), Optional.empty());
    }

    /** A state entry as the row of a table; empty for an entry that belongs to no table. */
    Optional<RowDocument> tableRow(LedgerState.StateEntry entry, long height) {
        Optional<SchemaDecoder.Entry> decoded = schemas.tryToRead(
                entry.contract(),
                decoder -> decoder.entry(entry.key(), entry.value()).orElse(null));
        return decoded.map(row -> new RowDocument(
                entry.contract(),
                row.table().name(),
                height,
                Optional.ofNullable(ValueJson.write(row.table().key(), row.key())),
                row.value().map(value -> ValueJson.write(row.table().value(), value)),
                /* transaction= */ Optional.empty(),
                /* time= */ Optional.empty(),
                /* sender= */ Optional.empty(),
                /* contents= */ Optional.empty()));
    }

    /** An event as a row; its value is its bytes if no schema describes it. */
    RowDocument eventRow(ContractEvent event, long height, Hash transaction, Instant time, AccountId sender) {
        Object value = event(event).value().orElse(event.data());
        return new RowDocument(
                event.contract().name(),
                event.name(),
                height,
                /* key= */ Optional.empty(),
                Optional.of(value),
                Optional.of(transaction),
                Optional.of(time),
                Optional.of(sender),
                /* contents= */ Optional.empty());
    }

    /**
     * Reads the contents of the log entries that an event announces; empty for any other event. A segment never changes, so the
     * latest state serves for every block, and one page holds it. Blocks on the store.
     */
    Optional<List<Content>> contentsOf(ContractEvent event) {
        if (!event.contract().equals(LogContract.ID)
                || !(decodeLogEvent(event) instanceof LogContract.Appended segment)) {
            return Optional.empty();
        }
        List<LogEntry> entries = ledger.state()
                .queryBlocking(new LogContract.Read(segment.log(), segment.index(), segment.count()))
                .entries();
        if (entries.size() != segment.count()) { // the node is replacing its store
            throw HttpProblem.busy("the entries of the log " + segment.log() + " cannot be read now");
        }
        return Optional.of(entries.stream().map(LogEntry::content).toList());
    }

    private Event decodeLogEvent(ContractEvent event) {
        try {
            return ledger.state().codec(LogContract.Appended.class).event(event);
        } catch (MalformedException e) {
            throw new IllegalStateException("a built-in contract's event cannot be read", e);
        }
    }
}
