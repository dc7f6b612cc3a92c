package org.tallystick.contract.governance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.Comparator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.EncodedCall;
import org.tallystick.contract.GovernedHarnessFixture;
import org.tallystick.contract.governance.GovernanceContract.NotExpected;
import org.tallystick.contract.governance.GovernanceContract.Propose;
import org.tallystick.contract.governance.GovernanceContract.Ready;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.Hash;
import org.tallystick.testkit.Allocation;

/** Any account may send {@link Ready}, and it pays only for what the call reads. */
class ReadinessCostTest extends GovernedHarnessFixture {
    private static final String PROPOSER = "governor 0";

    ReadinessCostTest() {
        super(withAllGovernors());
    }

    private static Genesis.Builder withAllGovernors() {
        Stream<Governor> governors = IntStream.range(0, Governance.MAX_GOVERNORS)
                .mapToObj(number -> "governor " + number)
                .map(name -> new Governor(name, AccountCodec.idOf(key(name)), key(name + " recovers")))
                .sorted(Comparator.comparing(Governor::account));
        return genesisBuilder("assen").governance(new Governance(governors.toList(), 2, Governance.MAX_GOVERNORS));
    }

    private long allocatedForANonMember() {
        AccountId nonMember = account("stranger");
        Ready ready =
                new Ready(new Readiness(key("stranger"), node("stranger"), 0, Hash.ZERO, harness.now(), Bytes.EMPTY));
        return Allocation.during(() -> assertReverts(NotExpected.class, nonMember, ready));
    }

    private void proposeChanges(int count) throws ContractRevert {
        EncodedCall change = new EncodedCall(
                GovernanceContract.ID.name(), new GovernanceContract().codec().encode(new Change.SetDelay(1)));
        Proposal proposal = Proposal.of(0, harness.now().plusSeconds(3_600), Collections.nCopies(count, change));
        harness.call(account(PROPOSER), new Propose(proposal));
    }

    @Test
    void aKeyThatNoProposalNamesMakesANodeTryNoChange() throws ContractRevert {
        proposeChanges(1);
        long withOneChange = allocatedForANonMember();

        proposeChanges(Proposal.MAX_CALLS);

        assertThat(allocatedForANonMember()).isLessThan(withOneChange * 5 / 4);
    }
}
