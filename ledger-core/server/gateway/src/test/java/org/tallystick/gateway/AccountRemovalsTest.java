package org.tallystick.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.api.Ledger;
import org.tallystick.api.Retention;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contract.members.MembersContract.RemoveAccount;
import org.tallystick.contract.members.MembersContract.RemoveOrganisation;
import org.tallystick.fixtures.Grants;
import org.tallystick.fixtures.Town;
import org.tallystick.model.AccountId;

/** Which removals count at a node: {@link org.tallystick.api.LedgerState#isRemoved}. */
@Tag("slow")
@Timeout(120)
class AccountRemovalsTest {
    private static final AccountId CLERK = Town.id(Town.key(30));
    private static final AccountId AUDITOR = Town.id(Town.key(31));

    @TempDir
    Path directory;

    private Ledger ledger;
    private TownMembers members;

    private void open(int protocol) {
        ledger = Town.node(directory, genesis -> genesis.closedNetwork().protocol(protocol))
                .retention(Retention.ofBlocks(Retention.MIN_BLOCKS))
                .open();
        members = new TownMembers(ledger);
    }

    @AfterEach
    void close() {
        ledger.close();
    }

    private boolean isRemoved(AccountId account) {
        return ledger.state().isRemoved(account).join();
    }

    @Test
    void aLedgerWithoutMembersHasNoRemovals() {
        ledger = Town.node(directory).open();

        assertThat(isRemoved(CLERK)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void onlyTheOwnOrganisationsGatekeeperCounts(int protocol) {
        open(protocol);
        members.admitAndRemove(TownMembers.OTHER, CLERK);
        members.admitAndRemove(TownMembers.OTHER, CLERK);
        assertThat(isRemoved(CLERK)).isFalse();

        members.admitAndRemove(TownMembers.OWN, CLERK);
        assertThat(isRemoved(CLERK)).isTrue();

        members.admit(TownMembers.OTHER, CLERK);
        assertThat(isRemoved(CLERK)).as("another member cannot undo it").isTrue();
        members.remove(TownMembers.OTHER, CLERK);
        assertThat(isRemoved(CLERK)).as("a later removal does not hide it").isTrue();

        members.admit(TownMembers.OWN, CLERK);
        assertThat(isRemoved(CLERK)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void theGovernorsRemoveAnAccountThatWasNeverAdmitted(int protocol) {
        open(protocol);
        assertThat(isRemoved(AUDITOR)).isFalse();

        Town.decide(ledger, new RemoveAccount(TownMembers.OTHER, AUDITOR));

        assertThat(isRemoved(AUDITOR)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void anOrganisationsRemovalCountsForItsPresentAndFormerAccounts(int protocol) {
        open(protocol);
        members.admit(TownMembers.OTHER, CLERK);
        members.admitAndRemove(TownMembers.OTHER, AUDITOR);
        assertThat(isRemoved(AUDITOR)).isFalse();

        Town.decide(ledger, new RemoveOrganisation(TownMembers.OTHER));
        assertThat(isRemoved(CLERK)).isTrue();
        assertThat(isRemoved(AUDITOR)).isTrue();

        members.admitOther();
        assertThat(isRemoved(CLERK)).as("the name alone restores no account").isTrue();
        members.admit(TownMembers.OTHER, CLERK);
        assertThat(isRemoved(CLERK)).as("nor does its gatekeeper").isTrue();
        Town.decide(ledger, new MembersContract.AdmitAccount(TownMembers.OTHER, CLERK));
        assertThat(isRemoved(CLERK)).isEqualTo(protocol < 3);
        members.remove(TownMembers.OTHER, CLERK);
        assertThat(isRemoved(CLERK)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void aPrunedRemovalOfUnknownOriginCountsOnlyBelowProtocol3(int protocol) {
        open(protocol);
        members.admitAndRemove(TownMembers.OTHER, CLERK);
        long height = ledger.head().height();
        while (ledger.chain().firstRetained() <= height) {
            ledger.account(Town.MUNICIPALITY)
                    .callForOutcome(new Grants.Withdraw(404))
                    .join()
                    .receiptOrThrow();
        }
        members.admitAndRemove(TownMembers.OTHER, AUDITOR);

        assertThat(isRemoved(CLERK)).isEqualTo(protocol < 3);
        assertThat(isRemoved(AUDITOR)).isFalse();
    }
}
