package org.tallystick.internal.client.remote;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.tallystick.api.AsOf;
import org.tallystick.api.BlockRef;
import org.tallystick.api.ChainCursor;
import org.tallystick.api.HistoryMismatchException;
import org.tallystick.api.HistoryQuery;
import org.tallystick.api.HistoryUnavailableException;
import org.tallystick.api.KeyChange;
import org.tallystick.api.KeyHistory;
import org.tallystick.api.ProofRequest;
import org.tallystick.api.ProofRequest.Subject;
import org.tallystick.api.ProofResult;
import org.tallystick.api.QueryResult;
import org.tallystick.api.Rejection;
import org.tallystick.api.SubmitResult;
import org.tallystick.api.TransactionStatus;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.ConfigCodec;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.internal.common.codec.ReceiptCodec;
import org.tallystick.internal.common.index.BlockRanges;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Fee;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.Outcome;
import org.tallystick.model.Receipt;
import org.tallystick.model.SafeText;
import org.tallystick.model.SignedTransaction;
import org.tallystick.model.Transaction;
import org.tallystick.proof.Claim;
import org.tallystick.proof.Proof;
import org.tallystick.schema.ContractSchema;

/**
 * The binary bodies of the gateway's routes under {@code /v1/encoded}, which {@code formats.md} specifies. They carry the
 * canonical bytes of calls, receipts and proofs. None of it is hashed or signed.
 */
public final class WireCodec {
    /** The number of blocks that one request for a sequence proof searches. */
    public static final int BLOCKS_PER_SEARCH = 128;

    /** The maximum size of a response: a proof with the most epoch transitions and the largest transaction fits. */
    public static final int MAX_RESPONSE_BYTES = 64 << 20;

    /** The header of a {@code BEHIND} response that has the node's height, if the node is in sync with its peers. */
    public static final String SYNCED_HEIGHT_HEADER = "ledger-synced-height";

    /** The request header with which a client refuses a node that knows it is cut off or behind. Its value is {@code true}. */
    public static final String REQUIRE_SYNC_HEADER = "ledger-require-sync";

    /**
     * The request header with which a client asks for a stream that ends once it has caught up, since a proxy buffers it. Unlike
     * a query parameter, it is ignored by a gateway of version 0.10.
     */
    public static final String POLL_HEADER = "ledger-poll";

    /**
     * The request header with which a client asks {@code query-proofs} to run the query as its reader, and to append the result.
     * A gateway of version 0.10 ignores it.
     */
    public static final String WITH_RESULT_HEADER = "ledger-with-result";

    /** The maximum number of keys that a request adds to the read set of a query. */
    public static final int MAX_FURTHER_KEYS = Proof.MAX_CLAIMS;

    /** The query parameter of a submission with the epoch that the client trusts. It asks for a proof of the receipt. */
    public static final String TRUSTED_EPOCH = "trustedEpoch";

    private static final int VERSION = 1;
    private static final int MAX_NAME = 64;
    private static final int MAX_MESSAGE_CHARS = 4_096;
    private static final int MAX_SCHEMAS = 100_000;

    /** The schemas of the contracts in this library have about 20 bytes or more for each part. */
    private static final int MIN_BYTES_PER_PART = 8;

    private WireCodec() {}

    /**
     * The start of every response.
     *
     * @param head the node's latest block once the response was complete
     * @param revision changes when the parameters or the schemas do
     */
    public record Envelope(Hash chainId, BlockRef head, long revision) {}

    /** What a client needs in order to sign and decode. The genesis has no code. */
    public record LedgerDescription(Genesis genesis, LedgerConfig config, List<ContractSchema> schemas) {}

    /** A lane's next sequence number, which no block up to the height has used. */
    public record LanePosition(long height, long sequence) {}

    /**
     * The response to a submission.
     *
     * @param proof the unverified proof of a final result's receipt, if the gateway has sent one
     */
    public record SubmitAnswer(SubmitResult result, Optional<Proof> proof) {}

    /** A call whose fee is to be estimated. */
    public record QuotedCall(AccountId sender, ContractId contract, Bytes call) {}

