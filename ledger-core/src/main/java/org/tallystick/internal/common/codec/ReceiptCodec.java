package org.tallystick.internal.common.codec;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.common.merkle.MerkleTree;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractEvent;
import org.tallystick.model.ContractId;
import org.tallystick.model.Fee;
import org.tallystick.model.Hash;
import org.tallystick.model.NestedCall;
import org.tallystick.model.Outcome;
import org.tallystick.model.Receipt;

/** Canonical encoding of receipts, from which a header's receipt root is computed. */
public final class ReceiptCodec {
    /** The maximum size of an encoded receipt, in bytes. */
    public static final int MAX_BYTES = 512 << 10;

    /** The maximum number of receipts in a list, equal to the maximum number of transactions in a block. */
    public static final int MAX_RECEIPTS = 100_000;

    /** The approximate size of a transfer's receipt. */
    static final int EXPECTED_BYTES = 272;

    // The version is 1 plus the flags of the optional parts.
    private static final int WITH_FEE = 1;
    private static final int WITH_CALLS = 2;
    private static final int MAX_VERSION = 1 + WITH_FEE + WITH_CALLS;

    private static final int SUCCEEDED = 1;
    private static final int REVERTED = 2;
    private static final int FAILED = 3;
    private static final int REVERTED_IN_BATCH = 4;
    private static final int REPEATED = 5;
    private static final int REVERTED_IN_CALLEE = 6;
    private static final int MAX_NAME = 64;

    private ReceiptCodec() {}

    public static Bytes encode(Receipt receipt) {
        return new CanonicalWriter(EXPECTED_BYTES)
                .part(out -> write(receipt, out))
                .toBytes();
    }

    static void write(Receipt receipt, CanonicalWriter out) {
        boolean hasCalls = !receipt.calls().isEmpty();
        out.u8(1 + (receipt.fee().isPresent() ? WITH_FEE : 0) + (hasCalls ? WITH_CALLS : 0))
                .hash(receipt.transactionId())
                .u64(receipt.height())
                .u32(receipt.index());
        writeOutcome(receipt.outcome(), out);
        out.u64(receipt.resourcesUsed()).u8(receipt.events().size());
        for (ContractEvent event : receipt.events()) {
            out.text(event.contract().name()).text(event.name()).bytes16(event.data());
        }
        if (hasCalls) {
            writeCalls(receipt.calls(), out);
        }
        out.raw(receipt.salt());
        if (receipt.fee().isPresent()) {
            Fee.Paid paid = receipt.fee().get();
            out.hash(paid.payer().hash()).u64(paid.amount().units());
        }
    }

    /** Decodes a receipt, rejecting trailing bytes. */
    public static Receipt decode(Bytes encoded) throws MalformedException {
        return CanonicalReader.whole(encoded, "receipt", ReceiptCodec::read);
    }

    /** Decodes a list of receipts, rejecting trailing bytes. */
    public static List<Receipt> decodeAll(Bytes encoded) throws MalformedException {
        return List.copyOf(CanonicalReader.whole(
                encoded,
                "receipts",
                in -> in.list(
                        in.u32("number of receipts", MAX_RECEIPTS),
                        reader -> decode(reader.bytes32("receipt", MAX_BYTES)))));
    }

    /** The RFC 6962 leaf hash of a receipt: SHA-256 of a zero byte and the encoding. */
    public static Hash leaf(Receipt receipt) {
        return MerkleTree.leafHash(encode(receipt));
    }

    /** Computes the RFC 6962 root of the receipts, in order. */
    public static Hash receiptRoot(List<Receipt> receipts) {
        return EncodedReceipts.of(receipts).root();
    }

    private static void writeOutcome(Outcome outcome, CanonicalWriter out) {
        if (outcome instanceof Outcome.Succeeded succeeded) {
            out.u8(SUCCEEDED).bytes16(succeeded.result());
        } else if (outcome instanceof Outcome.Repeated repeated) {
            out.u8(REPEATED).bytes16(repeated.result()).hash(repeated.firstTransactionId());
        } else if (outcome instanceof Outcome.Reverted rejected) {
            if (!rejected.path().isEmpty()) {
                out.u8(REVERTED_IN_CALLEE).u8(rejected.path().size());
                rejected.path().forEach(contract -> out.text(contract.name()));
            }
            out.u8(rejected.call().isPresent() ? REVERTED_IN_BATCH : REVERTED)
                    .text(rejected.contract().name())
                    .text(rejected.code())
                    .bytes16(rejected.values());
            rejected.call().ifPresent(out::u8);
        } else if (outcome instanceof Outcome.Failed failed) {
            out.u8(FAILED).u8(tag(failed.cause()));
        } else {
            throw new AssertionError(outcome);
        }
    }

