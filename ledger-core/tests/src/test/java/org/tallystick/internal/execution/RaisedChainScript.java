package org.tallystick.internal.execution;

import static org.tallystick.internal.execution.ChainRecorder.SUCCEEDED;
import static org.tallystick.internal.execution.ChainRecorder.account;
import static org.tallystick.internal.execution.ChainRecorder.key;
import static org.tallystick.internal.execution.ChainScripts.BREDA_CLERK;
import static org.tallystick.internal.execution.ChainScripts.CLERK;
import static org.tallystick.internal.execution.ChainScripts.GOVERNOR;
import static org.tallystick.internal.execution.ChainScripts.OFFICER;
import static org.tallystick.internal.execution.ChainScripts.SECOND_CLERK;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.tallystick.contract.Call;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contract.store.LogContract;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.internal.common.codec.BatchSignatures;
import org.tallystick.internal.execution.ProbeContract.Put;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.Transaction;

/** The script of a recorded chain with members that is raised to protocol 3, and then meets its rules. */
final class RaisedChainScript {
    private static final int DELFT_CLERK = 30;

    private final ChainRecorder chain = new ChainRecorder(ChainScripts.genesis("raised")
            .closedNetwork()
            .governance(ChainScripts.oneGovernor(Duration.ZERO))
            .contract(LogContract.ID, 1)
            .contract(TokenContract.ID, 1)
            .build());

    private RaisedChainScript() {}

    static ChainRecorder record() {
        RaisedChainScript script = new RaisedChainScript();
        script.underProtocol1();
        LimitsScript.raiseProtocol(script.chain, 3);
        script.owners();
        script.allowances();
        script.batchSignatures();
        script.idempotencyKeys();
        return script.chain;
    }

    private void underProtocol1() {
        chain.call(
                GOVERNOR,
                chain.proposal(
                        new MembersContract.AdmitAccount("assen", account(OFFICER)),
                        new MembersContract.AdmitAccount("assen", account(CLERK)),
                        new MembersContract.AdmitAccount("assen", account(SECOND_CLERK)),
                        new MembersContract.AdmitAccount("breda", account(BREDA_CLERK)),
                        new MembersContract.AdmitAccount("delft", account(DELFT_CLERK)),
                        ChainScripts.grant(MembersContract.GATEKEEPER, account(OFFICER), "assen")));
        chain.call(SECOND_CLERK, new LogContract.SetWriter("orders", account(BREDA_CLERK), true));
        chain.call(CLERK, new TokenContract.Issue("EUR", account(CLERK), Amount.of(100)));
    }

    private void owners() {
        Call<?> append = new LogContract.Append("orders", "3 lamps");
        chain.call(BREDA_CLERK, append);
        chain.call(SECOND_CLERK, new LogContract.SetWriter("orders", account(DELFT_CLERK), true));
        chain.call(DELFT_CLERK, append, "reverted OwnerNotAccepted");
        chain.call(DELFT_CLERK, new LogContract.AcceptOwner("orders", account(SECOND_CLERK)));
        chain.call(SECOND_CLERK, new LogContract.SetOwner("orders", account(CLERK)));
        chain.call(OFFICER, new MembersContract.RemoveAccount("assen", account(SECOND_CLERK)));
        chain.call(DELFT_CLERK, append);
    }

    private void allowances() {
        Hash asset = TokenContract.assetId(account(CLERK), "EUR");
        Instant expiry = chain.now().plus(Duration.ofDays(1));
        chain.call(CLERK, new TokenContract.Approve(asset, account(OFFICER), Amount.of(10), expiry));
        chain.call(OFFICER, new TokenContract.TransferFrom(asset, account(CLERK), account(OFFICER), Amount.of(4)));
        chain.call(CLERK, new TokenContract.Approve(asset, account(OFFICER), Amount.of(20), expiry), "reverted");
        chain.call(
                CLERK,
                new TokenContract.Approve(asset, account(OFFICER), Amount.of(20), expiry, Optional.of(Amount.of(6))));
    }

    private void batchSignatures() {
        List<Transaction> bodies = IntStream.range(0, 3)
                .mapToObj(i ->
                        chain.body(CLERK, new Put(i, 1)).laneAndSequence(7, i).build())
                .toList();
        Bytes seed = Bytes.wrap(new byte[BatchSignatures.SEED_SIZE]);
        chain.block(() -> BatchSignatures.sign(bodies, List.of(key(CLERK)), List.of(), seed)
                .forEach(signed -> chain.send(signed.transaction(), SUCCEEDED)));
    }

    private void idempotencyKeys() {
        chain.send(chain.body(CLERK, new Put(88, 1)).idempotencyKey("a"), SUCCEEDED, CLERK);
        chain.advance(Duration.ofDays(400));
        chain.call(CLERK, new Put(89, 1));
        chain.send(chain.body(CLERK, new Put(88, 1)).idempotencyKey("a"), "repeated", CLERK);
    }
}