    /**
     * A request to prove which transaction has used the lane and sequence number of a signed one.
     *
     * @param fromHeight the first block to search
     * @param proof supplies the epoch and the links; its subject is ignored
     */
    public record SequenceSearch(SignedTransaction transaction, long fromHeight, ProofRequest proof) {
        /** Whether another transaction has the same sender, lane and sequence number, so that at most one is ever final. */
        public boolean hasSameSequence(Transaction other) {
            Transaction own = transaction.body();
            return other.sender().equals(own.sender())
                    && other.lane() == own.lane()
                    && other.sequence() == own.sequence();
        }
    }

    /** A page of a key's history, or else the reason why the request is invalid or its cursor's block is lost. */
    public record HistoryAnswer(Optional<KeyHistory<Bytes>> page, boolean isLost, String message) {
        /** Returns the page, or throws what a node would. */
        public KeyHistory<Bytes> pageOrThrow() {
            return page.orElseThrow(
                    () -> isLost ? new HistoryMismatchException(message) : new IllegalArgumentException(message));
        }
    }

    /** A request for the value of a key at a height or a time. The contract and the table are in the path. */
    public record AsOfRequest(Bytes key, AsOf asOf) {}

    /**
     * The result of an as-of read.
     *
     * @param failure a {@link HistoryUnavailableException} or an {@link IllegalArgumentException}; the value is then meaningless
     */
    public record AsOfAnswer(Optional<Bytes> value, Optional<RuntimeException> failure) {
        /** Returns the value, or throws what a node would. */
        public Optional<Bytes> valueOrThrow() {
            if (failure.isPresent()) {
                throw failure.get();
            }
            return value;
        }
    }

    /** Encodes a body. */
    public static Bytes encode(Consumer<CanonicalWriter> content) {
        return new CanonicalWriter(256).part(content).toBytes();
    }

    public static void write(Envelope envelope, CanonicalWriter out) {
        out.u8(VERSION).hash(envelope.chainId());
        write(envelope.head(), out);
        out.u64(envelope.revision());
    }

    public static Envelope readEnvelope(CanonicalReader in) throws MalformedException {
        in.version("response", VERSION);
        return new Envelope(in.hash("chain id"), readBlock(in), in.u64("revision"));
    }

    private static void write(BlockRef block, CanonicalWriter out) {
        out.u64(block.height())
                .hash(block.hash())
                .hash(block.stateRoot())
                .i64(block.timestamp().toEpochMilli());
    }

    private static BlockRef readBlock(CanonicalReader in) throws MalformedException {
        return new BlockRef(
                in.u64("height"), in.hash("block"), in.hash("state root"), Instant.ofEpochMilli(in.i64("time")));
    }

    public static void write(LedgerDescription ledger, CanonicalWriter out) {
        out.bytes32(GenesisCodec.encode(ledger.genesis().withoutClasses()));
        ConfigCodec.write(ledger.config(), out);
        out.u32(ledger.schemas().size());
        ledger.schemas().forEach(schema -> out.bytes32(Bytes.utf8(schema.toJson())));
    }

    public static LedgerDescription readDescription(CanonicalReader in) throws MalformedException {
        return new LedgerDescription(
                GenesisCodec.decode(readBytes(in, "genesis")),
                ConfigCodec.read(in),
                in.part("schemas", WireCodec::readSchemas));
    }

    /** A short schema can expand to many parts, so all schemas of a response share a limit that grows with its size. */
    private static List<ContractSchema> readSchemas(CanonicalReader in) throws MalformedException {
        int maxParts = ContractSchema.MAX_PARTS + in.remaining() / MIN_BYTES_PER_PART;
        AtomicInteger parts = new AtomicInteger();
        IntConsumer counter = more -> {
            if (parts.addAndGet(more) > maxParts) {
                throw new IllegalArgumentException("when expanded, they have more than " + maxParts + " parts");
            }
        };
        return in.list(
                in.u32("number of schemas", MAX_SCHEMAS),
                reader -> ContractSchema.parse(readBytes(reader, "schema").toUtf8(), counter));
    }

    public static void write(LanePosition lane, CanonicalWriter out) {
        out.u64(lane.height()).u64(lane.sequence());
    }

    public static LanePosition readLane(CanonicalReader in) throws MalformedException {
        return new LanePosition(in.u64("height"), in.u64("sequence"));
    }

    public static void write(QuotedCall call, CanonicalWriter out) {
        out.hash(call.sender().hash()).text(call.contract().name()).bytes32(call.call());
    }

