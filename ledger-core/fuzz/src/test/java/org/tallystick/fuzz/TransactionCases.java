package org.tallystick.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.codec.MalformedException;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.Contract;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.Signer;
import org.tallystick.fuzz.sample.Inventory;
import org.tallystick.internal.codec.EncodedTransaction;
import org.tallystick.internal.codec.JsonNode;
import org.tallystick.internal.codec.JsonText;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.execution.BuiltInContracts;
import org.tallystick.internal.execution.ContractResolver;
import org.tallystick.internal.execution.Execution;
import org.tallystick.internal.execution.LoadedVersions;
import org.tallystick.internal.policy.LedgerPolicies;
import org.tallystick.internal.schema.Binding;
import org.tallystick.internal.schema.JsonValueReader;
import org.tallystick.internal.schema.ValueCodec;
import org.tallystick.internal.schema.ValueJson;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Fee;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.SignedTransaction;
import org.tallystick.model.Transaction;
import org.tallystick.schema.ContractSchema;
import org.tallystick.schema.RecordValue;
import org.tallystick.schema.decoder.SchemaDecoder;
import org.tallystick.testkit.SimCrypto;

/** Transactions, and the calls, queries and state of the built-in contracts and of one with every field type. */
final class TransactionCases {
    private final Genesis genesis;
    private final BlockState head;
    private final ContractResolver resolver;

    private TransactionCases(SampleLedger sample) {
        genesis = sample.genesis();
        head = sample.chain().head();
        LoadedVersions noCode = new LoadedVersions(genesis, (name, version, code, approvers) -> false, code -> null);
        List<Contract<?>> builtIn = List.copyOf(BuiltInContracts.of(genesis, SampleLedger.ENGINE));
        resolver = new ContractResolver(genesis, builtIn, noCode, SampleLedger.ANY_SIGNATURE);
    }

    static List<FuzzCase> all() {
        SampleLedger sample = new SampleLedger();
        TransactionCases cases = new TransactionCases(sample);
        List<FuzzCase> all = new ArrayList<>(List.of(cases.transaction(sample)));
        List<RecordContract> contracts = new ArrayList<>(BuiltInContracts.with(new GovernanceContract()));
        contracts.addAll(List.of(BuiltInContracts.batch(), new Inventory()));
        for (RecordContract contract : contracts) {
            SchemaDecoder decoder = new SchemaDecoder(contract.codec().schema());
            all.add(cases.call(contract, decoder));
            if (!decoder.schema().queries().isEmpty()) {
                all.add(FuzzCase.canonical(
                        "query of " + contract.id(),
                        samplesOf(decoder.schema().queries()),
                        decoder::encode,
                        decoder::query));
            }
        }
        all.add(stateEntry(new SchemaDecoder(new Inventory().codec().schema())));
        return all;
    }

    private static List<RecordValue> samplesOf(List<ContractSchema.Operation> operations) {
        return operations.stream()
                .map(operation -> SampleValues.record(operation.type()))
                .toList();
    }

    private FuzzCase transaction(SampleLedger sample) {
        SignedTransaction next = SampleLedger.transaction(
                genesis,
                2,
                0,
                TokenContract.ID,
                sample.transactions().get(1).body().call());
        Transaction withFee = Transaction.builder(next.body().chainId(), SampleLedger.ACCOUNT)
                .laneAndSequence(2, 0)
                .validUntil(Instant.EPOCH)
                .call(TokenContract.ID, Bytes.EMPTY)
                .attachments(List.of(Hash.ZERO))
                .fee(new Fee(Amount.of(9), 1, Optional.of(new AccountId(SampleLedger.ASSET))))
                .build();
        List<Signer> signers = List.of(SampleLedger.SENDER, SimCrypto.MOCK.account(0));
        List<Bytes> seeds = Stream.of(next, TransactionCodec.sponsor(TransactionCodec.sign(withFee, signers), signers))
                .map(TransactionCodec::encode)
                .toList();
        return FuzzCase.of("transaction", seeds, input -> {
                    EncodedTransaction decoded = EncodedTransaction.decode(input);
                    assertThat(EncodedTransaction.of(decoded.transaction())).isEqualTo(decoded);
                    execute(decoded);
                })
                .allocating(4);
    }

    /** The contract's own records may reject more than its schema does; the schema decides what is accepted here. */
    private FuzzCase call(RecordContract contract, SchemaDecoder decoder) {
        List<Bytes> seeds = samplesOf(decoder.schema().calls()).stream()
                .map(decoder::encode)
                .toList();
        return FuzzCase.of("call of " + contract.id(), seeds, input -> {
                    execute(EncodedTransaction.of(SampleLedger.transaction(genesis, 2, 0, contract.id(), input)));
                    try {
                        contract.codec().call(input);
                    } catch (MalformedException rejectedByARecord) {
                        // the check below does not depend on it
                    }
                    RecordValue call = decoder.call(input);
                    FuzzCase.requireSame(input, decoder.encode(call));
                    decoder.describe(call, "en");
                    JsonNode json = JsonText.parse(JsonText.compact(ValueJson.write(call.type(), call)));
                    FuzzCase.requireSame(input, decoder.encode((RecordValue) JsonValueReader.read(call.type(), json)));
                })
                .allocating(4);
    }

    /** Executes a transaction in the next block. Execution does not verify signatures. */
    private void execute(EncodedTransaction transaction) {
        Execution execution = new Execution(
                resolver.executing(head),
                LedgerPolicies::charging,
                head,
                head.header().timestamp() + 1);
        execution.add(transaction);
        if (execution.hasThrownError()) {
            throw new AssertionError(
                    "the call has thrown an error", execution.lastThrown().orElseThrow());
        }
        execution.finish();
    }

    @SuppressWarnings("unchecked")
    private static FuzzCase stateEntry(SchemaDecoder decoder) {
        ContractSchema.Table table = decoder.schema().tables().get(0);
        ValueCodec<Object> values = (ValueCodec<Object>) ValueCodec.of(table.value(), Binding.GENERIC, "value");
        Bytes key = decoder.stateKey(table.name(), decoder.encodeKey(table.name(), SampleValues.of(table.key())));
        return FuzzCase.canonical(
                "value in the state",
                List.of(SampleValues.of(table.value())),
                values::encode,
                input -> decoder.entry(key, Optional.of(input))
                        .orElseThrow()
                        .value()
                        .orElseThrow());
    }
}
