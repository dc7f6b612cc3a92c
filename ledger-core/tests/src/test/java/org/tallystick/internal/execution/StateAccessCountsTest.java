package org.tallystick.internal.execution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.internal.execution.ChainRecorder.account;
import static org.tallystick.internal.execution.ChainRecorder.key;
import static org.tallystick.internal.execution.ChainScripts.CLERK;
import static org.tallystick.internal.execution.ChainScripts.GOVERNOR;
import static org.tallystick.internal.execution.ChainScripts.OFFICER;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.example.counter.Counter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.Call;
import org.tallystick.contract.Contract;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.internal.code.CodePackager;
import org.tallystick.internal.code.LoadedCode;
import org.tallystick.internal.common.codec.EncodedTransaction;
import org.tallystick.internal.execution.state.StateReads;
import org.tallystick.internal.node.policy.LedgerPolicies;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Economy;
import org.tallystick.model.Fee;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.Transaction;
import org.tallystick.testkit.MockVerifier;

/** Counts the state entries that a block with one transaction reads and writes, without the caches of a node. */
class StateAccessCountsTest {
    private static final Counter COUNTER = new Counter();
    private static final Contract<?> LOADED = LoadedCode.load(CodePackager.of(COUNTER));
    private static final Amount FUNDS = Amount.of(1_000_000_000_000L);

    private ChainRecorder chain;
    private boolean hasFees;

    enum Ledger {
        PLAIN,
        ACCESS,
        MEMBERS,
        FEES
    }

    @ParameterizedTest
    @CsvSource({"PLAIN, 7, 5", "ACCESS, 8, 5", "MEMBERS, 18, 7", "FEES, 13, 9"})
    void aTransfer(Ledger ledger, int reads, int writes) {
        start(ledger);
        send(new TokenContract.Issue("EUR", account(CLERK), FUNDS));
        send(new TokenContract.Issue("EUR", account(OFFICER), FUNDS));
        Hash asset = TokenContract.assetId(account(CLERK), "EUR");

        assertCounts(
                body(new TokenContract.Transfer(asset, account(OFFICER), Amount.of(1), Bytes.EMPTY)), reads, writes);
    }

    @ParameterizedTest
    @CsvSource({"PLAIN, 6, 4", "ACCESS, 7, 4", "MEMBERS, 16, 6", "FEES, 13, 9"})
    void aCallOfALoadedContract(Ledger ledger, int reads, int writes) {
        start(ledger);
        Bytes call = COUNTER.codec().encode(new Counter.Increment());

        assertCounts(body(new ProbeContract.Burn(1)).call(COUNTER.id(), call), reads, writes);
    }

    private void start(Ledger ledger) {
        Genesis.Builder genesis = ChainScripts.genesis("counts").governance(ChainScripts.oneGovernor(Duration.ZERO));
        switch (ledger) {
            case PLAIN -> genesis.contract(TokenContract.ID, 1);
            case ACCESS -> genesis.contract(TokenContract.ID, 1).contract(AccessContract.ID, 1);
            case MEMBERS -> genesis.contract(TokenContract.ID, 1).closedNetwork();
            case FEES -> genesis.economy(Economy.of("COIN", Map.of(account(CLERK), FUNDS)));
        }
        chain = new ChainRecorder(genesis.build());
        hasFees = ledger == Ledger.FEES;
        if (ledger == Ledger.MEMBERS) {
            chain.call(GOVERNOR, chain.proposal(new MembersContract.AdmitAccount("assen", account(CLERK))));
        }
    }

    private Transaction.Builder body(Call<?> call) {
        Transaction.Builder body = chain.body(CLERK, call);
        return hasFees ? body.fee(Fee.upTo(Amount.of(1_000_000_000))) : body;
    }

    private void send(Call<?> call) {
        chain.send(body(call), ChainRecorder.SUCCEEDED, CLERK);
    }

    private void assertCounts(Transaction.Builder body, int reads, int writes) {
        BlockState head = chain.head();
        AtomicInteger readCount = new AtomicInteger();
        StateReads store = key -> {
            readCount.incrementAndGet();
            return head.get(key);
        };
        BlockState parent = new BlockState(
                head.header(),
                head.hash(),
                head.tree(),
                head.history(),
                store,
                head.epochInfo(),
                head.versions(),
                head::hashAt);
        List<Contract<?>> contracts = new ArrayList<>(chain.contracts().byId().values());
        contracts.add(LOADED);
        Execution execution = new Execution(
                ContractSet.of(contracts, new MockVerifier()),
                LedgerPolicies::charging,
                parent,
                chain.now().toEpochMilli());

        assertThat(execution.add(EncodedTransaction.of(TransactionCodec.sign(body.build(), List.of(key(CLERK))))))
                .isEmpty();
        assertThat(execution.lastReceipt().succeeded()).isTrue();
        int writeCount = execution.finish().changes().size();

        assertThat(List.of(readCount.get(), writeCount)).as("reads and writes").isEqualTo(List.of(reads, writes));
    }
}