    public static QuotedCall readQuotedCall(CanonicalReader in) throws MalformedException {
        return new QuotedCall(new AccountId(in.hash("sender")), readContract(in), readBytes(in, "call"));
    }

    public static void writeQuote(Optional<Fee.Quote> quote, CanonicalWriter out) {
        out.u8(quote.isPresent() ? 1 : 0);
        quote.ifPresent(known -> out.u64(known.basePrice())
                .u64(known.resourceLimit())
                .u64(known.sizeUnits())
                .u64(known.signatureUnits()));
    }

    public static Optional<Fee.Quote> readQuote(CanonicalReader in) throws MalformedException {
        return in.u8("quote") == 0
                ? Optional.empty()
                : Optional.of(new Fee.Quote(
                        in.u64("base price"), in.u64("resource limit"), in.u64("size"), in.u64("signature size")));
    }

    public static void write(SubmitResult result, CanonicalWriter out) {
        if (result instanceof SubmitResult.Final done) {
            out.u8(1).bytes32(ReceiptCodec.encode(done.receipt()));
        } else if (result instanceof SubmitResult.Rejected rejected) {
            write(rejected.rejection(), out.u8(2));
        } else if (result instanceof SubmitResult.Dropped dropped) {
            writeMessage(dropped.reason(), out.u8(3));
        } else {
            writeMessage(((SubmitResult.Indeterminate) result).reason(), out.u8(4));
            writeOptional(result.refusal(), refusal -> write(refusal, out), out);
        }
    }

    /** Writes the outcome of a final transaction as a proof, whose only claim is the receipt. */
    public static void writeProvenReceipt(Proof proof, CanonicalWriter out) {
        out.u8(5).bytes32(proof.toBytes());
    }

    /** Reads the outcome of the transaction with an id; a receipt for another is malformed. */
    public static SubmitAnswer readSubmitAnswer(CanonicalReader in, Hash id) throws MalformedException {
        int tag = in.u8("outcome");
        if (tag == 5) {
            Proof proof = Proof.read(readBytes(in, "proof"));
            if (proof.claims().size() != 1 || !(proof.claims().get(0) instanceof Claim.Ended ended)) {
                throw new MalformedException("the proof is not that of one receipt");
            }
            return new SubmitAnswer(new SubmitResult.Final(requireOf(id, ended.receipt())), Optional.of(proof));
        }
        SubmitResult result = switch (tag) {
            case 1 -> new SubmitResult.Final(readReceipt(in, id));
            case 2 -> new SubmitResult.Rejected(readRejection(in));
            case 3 -> new SubmitResult.Dropped(id, readLine(in));
            case 4 -> new SubmitResult.Indeterminate(id, readLine(in), readOptional(in, WireCodec::readRejection));
            default -> throw unknown("outcome");
        };
        return new SubmitAnswer(result, Optional.empty());
    }

    private static void write(Rejection rejection, CanonicalWriter out) {
        writeMessage(rejection.message(), out.text(rejection.reason().name()));
    }

    private static Rejection readRejection(CanonicalReader in) throws MalformedException {
        return new Rejection(Rejection.Reason.valueOf(in.text("reason", MAX_NAME)), readLine(in));
    }

    public static void write(TransactionStatus status, CanonicalWriter out) {
        if (status instanceof TransactionStatus.Final done) {
            out.u8(1).bytes32(ReceiptCodec.encode(done.receipt()));
        } else if (status instanceof TransactionStatus.Dropped dropped) {
            writeMessage(dropped.reason(), out.u8(3));
        } else {
            out.u8(status instanceof TransactionStatus.Pending ? 2 : 4);
        }
    }

    /** Reads the status of the transaction with an id; a receipt for another is malformed. */
    public static TransactionStatus readStatus(CanonicalReader in, Hash id) throws MalformedException {
        return switch (in.u8("status")) {
            case 1 -> new TransactionStatus.Final(readReceipt(in, id));
            case 2 -> new TransactionStatus.Pending();
            case 3 -> new TransactionStatus.Dropped(readLine(in));
            case 4 -> new TransactionStatus.Unknown();
            default -> throw unknown("status");
        };
    }

