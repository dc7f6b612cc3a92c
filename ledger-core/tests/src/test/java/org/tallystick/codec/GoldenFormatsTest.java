package org.tallystick.codec;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.crypto.SigningDomain;
import org.tallystick.internal.common.codec.BlockCodec;
import org.tallystick.internal.common.codec.EncodedReceipts;
import org.tallystick.internal.common.codec.EncodedTransaction;
import org.tallystick.internal.common.codec.ReceiptCodec;
import org.tallystick.internal.common.schema.Binding;
import org.tallystick.internal.common.schema.ValueCodec;
import org.tallystick.model.AccountId;
import org.tallystick.model.AccountRecord;
import org.tallystick.model.Amount;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractEvent;
import org.tallystick.model.ContractId;
import org.tallystick.model.ContractRef;
import org.tallystick.model.Genesis;
import org.tallystick.model.Genesis.GenesisAccount;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.NestedCall;
import org.tallystick.model.NodeId;
import org.tallystick.model.Outcome;
import org.tallystick.model.Parameters;
import org.tallystick.model.PublicKey;
import org.tallystick.model.Receipt;
import org.tallystick.model.SignatureScheme;
import org.tallystick.model.SignedTransaction;
import org.tallystick.model.Transaction;
import org.tallystick.model.TransactionSignature;
import org.tallystick.model.Validator;
import org.tallystick.model.ValidatorSet;
import org.tallystick.schema.FieldType;
import org.tallystick.schema.RecordType;
import org.tallystick.schema.RecordValue;
import org.tallystick.testkit.ContractTestHarness;
import org.tallystick.testkit.TokenCalls;

/**
 * Holds every format to bytes that a second implementation of formats.md computed. A failure here means that nodes of
 * this version and of earlier ones no longer understand each other.
 */
@Tag("slow")
class GoldenFormatsTest {
    private static final long TIME = 1_700_000_000_000L;

    private final PrivateKey a = privateKey(0x11);
    private final PrivateKey b = privateKey(0x22);
    private final AccountId accountA = AccountCodec.idOf(a.publicKey());
    private final AccountId accountB = AccountCodec.idOf(b.publicKey());
    private final Hash asset = TokenContract.assetId(accountA, "EUR");
    private final Bytes call = TokenCalls.transfer(asset, accountB, 250, Bytes.utf8("rent"));
    private final Map<String, Bytes> actual = new LinkedHashMap<>();

    @Test
    void everyFormatIsWhatItWas() throws IOException, ContractRevert {
        header();
        token();
        transaction();
        receipts();
        configuration();
        records();
        assertThat(actual).isEqualTo(expected());
    }

    private void header() {
        BlockHeader header = new BlockHeader(
                fill(1),
                7,
                fill(2),
                TIME,
                key(3),
                2,
                fill(4),
                fill(5),
                fill(6),
                fill(7),
                fill(8),
                fill(9),
                Bytes.fromHex("0a0b0c"));
        actual.put("header", HeaderCodec.encode(header));
        actual.put("header.hash", HeaderCodec.hash(header).toBytes());
    }

    private void token() throws ContractRevert {
        actual.put("account.id", accountA.hash().toBytes());
        actual.put("token.asset.id", asset.toBytes());
        actual.put("token.call.issue", TokenCalls.issue("EUR", accountB, 1000));
        actual.put("token.call.transfer", call);
        actual.put(
                "token.query.balance",
                new TokenContract().codec().encode(new TokenContract.BalanceOf(asset, accountB)));

        ContractTestHarness harness = new ContractTestHarness(new TokenContract());
        harness.call(accountA, TokenCalls.issue("EUR", accountB, 1000));
        ContractEvent issued = harness.receipt().events().get(0);
        List<Bytes> keys = List.copyOf(harness.state().keySet());
        harness.call(accountB, TokenCalls.transfer(asset, accountA, 250));
        ContractEvent moved = harness.receipt().events().get(0);
        actual.put("token.event." + issued.name(), issued.data());
        actual.put("token.event." + moved.name(), moved.data());
        actual.put("token.state.balance.key", keys.get(0));
        actual.put("token.state.balance.value", harness.state().get(keys.get(0)));
        actual.put("token.state.asset.key", keys.get(1));
        actual.put("token.state.asset.value", harness.state().get(keys.get(1)));
    }

