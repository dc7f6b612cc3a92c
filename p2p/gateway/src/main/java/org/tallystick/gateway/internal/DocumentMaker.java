package org.tallystick.gateway.internal;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.api.FinalBlock;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerState;
import org.tallystick.codec.MalformedException;
import org.tallystick.gateway.internal.Documents.BlockLine;
import org.tallystick.gateway.internal.Documents.NamedRecord;
import org.tallystick.gateway.internal.Documents.ReceiptDocument;
import org.tallystick.gateway.internal.Documents.RowDocument;
import org.tallystick.gateway.internal.Documents.Standing;
import org.tallystick.gateway.internal.Documents.TransactionDocument;
import org.tallystick.model.AccountId;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractEvent;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.model.Outcome;
import org.tallystick.model.Receipt;
import org.tallystick.model.Transaction;
import org.tallystick.model.Validator;
import org.tallystick.schema.ContractSchema;
import org.tallystick.schema.RecordValue;
import org.tallystick.schema.SchemaDecoder;
import org.tallystick.schema.ValueJson;

/** Turns what the ledger holds into {@link Documents}, with the schemas in force. */
record DocumentMaker(Ledger ledger) {
    private static final int MAX_PAGE_BYTES = 512 << 10;

    private interface Reading<T> {
        T read(SchemaDecoder decoder) throws MalformedException;
    }

    SchemaDecoder decoder(String contract) {
        return read(contract, decoder -> decoder)
                .orElseThrow(() -> HttpProblem.notFound("contract " + contract + " with a schema"));
    }

    private <T> Optional<T> read(String contract, Reading<T> reading) {
        SchemaDecoder decoder = ledger.state().schemas().get(contract);
        try {
            return Optional.ofNullable(decoder == null ? null : reading.read(decoder));
        } catch (MalformedException e) {
            return Optional.empty(); // a block may have any bytes as a call
        }
    }

    static ContractSchema.Operation operation(List<ContractSchema.Operation> all, String name) {
        return all.stream()
                .filter(one -> one.type().name().equals(name))
                .findFirst()
                .orElseThrow(() -> HttpProblem.notFound(name + " here; there are "
                        + all.stream().map(one -> one.type().name()).toList()));
    }

    private static NamedRecord named(ContractId contract, String name, Bytes encoded, Optional<RecordValue> read) {
        return read.map(value -> new NamedRecord(
                        contract,
                        value.type().name(),
                        Optional.of(ValueJson.write(value.type(), value)),
                        Optional.empty()))
                .orElseGet(() -> new NamedRecord(contract, name, Optional.empty(), Optional.of(encoded)));
    }

    NamedRecord event(ContractEvent event) {
        return named(
                event.contract(),
                event.name(),
                event.data(),
                read(event.contract().name(), decoder -> decoder.event(event)));
    }

    NamedRecord revert(Outcome.Reverted why) {
        return named(
                why.contract(), why.code(), why.values(), read(why.contract().name(), decoder -> decoder.reason(why)));
    }

    String describe(Outcome.Reverted why) {
        return read(why.contract().name(), decoder -> decoder.schema().describe(decoder.reason(why), "en"))
                .orElse(why.code());
    }

    TransactionDocument transaction(Transaction body, Receipt receipt, Optional<Instant> time) {
        String contract = body.contract().name();
        Optional<RecordValue> call = read(contract, decoder -> decoder.call(body.call()));
        Standing standing = Standing.SUCCEEDED;
        Optional<String> detail = Optional.empty();
        Optional<NamedRecord> revert = Optional.empty();
        Optional<Object> result = Optional.empty();
        if (receipt.outcome() instanceof Outcome.Reverted why) {
            standing = Standing.REVERTED;
            detail = Optional.of(describe(why));
            revert = Optional.of(revert(why));
        } else if (receipt.outcome() instanceof Outcome.Failed failed) {
            standing = Standing.FAILED;
            detail = Optional.of(failed.cause().name());
        } else if (receipt.outcome() instanceof Outcome.Succeeded done
                && done.result().size() > 0) {
            result = call.isEmpty()
                    ? Optional.of(done.result())
                    : read(
                            contract,
                            decoder -> ValueJson.write(
                                    operation(
                                                    decoder.schema().calls(),
                                                    call.get().type().name())
                                            .answer(),
                                    decoder.answer(call.get(), done.result())));
        }
        return new TransactionDocument(
                receipt.transactionId(),
                standing,
                detail,
                Optional.of(new ReceiptDocument(
                        receipt.height(),
                        receipt.index(),
                        time,
                        body.sender(),
                        named(body.contract(), "", body.call(), call),
                        result,
                        revert,
                        receipt.events().stream().map(this::event).toList())));
    }

    /** A transaction by its place. */
    record InBlock(FinalBlock block, int index) {}

    /** The first of some transactions; fewer than the limit when they are large. */
    List<TransactionDocument> transactions(Stream<InBlock> places, long limit) {
        List<TransactionDocument> page = new ArrayList<>();
        Iterator<InBlock> all = places.iterator();
        for (int bytes = 0; page.size() < limit && bytes < MAX_PAGE_BYTES && all.hasNext(); ) {
            InBlock next = all.next();
            Transaction body =
                    next.block().block().transactions().get(next.index()).body();
            Receipt receipt = next.block().receipts().get(next.index());
            bytes += body.call().size()
                    + receipt.events().stream()
                            .mapToInt(event -> event.data().size())
                            .sum();
            page.add(transaction(body, receipt, Optional.of(next.block().timestamp())));
        }
        return page;
    }

    BlockLine line(FinalBlock block) {
        BlockHeader header = block.block().header();
        String proposer = ledger.config().validators().validators().stream()
                .filter(one -> one.key().equals(header.proposer()))
                .map(Validator::name)
                .findFirst()
                .orElse(block.height() == 0 ? "" : header.proposer().toString());
        return new BlockLine(
                block.height(),
                block.hash(),
                header.parent(),
                header.stateRoot(),
                block.timestamp(),
                proposer,
                header.transactionCount());
    }

    /** Empty for an entry that belongs to no table. */
    Optional<RowDocument> row(LedgerState.StateEntry entry, long height) {
        return read(
                        entry.contract(),
                        decoder -> decoder.entry(entry.key(), entry.value()).orElse(null))
                .map(read -> new RowDocument(
                        entry.contract(),
                        read.table().name(),
                        height,
                        Optional.ofNullable(ValueJson.write(read.table().key(), read.key())),
                        read.value().map(value -> ValueJson.write(read.table().value(), value)),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty()));
    }

    RowDocument row(ContractEvent event, long height, Hash transaction, Instant time, AccountId sender) {
        return new RowDocument(
                event.contract().name(),
                event.name(),
                height,
                Optional.empty(),
                Optional.of(event(event).value().orElse(event.data())),
                Optional.of(transaction),
                Optional.of(time),
                Optional.of(sender));
    }
}