    /** Writes how a position token relates to a node's chain. Pruning does not matter to a read. */
    public static void write(ChainCursor.Status status, CanonicalWriter out) {
        out.u8(
                switch (status) {
                    case RESUMABLE, PRUNED -> 1;
                    case AHEAD -> 2;
                    case UNVERIFIABLE -> 3;
                    case DIVERGED -> 4;
                });
    }

    public static ChainCursor.Status readPositionStatus(CanonicalReader in) throws MalformedException {
        return switch (in.u8("status")) {
            case 1 -> ChainCursor.Status.RESUMABLE;
            case 2 -> ChainCursor.Status.AHEAD;
            case 3 -> ChainCursor.Status.UNVERIFIABLE;
            case 4 -> ChainCursor.Status.DIVERGED;
            default -> throw unknown("status");
        };
    }

    private static Receipt readReceipt(CanonicalReader in, Hash id) throws MalformedException {
        return requireOf(id, ReceiptCodec.decode(readBytes(in, "receipt")));
    }

    private static Receipt requireOf(Hash id, Receipt receipt) throws MalformedException {
        if (!receipt.transactionId().equals(id)) {
            throw new MalformedException("the receipt is for another transaction than " + id);
        }
        return receipt;
    }

    /** Writes the result of a query of the latest state, which is never unavailable. */
    public static void write(QueryResult result, CanonicalWriter out) {
        if (result instanceof QueryResult.Answer answer) {
            write(answer.at(), out.u8(1).bytes32(answer.value()));
            return;
        }
        QueryResult.Reverted reverted = (QueryResult.Reverted) result;
        writeMessage(reverted.code(), out.u8(reverted.reason().isPresent() ? 3 : 2));
        writeMessage(reverted.message(), out);
        reverted.reason().ifPresent(reason -> out.text(reason.contract().name()).bytes32(reason.values()));
    }

    public static QueryResult readQueryResult(CanonicalReader in) throws MalformedException {
        int tag = in.u8("result");
        if (tag == 1) {
            return new QueryResult.Answer(readBytes(in, "answer"), readBlock(in));
        } else if (tag != 2 && tag != 3) {
            throw unknown("result");
        }
        String code = readLine(in);
        String message = readMessage(in);
        return new QueryResult.Reverted(
                code,
                message,
                tag == 2
                        ? Optional.empty()
                        : Optional.of(new Outcome.Reverted(readContract(in), code, readBytes(in, "values"))));
    }

    public static void write(ProofRequest request, CanonicalWriter out) {
        write(request.subject(), out);
        out.u64(request.sinceEpoch()).u8(request.links().size());
        request.links().forEach(out::u64);
        if (!request.furtherKeys().isEmpty()) {
            out.u32(request.furtherKeys().size());
            request.furtherKeys().forEach(key -> writeKey(key, out));
        }
    }

    public static ProofRequest readProofRequest(CanonicalReader in) throws MalformedException {
        return new ProofRequest(readSubject(in), in.u64("epoch"), in.list(in.u8("links"), link -> link.u64("link")));
    }

    /** Like {@link #readProofRequest}, for a body that may end with further keys. */
    public static ProofRequest readQueryProofRequest(CanonicalReader in) throws MalformedException {
        ProofRequest proof = readProofRequest(in);
        int count = in.remaining() == 0 ? 0 : in.u32("number of keys", MAX_FURTHER_KEYS);
        return proof.including(in.list(count, WireCodec::readKey));
    }

    private static void writeKey(Subject.ValueOf value, CanonicalWriter out) {
        out.bytes32(Bytes.utf8(value.space())).bytes32(value.key());
    }

    private static Subject.ValueOf readKey(CanonicalReader in) throws MalformedException {
        return new Subject.ValueOf(in.bytes32("namespace", MAX_NAME).toUtf8(), in.bytes32("key", Claim.Held.MAX_KEY));
    }

    private static void write(Subject subject, CanonicalWriter out) {
        if (subject instanceof Subject.BlockAt block) {
            out.u8(1).u64(block.height());
        } else if (subject instanceof Subject.TransactionWith transaction) {
            out.u8(2).hash(transaction.id());
        } else if (subject instanceof Subject.ReceiptOf receipt) {
            out.u8(3).hash(receipt.id());
        } else if (subject instanceof Subject.ValueOf value) {
            writeKey(value, out.u8(4));
        } else if (subject instanceof Subject.AnswerTo answer) {
            out.u8(5).text(answer.contract().name()).bytes32(answer.query());
        } else if (subject instanceof Subject.SchemasAt schemas) {
            out.u8(6).u64(schemas.height()).u8(schemas.contracts().size());
            schemas.contracts().forEach(contract -> out.text(contract.name()));
        } else if (subject instanceof Subject.HistoryOf history) {
            out.u8(7).u64(history.height());
        } else {
            out.u8(8).u16(((Subject.Epochs) subject).maxSteps());
        }
    }