    private void transaction() {
        EncodedTransaction both = signed(5, List.of(fill(0xaa), fill(0xbb)), List.of(b, a));
        EncodedTransaction signedOnce = signed(6, List.of(), List.of(a));
        actual.put("transaction", both.bytes());
        actual.put("transaction.id", both.id().toBytes());
        actual.put("transaction.message", Bytes.wrap(TransactionCodec.signingMessage(fill(1), both.id())));
        actual.put("transaction.leaf", both.leaf().toBytes());
        actual.put("block.body", BlockCodec.encodeBody(List.of(both, signedOnce)));
        actual.put(
                "block.transactionRoot",
                BlockCodec.transactionRoot(List.of(both, signedOnce)).toBytes());
    }

    private EncodedTransaction signed(long sequence, List<Hash> attachments, List<PrivateKey> keys) {
        Transaction body = new Transaction(
                fill(1), accountA, 3, sequence, TIME + 60_000, TokenContract.ID, call, 10_000, attachments);
        SignedTransaction signed = TransactionCodec.sign(body, keys);
        return EncodedTransaction.of(signed);
    }

    private void receipts() {
        Hash id = Hash.of(actual.get("transaction.id").toArray());
        Bytes moved = Bytes.fromHex(asset.toHex() + accountB + accountA + "00000000000000fa");
        Bytes refused = Bytes.fromHex("0000000000000003" + "00000000000000fa");
        Bytes salt = Bytes.fromHex("5a".repeat(Receipt.SALT_SIZE));
        List<Receipt> all = List.of(
                new Receipt(
                        id,
                        7,
                        0,
                        new Outcome.Succeeded(asset.toBytes()),
                        120,
                        List.of(new ContractEvent(TokenContract.ID, "Transferred", moved)),
                        salt),
                new Receipt(
                        id,
                        7,
                        1,
                        new Outcome.Reverted(TokenContract.ID, "AmountBelowZero", refused),
                        80,
                        List.of(),
                        salt),
                new Receipt(id, 7, 2, new Outcome.Failed(Outcome.Cause.EXCEPTION), 5, List.of(), salt),
                new Receipt(id, 7, 3, new Outcome.Failed(Outcome.Cause.OUT_OF_RESOURCES), 10_000, List.of(), salt),
                new Receipt(id, 7, 4, new Outcome.Failed(Outcome.Cause.UNKNOWN_CONTRACT), 0, List.of(), salt));
        List<String> names = List.of("succeeded", "reverted", "exception", "out-of-resources", "unknown-contract");
        for (int i = 0; i < all.size(); i++) {
            actual.put("receipt." + names.get(i), ReceiptCodec.encode(all.get(i)));
        }
        Outcome inBatch =
                new Outcome.Reverted(TokenContract.ID, "AmountBelowZero", refused, OptionalInt.of(2), List.of());
        actual.put(
                "receipt.reverted-in-batch", ReceiptCodec.encode(new Receipt(id, 7, 0, inBatch, 80, List.of(), salt)));
        List<ContractId> path = List.of(new ContractId("escrow"), TokenContract.ID);
        Outcome inCallee = new Outcome.Reverted(TokenContract.ID, "AmountBelowZero", refused, OptionalInt.of(2), path);
        actual.put(
                "receipt.reverted-in-callee",
                ReceiptCodec.encode(new Receipt(id, 7, 0, inCallee, 80, List.of(), salt)));
        List<NestedCall> calls = List.of(new NestedCall(path.get(0), TokenContract.ID, "Transfer", 1, 0, 1));
        Receipt first = all.get(0);
        actual.put(
                "receipt.with-calls",
                ReceiptCodec.encode(
                        new Receipt(id, 7, 0, first.outcome(), 120, first.events(), calls, salt, Optional.empty())));
        actual.put("receipts", EncodedReceipts.of(all).bytes());
        actual.put("receipts.root", ReceiptCodec.receiptRoot(all).toBytes());
    }

    private void configuration() {
        AccountRecord account = new AccountRecord(
                Stream.of(a.publicKey(), b.publicKey()).sorted().toList(), 2, List.of(new AccountId(fill(0x33))));
        ValidatorSet validators = validators(9);
        actual.put("account", AccountCodec.encode(account));
        actual.put("parameters", CanonicalFormsTest.written(out -> ConfigCodec.write(Parameters.DEFAULT, out)));
        actual.put("validators", CanonicalFormsTest.written(out -> ConfigCodec.write(validators, out)));
        actual.put(
                "config.hash",
                ConfigCodec.hash(new LedgerConfig(validators, Parameters.DEFAULT))
                        .toBytes());
        Genesis genesis = new Genesis(
                "demo",
                TIME,
                "bft",
                validators(0),
                false,
                List.of(new NodeId(key(0x61))),
                Parameters.DEFAULT,
                List.of(new ContractRef(new ContractId("token"), 1)),
                List.of(new GenesisAccount(accountA, account)),
                Optional.empty());
        actual.put("genesis", GenesisCodec.encode(genesis));
        actual.put("genesis.chainId", GenesisCodec.chainId(genesis).toBytes());
    }

