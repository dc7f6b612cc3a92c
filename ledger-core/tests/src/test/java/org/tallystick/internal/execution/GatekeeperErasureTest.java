package org.tallystick.internal.execution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.internal.execution.ChainRecorder.account;
import static org.tallystick.internal.execution.ChainScripts.CLERK;
import static org.tallystick.internal.execution.ChainScripts.GOVERNOR;
import static org.tallystick.internal.execution.ChainScripts.OFFICER;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.Call;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.attachments.AttachmentRecords.CancelErasure;
import org.tallystick.contract.attachments.AttachmentRecords.Erase;
import org.tallystick.contract.attachments.AttachmentRecords.KeepUntil;
import org.tallystick.contract.attachments.AttachmentsContract;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contract.members.MembersContract.AdmitAccount;
import org.tallystick.model.Hash;

/** A gatekeeper erases its party's private data, so an exhausted quota must block neither its order nor its cancellation. */
class GatekeeperErasureTest {
    private static final Erase ERASE = new Erase(List.of(Hash.ZERO));

    private ChainRecorder chain;

    private void start(int protocol) {
        chain = new ChainRecorder(ChainScripts.genesis("erasure")
                .protocol(protocol)
                .closedNetwork()
                .governance(ChainScripts.oneGovernor(Duration.ZERO))
                .contract(AttachmentsContract.ID, 1)
                .build());
        chain.call(
                GOVERNOR,
                chain.proposal(
                        new AdmitAccount("assen", account(CLERK)),
                        new AdmitAccount("assen", account(OFFICER)),
                        new AccessContract.Grant(
                                new AccessContract.Holder(MembersContract.GATEKEEPER, account(OFFICER), "assen"),
                                AccessContract.Terms.UNLIMITED)));
    }

    private String payerOf(int sender, Call<?> call) {
        chain.call(sender, call, "receipt");
        List<String> payers = chain.transcript().stream()
                .filter(line -> line.startsWith(ChainReplay.RESULT + "payer "))
                .toList();
        return payers.get(payers.size() - 1);
    }

    @Test
    void onlyAGatekeepersOrdersAndCancellationsUseItsReservedCapacity() {
        start(3);

        assertThat(payerOf(OFFICER, ERASE)).contains("GATEKEEPING");
        assertThat(payerOf(OFFICER, new CancelErasure(1))).contains("GATEKEEPING");
        assertThat(payerOf(OFFICER, new KeepUntil(Hash.ZERO, chain.now()))).contains("CALLS");
        assertThat(payerOf(CLERK, ERASE)).contains("CALLS");
    }

    @Test
    void protocol2ChargesTheOrganisation() {
        start(2);

        assertThat(payerOf(OFFICER, ERASE)).contains("CALLS");
    }
}