    private static Subject readSubject(CanonicalReader in) throws MalformedException {
        return switch (in.u8("subject")) {
            case 1 -> new Subject.BlockAt(in.u64("height"));
            case 2 -> new Subject.TransactionWith(in.hash("transaction"));
            case 3 -> new Subject.ReceiptOf(in.hash("transaction"));
            case 4 -> readKey(in);
            case 5 -> new Subject.AnswerTo(readContract(in), readBytes(in, "query"));
            case 6 -> new Subject.SchemasAt(in.u64("height"), in.list(in.u8("contracts"), WireCodec::readContract));
            case 7 -> new Subject.HistoryOf(in.u64("height"));
            case 8 -> new Subject.Epochs(in.u16("steps"));
            default -> throw unknown("subject");
        };
    }

    public static void write(ProofResult result, CanonicalWriter out) {
        if (result instanceof ProofResult.Created created) {
            out.u8(1).bytes32(created.proof().toBytes());
        } else if (result instanceof ProofResult.NotFinalYet early) {
            writeMessage(early.message(), out.u8(2));
        } else if (result instanceof ProofResult.Unknown unknown) {
            writeMessage(unknown.message(), out.u8(3));
        } else {
            writeMessage(((ProofResult.Pruned) result).message(), out.u8(4));
        }
    }

    public static ProofResult readProofResult(CanonicalReader in) throws MalformedException {
        return switch (in.u8("proof result")) {
            case 1 -> new ProofResult.Created(Proof.read(readBytes(in, "proof")));
            case 2 -> new ProofResult.NotFinalYet(readLine(in));
            case 3 -> new ProofResult.Unknown(readLine(in));
            case 4 -> new ProofResult.Pruned(readLine(in));
            default -> throw unknown("proof result");
        };
    }

    public static void write(SequenceSearch search, CanonicalWriter out) {
        write(
                search.proof(),
                out.bytes32(TransactionCodec.encode(search.transaction())).u64(search.fromHeight()));
    }

    public static SequenceSearch readSequenceSearch(CanonicalReader in) throws MalformedException {
        return new SequenceSearch(
                TransactionCodec.decode(readBytes(in, "transaction")), in.u64("height"), readProofRequest(in));
    }

    /** Writes all but the contract and the table, which are in the path. */
    public static void write(HistoryQuery<?> query, CanonicalWriter out) {
        out.bytes32(query.key()).u16(query.limit());
        writeOptional(query.after(), cursor -> writeMessage(cursor, out), out);
    }

    public static HistoryQuery<Bytes> readHistoryQuery(CanonicalReader in, ContractId contract, String table)
            throws MalformedException {
        HistoryQuery<Bytes> first =
                HistoryQuery.encoded(contract, table, readBytes(in, "key")).limit(in.u16("limit"));
        return readOptional(in, WireCodec::readMessage).map(first::after).orElse(first);
    }

    public static void write(HistoryAnswer answer, CanonicalWriter out) {
        if (answer.page().isEmpty()) {
            writeMessage(answer.message(), out.u8(answer.isLost() ? 2 : 3));
            return;
        }
        KeyHistory<Bytes> page = answer.page().get();
        out.u8(1).u16(page.changes().size());
        for (KeyChange<Bytes> change : page.changes()) {
            writeOptional(change.value(), out::bytes32, out);
            out.text(change.origin().name());
            writeOptional(change.transaction(), out::hash, out);
            writeOptional(change.sender(), sender -> out.hash(sender.hash()), out);
            out.u64(change.height()).i64(change.time().toEpochMilli());
        }
        writeOptional(page.next(), cursor -> writeMessage(cursor, out), out);
        out.u64(page.recordedFrom());
        new BlockRanges(page.gaps()).write(out);
    }