    private void records() {
        RecordType pair = type("Pair", FieldType.Basic.LONG, FieldType.Basic.LONG);
        FieldType text = new FieldType.Text(10);
        RecordType all = type(
                "All",
                FieldType.Basic.LONG,
                FieldType.Basic.INT,
                FieldType.Basic.BOOLEAN,
                FieldType.Basic.AMOUNT,
                FieldType.Basic.INSTANT,
                FieldType.Basic.HASH,
                FieldType.Basic.ACCOUNT,
                FieldType.Basic.KEY,
                FieldType.Basic.SIGNATURE,
                text,
                new FieldType.Data(5),
                new FieldType.Maybe(text),
                new FieldType.Maybe(text),
                new FieldType.Sequence(FieldType.Basic.INT, 2),
                new FieldType.Choice("Size", List.of("SMALL", "LARGE")),
                pair,
                new FieldType.Variant(List.of(pair)));
        RecordValue value = new RecordValue(
                all,
                List.of(
                        -2L,
                        7,
                        true,
                        Amount.of(250),
                        Instant.ofEpochMilli(TIME),
                        fill(1),
                        accountA,
                        a.publicKey(),
                        new TransactionSignature(a.publicKey(), Bytes.fromHex("02".repeat(64))),
                        "Súd",
                        Bytes.fromHex("0a0b"),
                        Optional.of("x"),
                        Optional.empty(),
                        List.of(1, -1),
                        "LARGE",
                        new RecordValue(pair, List.of(1L, 2L)),
                        new RecordValue(pair, List.of(3L, 4L))));
        actual.put("record.fields", encode(all, value));
        Bytes statement = encode(new FieldType.Variant(List.of(pair)), new RecordValue(pair, List.of(5L, 6L)));
        byte[] content = new CanonicalWriter(100)
                .text("shop")
                .raw(statement)
                .hash(accountA.hash())
                .toArray();
        actual.put("record.statement.message", Bytes.wrap(SigningDomain.STATEMENT.message(fill(1), content)));
    }

    private static RecordType type(String name, FieldType... types) {
        List<RecordType.Field> fields = new ArrayList<>();
        for (FieldType type : types) {
            fields.add(new RecordType.Field("f" + fields.size(), type, false, Optional.empty()));
        }
        return new RecordType(name, fields);
    }

    @SuppressWarnings("unchecked")
    private static Bytes encode(FieldType type, Object value) {
        return ((ValueCodec<Object>) ValueCodec.of(type, Binding.GENERIC, "value")).encode(value);
    }

    private static ValidatorSet validators(long epoch) {
        return new ValidatorSet(
                epoch,
                List.of(
                        new Validator("amsterdam", key(0x41), new NodeId(key(0x51))),
                        new Validator("Súdwest-Fryslân", key(0x42), new NodeId(key(0x52)))));
    }

    private static Map<String, Bytes> expected() throws IOException {
        Map<String, Bytes> values = new LinkedHashMap<>();
        try (BufferedReader in = new BufferedReader(new InputStreamReader(
                GoldenFormatsTest.class.getResourceAsStream("/formats/v1.txt"), StandardCharsets.UTF_8))) {
            in.lines().filter(line -> !line.startsWith("#")).forEach(line -> {
                String[] parts = line.split(" = ", 2);
                values.put(parts[0], Bytes.fromHex(parts[1]));
            });
        }
        return values;
    }

    private static Hash fill(int value) {
        return Hash.of(filled(value));
    }

    private static PublicKey key(int value) {
        return new PublicKey(SignatureScheme.ED25519, Bytes.wrap(filled(value)));
    }

    private static PrivateKey privateKey(int value) {
        return PrivateKey.fromSeed(filled(value));
    }

    private static byte[] filled(int value) {
        byte[] out = new byte[32];
        Arrays.fill(out, (byte) value);
        return out;
    }
}