    private static Receipt read(CanonicalReader in) throws MalformedException {
        int version = in.u8("receipt version");
        if (version == 0 || version > MAX_VERSION) {
            throw new MalformedException("receipt version " + version + " is not known; 1 to 4 are");
        }
        int parts = version - 1;
        return in.part(
                "receipt",
                reader -> new Receipt(
                        reader.hash("transaction id"),
                        reader.u64("height"),
                        reader.u32("index", Integer.MAX_VALUE),
                        readOutcome(reader),
                        reader.u64("resources used"),
                        readEvents(reader),
                        (parts & WITH_CALLS) != 0 ? readCalls(reader) : List.of(),
                        reader.raw("salt", Receipt.SALT_SIZE),
                        (parts & WITH_FEE) != 0 ? Optional.of(readFee(reader)) : Optional.empty()));
    }

    private static Fee.Paid readFee(CanonicalReader in) throws MalformedException {
        return new Fee.Paid(new AccountId(in.hash("payer")), Amount.of(in.u64("fee")));
    }

    private static Outcome readOutcome(CanonicalReader in) throws MalformedException {
        int tag = in.u8("outcome");
        return switch (tag) {
            case SUCCEEDED -> new Outcome.Succeeded(in.bytes16("result", Outcome.MAX_RESULT));
            case REVERTED, REVERTED_IN_BATCH -> readRevert(in, tag, List.of());
            case REVERTED_IN_CALLEE -> {
                List<ContractId> path =
                        in.list(in.u8("length of the path"), reader -> new ContractId(reader.text("path", MAX_NAME)));
                if (path.isEmpty()) {
                    throw new MalformedException("the path of a revert in a callee cannot be empty");
                }
                yield readRevert(in, in.u8("kind of revert"), path);
            }
            case REPEATED ->
                new Outcome.Repeated(in.bytes16("result", Outcome.MAX_RESULT), in.hash("first transaction"));
            case FAILED -> new Outcome.Failed(cause(in.u8("cause of failure")));
            default -> throw new MalformedException("outcome " + tag + " is not known; 1 to 6 are");
        };
    }

    private static Outcome readRevert(CanonicalReader in, int tag, List<ContractId> path) throws MalformedException {
        if (tag != REVERTED && tag != REVERTED_IN_BATCH) {
            throw new MalformedException("a path is followed by outcome 2 or 4, not " + tag);
        }
        return new Outcome.Reverted(
                new ContractId(in.text("contract that reverted", MAX_NAME)),
                in.text("revert code", Outcome.MAX_CODE),
                in.bytes16("revert values", Outcome.MAX_VALUES),
                tag == REVERTED ? OptionalInt.empty() : OptionalInt.of(in.u8("call that reverted")),
                path);
    }

    private static List<ContractEvent> readEvents(CanonicalReader in) throws MalformedException {
        return in.list(
                in.u8("number of events"),
                reader -> new ContractEvent(
                        new ContractId(reader.text("contract of an event", MAX_NAME)),
                        reader.text("name of an event", MAX_NAME),
                        reader.bytes16("data of an event", ContractEvent.MAX_DATA)));
    }

    private static void writeCalls(List<NestedCall> calls, CanonicalWriter out) {
        out.u8(calls.size());
        for (NestedCall call : calls) {
            out.text(call.caller().name()).text(call.contract().name()).text(call.name());
            out.u8(call.depth()).u8(call.firstEvent()).u8(call.eventCount());
        }
    }

    private static List<NestedCall> readCalls(CanonicalReader in) throws MalformedException {
        int count = in.u8("number of calls");
        if (count == 0) {
            throw new MalformedException("a receipt without calls has version 1 or 2");
        }
        return in.list(
                count,
                reader -> new NestedCall(
                        new ContractId(reader.text("caller", MAX_NAME)),
                        new ContractId(reader.text("callee", MAX_NAME)),
                        reader.text("name of a call", NestedCall.MAX_NAME),
                        reader.u8("depth of a call"),
                        reader.u8("first event of a call"),
                        reader.u8("number of events of a call")));
    }

    private static int tag(Outcome.Cause cause) {
        return switch (cause) {
            case EXCEPTION -> 1;
            case OUT_OF_RESOURCES -> 2;
            case UNKNOWN_CONTRACT -> 3;
        };
    }

    private static Outcome.Cause cause(int tag) throws MalformedException {
        return switch (tag) {
            case 1 -> Outcome.Cause.EXCEPTION;
            case 2 -> Outcome.Cause.OUT_OF_RESOURCES;
            case 3 -> Outcome.Cause.UNKNOWN_CONTRACT;
            default -> throw new MalformedException("cause of failure " + tag + " is not known; 1, 2 and 3 are");
        };
    }
}