    public static HistoryAnswer readHistoryAnswer(CanonicalReader in) throws MalformedException {
        int tag = in.u8("history");
        if (tag == 2 || tag == 3) {
            return new HistoryAnswer(Optional.empty(), tag == 2, readLine(in));
        } else if (tag != 1) {
            throw unknown("history");
        }
        KeyHistory<Bytes> page = new KeyHistory<>(
                in.list(in.u16("changes"), WireCodec::readChange),
                readOptional(in, WireCodec::readLine),
                in.u64("first height"),
                BlockRanges.read(in).list());
        return new HistoryAnswer(Optional.of(page), false, "");
    }

    private static KeyChange<Bytes> readChange(CanonicalReader in) throws MalformedException {
        return new KeyChange<>(
                readOptional(in, value -> readBytes(value, "value")),
                KeyChange.Origin.valueOf(in.text("origin", MAX_NAME)),
                readOptional(in, id -> id.hash("transaction")),
                readOptional(in, sender -> new AccountId(sender.hash("sender"))),
                in.u64("height"),
                Instant.ofEpochMilli(in.i64("time")));
    }

    public static void write(AsOfRequest request, CanonicalWriter out) {
        out.bytes32(request.key());
        writeOptional(request.asOf().height(), out::u64, out);
        writeOptional(request.asOf().time(), time -> out.i64(time.toEpochMilli()), out);
    }

    public static AsOfRequest readAsOfRequest(CanonicalReader in) throws MalformedException {
        return new AsOfRequest(
                readBytes(in, "key"),
                new AsOf(
                        readOptional(in, height -> height.u64("height")),
                        readOptional(in, time -> Instant.ofEpochMilli(time.i64("time")))));
    }

    public static void write(AsOfAnswer answer, CanonicalWriter out) {
        if (answer.failure().isEmpty()) {
            writeOptional(answer.value(), out::bytes32, out.u8(1));
        } else if (answer.failure().get() instanceof HistoryUnavailableException unavailable) {
            writeMessage(unavailable.getMessage(), out.u8(unavailable.isNotFinalYet() ? 2 : 4));
        } else {
            writeMessage(answer.failure().get().getMessage(), out.u8(3));
        }
    }

    public static AsOfAnswer readAsOfAnswer(CanonicalReader in) throws MalformedException {
        int tag = in.u8("value");
        if (tag == 1) {
            return new AsOfAnswer(readOptional(in, value -> readBytes(value, "value")), Optional.empty());
        }
        RuntimeException failure = switch (tag) {
            case 2, 4 -> new HistoryUnavailableException(readLine(in), /* isNotFinalYet= */ tag == 2);
            case 3 -> new IllegalArgumentException(readLine(in));
            default -> throw unknown("value");
        };
        return new AsOfAnswer(Optional.empty(), Optional.of(failure));
    }

    static <T> void writeOptional(Optional<T> value, Consumer<T> writer, CanonicalWriter out) {
        out.u8(value.isPresent() ? 1 : 0);
        value.ifPresent(writer);
    }

    static <T> Optional<T> readOptional(CanonicalReader in, CanonicalReader.Part<T> part) throws MalformedException {
        return in.u8("presence") == 0 ? Optional.empty() : Optional.of(in.part("optional value", part));
    }

    private static ContractId readContract(CanonicalReader in) throws MalformedException {
        return new ContractId(in.text("contract", MAX_NAME));
    }

    private static Bytes readBytes(CanonicalReader in, String what) throws MalformedException {
        return in.bytes32(what, MAX_RESPONSE_BYTES);
    }

    private static void writeMessage(String message, CanonicalWriter out) {
        String text = String.valueOf(message);
        out.bytes32(Bytes.wrap(
                text.substring(0, Math.min(text.length(), MAX_MESSAGE_CHARS)).getBytes(StandardCharsets.UTF_8)));
    }

    private static String readMessage(CanonicalReader in) throws MalformedException {
        return new String(in.bytes32("message", 3 * MAX_MESSAGE_CHARS).toArray(), StandardCharsets.UTF_8);
    }

    /** The text comes from another organisation, and ends up in logs. */
    private static String readLine(CanonicalReader in) throws MalformedException {
        return SafeText.line(readMessage(in));
    }

    private static MalformedException unknown(String what) {
        return new MalformedException("the " + what + " is of an unknown kind");
    }
}
