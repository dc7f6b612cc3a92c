package org.tallystick.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.tallystick.api.BlockRange;
import org.tallystick.api.ChainCursor;
import org.tallystick.api.FinalBlock;
import org.tallystick.api.HistoryUnavailableException;
import org.tallystick.api.KeyChange;
import org.tallystick.api.KeyHistory;
import org.tallystick.api.Ledger;
import org.tallystick.api.ProofRequest;
import org.tallystick.api.ProofResult;
import org.tallystick.api.QueryResult;
import org.tallystick.api.Rejection;
import org.tallystick.api.SubmitResult;
import org.tallystick.api.TransactionStatus;
import org.tallystick.client.EventStreamCases;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.ConfigCodec;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.codec.RecoveryCertificate;
import org.tallystick.contract.store.Content;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.fuzz.sample.Inventory;
import org.tallystick.internal.client.remote.PositionToken;
import org.tallystick.internal.client.remote.SharedRequestCodec;
import org.tallystick.internal.client.remote.SubjectFilter;
import org.tallystick.internal.client.remote.WireCodec;
import org.tallystick.internal.common.codec.BlockCodec;
import org.tallystick.internal.common.codec.EncodedReceipts;
import org.tallystick.internal.common.codec.EncodedTransaction;
import org.tallystick.internal.common.codec.ReceiptCodec;
import org.tallystick.internal.node.sync.SnapshotCases;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Economy;
import org.tallystick.model.Fee;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.NestedCall;
import org.tallystick.model.Outcome;
import org.tallystick.model.Parameters;
import org.tallystick.model.Receipt;
import org.tallystick.proof.VerificationResult;
import org.tallystick.schema.ContractSchema;
import org.tallystick.testkit.Generators;
import org.tallystick.testkit.SimCrypto;
import org.tallystick.testkit.sim.SimGenesis;
import org.tallystick.testkit.sim.SimStaking;

/** The parts of a block, the configuration and genesis, and a gateway's responses to the Java client. */
final class BlockCases {
    private static final int SEEDS = 4;

    private BlockCases() {}

    static List<FuzzCase> all() {
        SampleLedger sample = new SampleLedger();
        Generators generators = new Generators(1);
        FinalBlock block = sample.block(1);
        List<EncodedTransaction> transactions =
                sample.transactions().stream().map(EncodedTransaction::of).toList();
        List<Receipt> receipts =
                Stream.generate(generators::receipt).limit(SEEDS).toList();
        Parameters limits = Parameters.DEFAULT;
        List<FuzzCase> cases = new ArrayList<>(List.of(
                FuzzCase.canonical("header", List.of(block.block().header()), HeaderCodec::encode, HeaderCodec::decode),
                FuzzCase.canonical(
                        "body",
                        List.of(transactions),
                        BlockCodec::encodeBody,
                        input -> BlockCodec.decodeBody(
                                input, limits.maxBlockTransactions(), limits.maxTransactionBytes())),
                FuzzCase.canonical(
                        "receipts",
                        List.of(block.receipts(), receipts, receiptsOfEachForm(generators)),
                        all -> EncodedReceipts.of(all).bytes(),
                        ReceiptCodec::decodeAll),
                FuzzCase.canonical(
                        "configuration",
                        geneses(sample).stream().map(Genesis::config).toList(),
                        ConfigCodec::encode,
                        ConfigCodec::decode),
                FuzzCase.canonical("genesis", geneses(sample), GenesisCodec::encode, GenesisCodec::decode),
                FuzzCase.canonical(
                        "account", List.of(generators.accountRecord()), AccountCodec::encode, AccountCodec::decode),
                FuzzCase.canonical(
                        "recovery certificate",
                        List.of(sample.cluster()
                                .governors()
                                .recovery(0, sample.genesis().validators().validators())),
                        RecoveryCertificate::encode,
                        RecoveryCertificate::decode)));
        cases.addAll(SnapshotCases.syncMessages(sample));
        cases.addAll(responses(sample));
        return cases;
    }

