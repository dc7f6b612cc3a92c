package org.tallystick.contract.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Reason;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contract.store.KeyValueContract.AcceptOwner;
import org.tallystick.contract.store.KeyValueContract.Put;
import org.tallystick.contract.store.KeyValueContract.SetOpen;
import org.tallystick.contract.store.KeyValueContract.SetOwner;
import org.tallystick.contract.store.KeyValueContract.SetWriter;
import org.tallystick.contract.store.StoreRecords.NotAWriter;
import org.tallystick.contract.store.StoreRecords.NotOwnedBy;
import org.tallystick.contract.store.StoreRecords.OwnerNotAccepted;
import org.tallystick.contract.store.StoreRecords.TransferNotAccepted;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.testkit.ContractTestHarness;

/** A write lands in another organisation's log or store only after its sender has accepted the owner. */
class OwnerAcceptanceTest {
    private static final Put PUT = new Put("prices", "tea", "120");

    private final ContractTestHarness harness = new ContractTestHarness();
    private final AccountId owner = harness.admit(harness.account("owner"), "breda");
    private final AccountId colleague = harness.admit(harness.account("colleague"), "breda");
    private final AccountId writer = harness.admit(harness.account("writer"), "assen");
    private final AccountId third = harness.admit(harness.account("third"), "cuijk");
    private final Reason notAccepted = new OwnerNotAccepted("prices", owner, Optional.of("breda"));

    @BeforeEach
    void takeTheNameAndOpenIt() throws ContractRevert {
        harness.call(owner, new SetOpen("prices", true));
        harness.call(owner, new LogContract.SetOpen("prices", true));
    }

    private void assertReverts(AccountId sender, Call<?> call, Reason reason) {
        assertThatExceptionOfType(ContractRevert.class)
                .isThrownBy(() -> harness.call(sender, call))
                .satisfies(revert -> assertThat(revert.reason()).contains(reason));
    }

    @Test
    void everyKindOfWriteFailsAndNamesTheOwner() throws ContractRevert {
        harness.call(owner, new SetWriter("prices", writer, true));
        Bytes nonce = Bytes.wrap(new byte[StoreRecords.NONCE_SIZE]);
        Content content = Content.of("120");
        var write = new KeyValueContract.Write("tea", Optional.of(content), Optional.empty());
        var entry = new LogContract.NewEntry(content, Optional.empty());

        for (Call<?> call : List.of(
                PUT,
                new KeyValueContract.Delete("prices", "tea", Optional.empty()),
                new KeyValueContract.WriteAll("prices", List.of(write), nonce, Optional.empty()),
                new LogContract.Append("prices", "120"),
                new LogContract.AppendAll("prices", List.of(entry), nonce, Optional.empty()))) {
            assertReverts(writer, call, notAccepted);
        }
    }

    @Test
    void anAcceptanceCoversOneAccountAndOneStore() throws ContractRevert {
        harness.call(owner, new SetOpen("stock", true));

        harness.call(writer, new AcceptOwner("prices", owner));

        assertThat(harness.call(writer, PUT)).isOne();
        assertThat(harness.call(writer, PUT)).isEqualTo(2);
        assertReverts(third, PUT, notAccepted);
        assertReverts(writer, new LogContract.Append("prices", "120"), notAccepted);
        assertReverts(writer, new Put("stock", "tea", "1"), new OwnerNotAccepted("stock", owner, Optional.of("breda")));
    }

    @Test
    void anAcceptanceGivesNoPermission() throws ContractRevert {
        harness.call(owner, new SetOpen("prices", false));
        harness.call(writer, new AcceptOwner("prices", owner));

        assertReverts(writer, PUT, new NotAWriter("prices", writer, owner));
    }

    @Test
    void onlyTheActualOwnerCanBeAccepted() {
        assertReverts(writer, new AcceptOwner("prices", third), new NotOwnedBy("prices", third));
        assertReverts(writer, new AcceptOwner("free", third), new NotOwnedBy("free", third));
    }

    @Test
    void theOwnersOrganisationNeedsNoAcceptance() throws ContractRevert {
        assertThat(harness.call(colleague, PUT)).isOne();
    }

    @Test
    void aReservedNameNamesItsOwner() throws ContractRevert {
        String name = owner + "/prices";
        harness.call(owner, new SetOpen(name, true));

        assertThat(harness.call(writer, new Put(name, "tea", "120"))).isOne();
    }

    @Test
    void anAcceptanceLastsWhileTheStoreStaysInTheOwnersOrganisation() throws ContractRevert {
        harness.call(writer, new AcceptOwner("prices", owner));
        harness.call(owner, new SetOwner("prices", colleague));
        assertThat(harness.call(writer, PUT)).isOne();

        harness.call(third, new AcceptOwner("prices", colleague));
        harness.call(colleague, new SetOwner("prices", third));

        assertReverts(writer, PUT, new OwnerNotAccepted("prices", third, Optional.of("cuijk")));
        assertThat(harness.call(colleague, new Put("prices", "milk", "90"))).isEqualTo(2);
    }

    @Test
    void anAcceptanceOutlastsTheRemovalOfTheFormerOwner() throws ContractRevert {
        harness.call(writer, new AcceptOwner("prices", owner));
        harness.call(owner, new SetOwner("prices", colleague));

        harness.decide(new MembersContract.RemoveAccount("breda", owner));

        assertThat(harness.call(writer, PUT)).isOne();
    }

    @Test
    void anOrganisationGainsNoAcceptanceByAdmittingAFormerOwner() throws ContractRevert {
        harness.call(writer, new AcceptOwner("prices", owner));
        harness.call(third, new AcceptOwner("prices", owner));
        harness.call(owner, new SetOwner("prices", third));
        harness.decide(new MembersContract.RemoveAccount("breda", owner));

        harness.grant(third, MembersContract.GATEKEEPER, "cuijk");
        harness.call(third, new MembersContract.AdmitAccount("cuijk", owner));

        assertReverts(writer, PUT, new OwnerNotAccepted("prices", third, Optional.of("cuijk")));
    }

    @Test
    void aLaterOrganisationWithTheOwnersNameIsNotAccepted() throws ContractRevert {
        harness.call(writer, new AcceptOwner("prices", owner));
        harness.call(owner, new SetOwner("prices", colleague));
        harness.decide(new MembersContract.RemoveOrganisation("breda"));

        AccountId successor = harness.admit(harness.account("successor"), "breda");
        harness.decide(new SetOwner("prices", successor));

        assertReverts(writer, PUT, new OwnerNotAccepted("prices", successor, Optional.of("breda")));
    }

    @Test
    void aStoreCannotBeForcedOnAnAccount() {
        assertReverts(owner, new SetOwner("prices", writer), new TransferNotAccepted("prices", writer, owner));
    }

    @Test
    void theGovernorsReassignANameWithoutAcceptance() throws ContractRevert {
        harness.decide(new SetOwner("prices", writer));

        assertThat(harness.call(writer, PUT)).isOne();
    }
}
