package org.tallystick.ballot.internal.trustee;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.tallystick.ballot.contract.PollFixture;
import org.tallystick.ballot.contract.PollRecords.Phase;
import org.tallystick.ballot.contract.TrusteeRecords.Announce;
import org.tallystick.ballot.contract.TrusteeRecords.Message;
import org.tallystick.ballot.contract.internal.Decryptions;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.group.Group;

class ResultSearchTest {
    private static PollFixture poll;
    private static ResultSearch search;

    @BeforeAll
    static void closeAPollWithTwoYesAndOneNo() throws ContractRevert {
        poll = new PollFixture().reach(Phase.OPEN);
        poll.vote(0, 0);
        poll.vote(1, 0);
        poll.vote(2, 1);
        poll.close();
        search = new ResultSearch(new Decryptions(Group.unmetered(), poll.election(), poll.tally()), 3, 3);
    }

    private static Message honest(int trustee) throws ContractRevert {
        return new Message(trustee, poll.decryption(trustee, 0), List.of());
    }

    private static Message forged(int trustee) throws ContractRevert {
        return new Message(trustee, poll.decryption(trustee, 1), List.of());
    }

    @Test
    void aForgedFactorIsLeftOutAtEitherEnd() throws ContractRevert {
        assertThat(search.among(List.of(forged(1), honest(2), honest(3), honest(4))))
                .contains(new Announce(poll.id, List.of(2, 3, 4), List.of(0, 2, 1)));
        assertThat(search.among(List.of(honest(1), honest(2), honest(3), forged(4))))
                .contains(new Announce(poll.id, List.of(1, 2, 3), List.of(0, 2, 1)));
    }

    @Test
    void twoHonestTrusteesGiveNoResult() throws ContractRevert {
        assertThat(search.among(List.of(honest(1), honest(3)))).isEmpty();
        assertThat(search.among(List.of(honest(1), forged(2), honest(3), forged(4))))
                .isEmpty();
    }
}