    /** Returns receipts of a repeat, of nested calls with and without a fee, and of reverts. */
    private static List<Receipt> receiptsOfEachForm(Generators generators) {
        ContractId shop = new ContractId("shop");
        List<ContractId> path = List.of(shop, TokenContract.ID);
        Bytes salt = Bytes.wrap(new byte[Receipt.SALT_SIZE]);
        Stream<Receipt> withCalls = Stream.of(
                        Optional.<Fee.Paid>empty(), Optional.of(new Fee.Paid(SampleLedger.ACCOUNT, Amount.of(1))))
                .map(fee -> new Receipt(
                        Hash.ZERO,
                        1,
                        0,
                        new Outcome.Succeeded(Bytes.EMPTY),
                        1,
                        List.of(generators.event()),
                        List.of(new NestedCall(shop, TokenContract.ID, "Transfer", 1, 0, 1)),
                        salt,
                        fee));
        Stream<Receipt> others = Stream.of(
                        new Outcome.Repeated(salt, Hash.ZERO),
                        new Outcome.Reverted(TokenContract.ID, "Denied", salt),
                        new Outcome.Reverted(TokenContract.ID, "Denied", salt, OptionalInt.empty(), path),
                        new Outcome.Reverted(TokenContract.ID, "Denied", salt, OptionalInt.of(1), path))
                .map(outcome -> new Receipt(Hash.ZERO, 1, 0, outcome, 1, List.of(), salt));
        return Stream.concat(withCalls, others).toList();
    }

    /** Returns a genesis of each format. */
    static List<Genesis> geneses(SampleLedger sample) {
        Economy economy = SimStaking.economy(
                sample.cluster().shape(), SimCrypto.MOCK, SimStaking.TERMS, Collections.nCopies(4, 10_000L));
        Genesis.Builder open =
                SimGenesis.builder(sample.cluster().shape(), SimCrypto.MOCK, 0).timeZone(ZoneId.of("Europe/Amsterdam"));
        return List.of(
                new Generators(1).genesis(),
                sample.genesis(),
                SimGenesis.builder(sample.cluster().shape(), SimCrypto.MOCK, 0)
                        .parameters(Parameters.DEFAULT.toBuilder()
                                .idempotencyKeyLifetime(Duration.ofDays(1))
                                .build())
                        .build(),
                open.economy(economy).build());
    }

    private static List<FuzzCase> responses(SampleLedger sample) {
        Ledger ledger = sample.ledger();
        Receipt receipt = sample.block(1).receipts().get(0);
        Hash id = receipt.transactionId();
        List<ContractSchema> schemas = List.of(new Inventory().codec().schema());
        KeyChange<Bytes> change = new KeyChange<>(
                Optional.of(id.toBytes()),
                KeyChange.Origin.values()[0],
                Optional.of(id),
                Optional.of(SampleLedger.ACCOUNT),
                1,
                Instant.EPOCH);
        KeyHistory<Bytes> page =
                new KeyHistory<>(List.of(change), Optional.of("next"), 0, List.of(new BlockRange(2, 3)));
        return List.of(
                response(
                        "envelope",
                        out -> WireCodec.write(new WireCodec.Envelope(id, ledger.head(), 1), out),
                        WireCodec::readEnvelope),
                response(
                                "description",
                                out -> WireCodec.write(
                                        new WireCodec.LedgerDescription(ledger.genesis(), ledger.config(), schemas),
                                        out),
                                WireCodec::readDescription)
                        .allocating(JsonCases.SCHEMA_MEBIBYTES),
                response(
                        "quote",
                        out -> WireCodec.writeQuote(Optional.of(new Fee.Quote(1, 2, 3, 4)), out),
                        WireCodec::readQuote),
                submission(receipt),
                provenSubmission(sample, receipt),
                EventStreamCases.stream(sample.append("audit", Content.of("one"))),
                positionToken(ledger),
                response(
                        "status of a position",
                        out -> WireCodec.write(ChainCursor.Status.AHEAD, out),
                        WireCodec::readPositionStatus),
                response("lane", out -> WireCodec.write(new WireCodec.LanePosition(1, 2), out), WireCodec::readLane),
                responses(
                        "earlier value",
                        List.of(
                                out -> WireCodec.write(new WireCodec.AsOfAnswer(change.value(), Optional.empty()), out),
                                out -> WireCodec.write(
                                        new WireCodec.AsOfAnswer(
                                                Optional.empty(),
                                                Optional.of(new HistoryUnavailableException("later", true))),
                                        out)),
                        WireCodec::readAsOfAnswer),
                sharedResponse(),
                subjectFilter(),
                response(
                        "status",
                        out -> WireCodec.write(new TransactionStatus.Dropped("expired"), out),
                        in -> WireCodec.readStatus(in, id)),
                response(
                        "result of a query",
                        out -> WireCodec.write(new QueryResult.Answer(id.toBytes(), ledger.head()), out),
                        WireCodec::readQueryResult),
                response(
                        "result of a proof request",
                        out -> WireCodec.write(new ProofResult.Unknown("none"), out),
                        WireCodec::readProofResult),
                response(
                        "history",
                        out -> WireCodec.write(new WireCodec.HistoryAnswer(Optional.of(page), false, ""), out),
                        WireCodec::readHistoryAnswer));
    }

    private static FuzzCase submission(Receipt receipt) {
        Hash id = receipt.transactionId();
        Rejection busy = new Rejection(Rejection.Reason.BUSY, "retry");
        return responses(
                "result of a submission",
                List.of(
                        out -> WireCodec.write(new SubmitResult.Final(receipt), out),
                        out -> WireCodec.write(new SubmitResult.Rejected(busy), out),
                        out -> WireCodec.write(new SubmitResult.Dropped(id, "expired"), out),
                        out -> WireCodec.write(new SubmitResult.Indeterminate(id, "", Optional.of(busy)), out)),
                in -> WireCodec.readSubmitAnswer(in, id));
    }

    /** The proof gets the right checksum, as from a lying gateway. If it verifies, the receipt must be the true one. */
    private static FuzzCase provenSubmission(SampleLedger sample, Receipt receipt) {
        Hash id = receipt.transactionId();
        Bytes seed = WireCodec.encode(out -> WireCodec.writeProvenReceipt(sample.prove(ProofRequest.receipt(id)), out));
        int headerSize = 1 + Integer.BYTES;
        return FuzzCase.of(
                "proven result of a submission", List.of(seed.slice(headerSize, seed.size() - headerSize)), input -> {
                    Bytes response = WireCodec.encode(out -> out.u8(seed.get(0)).bytes32(FuzzCase.withChecksum(input)));
                    WireCodec.SubmitAnswer answer =
                            CanonicalReader.whole(response, "response", in -> WireCodec.readSubmitAnswer(in, id));
                    VerificationResult result =
                            sample.lightClient().verify(answer.proof().orElseThrow());
                    FuzzCase.rejectUnless(result instanceof VerificationResult.Verified, result);
                    assertThat(answer.result()).isEqualTo(new SubmitResult.Final(receipt));
                });
    }

    private static FuzzCase positionToken(Ledger ledger) {
        Hash chainId = ledger.chainId();
        return FuzzCase.canonical(
                "position token",
                List.of(PositionToken.of(chainId, ledger.head())),
                token -> Bytes.utf8(token.toString()),
                input -> {
                    try {
                        return PositionToken.parse(new String(input.toArray(), StandardCharsets.UTF_8), chainId);
                    } catch (IllegalArgumentException e) {
                        throw new MalformedException(e.getMessage(), e);
                    }
                });
    }

    private static FuzzCase subjectFilter() {
        Bytes seed = SubjectFilter.of(List.of("prices ", "stock a/")).encode();
        return FuzzCase.of(
                "subject filter",
                List.of(seed),
                input -> SubjectFilter.decode(input).passes("stock a/1"));
    }

    private static FuzzCase sharedResponse() {
        Bytes seed = WireCodec.encode(out -> {
            SharedRequestCodec.write(new SharedRequestCodec.PartResponse(1, 200, Bytes.utf8("final")), out);
            SharedRequestCodec.write(new SharedRequestCodec.PartResponse(0, 429, Bytes.EMPTY), out);
        });
        return FuzzCase.of("shared response", List.of(seed), input -> {
            List<SharedRequestCodec.PartResponse> parts = new ArrayList<>();
            new SharedRequestCodec.ResponseReader(SharedRequestCodec.MAX_PARTS, 1 << 20)
                    .read(input.toBuffer(), parts::add);
        });
    }

    private static FuzzCase response(String name, Consumer<CanonicalWriter> seed, CanonicalReader.Part<?> reader) {
        return responses(name, List.of(seed), reader);
    }

    private static FuzzCase responses(
            String name, List<Consumer<CanonicalWriter>> seeds, CanonicalReader.Part<?> reader) {
        return FuzzCase.of(
                name,
                seeds.stream().map(WireCodec::encode).toList(),
                input -> CanonicalReader.whole(input, name, reader));
    }
}
