package org.tallystick.contract.attachments;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.example.desks.BillDesk;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.Attachment;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Deposit.DataClass;
import org.tallystick.contract.Personal;
import org.tallystick.contract.Reason;
import org.tallystick.contract.approvals.ApprovalsContract.Office;
import org.tallystick.contract.attachments.AttachmentRecords.AllowReading;
import org.tallystick.contract.attachments.AttachmentRecords.AlreadyErased;
import org.tallystick.contract.attachments.AttachmentRecords.CancelErasure;
import org.tallystick.contract.attachments.AttachmentRecords.CannotCancel;
import org.tallystick.contract.attachments.AttachmentRecords.Custodian;
import org.tallystick.contract.attachments.AttachmentRecords.EntryOf;
import org.tallystick.contract.attachments.AttachmentRecords.Erase;
import org.tallystick.contract.attachments.AttachmentRecords.Expire;
import org.tallystick.contract.attachments.AttachmentRecords.KeepUntil;
import org.tallystick.contract.attachments.AttachmentRecords.OrderStatus;
import org.tallystick.contract.attachments.AttachmentRecords.ReadGrant;
import org.tallystick.contract.attachments.AttachmentRecords.ReceiptOf;
import org.tallystick.contract.attachments.AttachmentRecords.RulesOf;
import org.tallystick.contract.attachments.AttachmentRecords.SetHold;
import org.tallystick.contract.attachments.AttachmentRecords.UnderLegalHold;
import org.tallystick.contract.attachments.AttachmentRecords.UnknownClass;
import org.tallystick.contract.attachments.AttachmentRecords.WrongDeposit;
import org.tallystick.contract.attachments.PartyRecords.InviteParties;
import org.tallystick.contract.attachments.PartyRecords.NeverExpires;
import org.tallystick.contract.attachments.PartyRecords.NotAParty;
import org.tallystick.contract.attachments.PartyRecords.PartiesOf;
import org.tallystick.contract.attachments.PartyRecords.Party;
import org.tallystick.contract.attachments.PartyRecords.SenderHasNoOrganisation;
import org.tallystick.contract.attachments.PartyRecords.SenderLeftOut;
import org.tallystick.contract.attachments.PartyRecords.UnknownParty;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.fixtures.Offers;
import org.tallystick.fixtures.Offers.Price;
import org.tallystick.internal.code.CodePackager;
import org.tallystick.internal.code.ProtocolNeeds;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.model.PublicKey;
import org.tallystick.testkit.ContractTestHarness;

/** The registry's rules for attachments that are visible to their parties. */
class PrivateDataTest {
    private static final Price PRICE = new Price("pallets", 4_711);
    private static final Duration CANCELLATION_PERIOD = Duration.ofDays(3);

    @Personal
    public record Quote(long euros) {}

    private final ContractTestHarness harness = new ContractTestHarness(new Offers(), new BillDesk());
    private final AccountId shipper = gatekeeperOf("shipper");
    private final AccountId receiver = gatekeeperOf("receiver");
    private final AccountId carrier = gatekeeperOf("carrier");

    private AccountId gatekeeperOf(String organisation) {
        AccountId account = harness.admit(harness.account(organisation), organisation);
        return harness.grant(account, MembersContract.GATEKEEPER, organisation);
    }

    private Hash offer(String... parties) throws ContractRevert {
        return harness.call(shipper, new Offers.Offer(Attachment.of(PRICE).visibleTo(parties), true));
    }

    private DataClass classOf(Hash commitment) throws ContractRevert {
        return harness.query(new EntryOf(commitment)).orElseThrow().terms().dataClass();
    }

    private static void assertReverts(ThrowingCallable call, Reason reason) {
        assertThatExceptionOfType(ContractRevert.class)
                .isThrownBy(call)
                .satisfies(revert -> assertThat(revert.reason()).contains(reason));
    }

    private void activate(String organisation) throws ContractRevert {
        harness.advance(CANCELLATION_PERIOD);
        harness.call(carrier, new Expire(organisation));
    }

    @Test
    void onlyTheAdmittedAccountsOfThePartiesRead() throws Exception {
        Hash price = offer("receiver", "shipper");
        AccountId laterClerk = harness.admit(harness.account("clerk"), "receiver");

        assertThat(harness.read(shipper, price, Price.class)).isEqualTo(PRICE);
        assertThat(harness.read(laterClerk, price, Price.class)).isEqualTo(PRICE);
        assertReverts(() -> harness.read(carrier, price, Price.class), new NotAParty());
        assertThat(harness.query(new PartiesOf(price)))
                .extracting(Party::organisation)
                .containsExactly("shipper", "receiver");
        assertThat(harness.query(new RulesOf(classOf(price))).holders())
                .extracting(Custodian::organisation)
                .containsExactly("shipper", "receiver");

        harness.call(receiver, new MembersContract.RemoveAccount("receiver", laterClerk));
        assertReverts(() -> harness.read(laterClerk, price, Price.class), new NotAParty());
    }

    @Test
    void aDataSubjectOfAnotherOrganisationCannotRead() throws Exception {
        Hash price = harness.call(
                shipper, new Offers.Offer(Attachment.of(PRICE).about(carrier).visibleTo("shipper", "receiver"), true));

        assertReverts(() -> harness.read(carrier, price, Price.class), new NotAParty());
    }

    @Test
    void aNewOrganisationWithTheNameAndNodeOfARemovedPartyGetsNothing() throws Exception {
        Hash price = offer("shipper", "receiver");
        PublicKey node = harness.custodians("receiver").get(0);
        harness.decide(new MembersContract.RemoveOrganisation("receiver"));
        assertReverts(() -> offer("shipper", "receiver"), new UnknownParty("receiver"));

        AccountId successor = harness.admit(harness.account("successor"), "receiver");
        harness.decide(new MembersContract.AdmitNode("receiver", new NodeId(node)));
        Hash later = offer("shipper", "receiver");

        assertThat(harness.read(successor, later, Price.class)).isEqualTo(PRICE);
        assertReverts(() -> harness.read(successor, price, Price.class), new NotAParty());
        assertThat(harness.query(new RulesOf(classOf(price))).isHeldBy(node)).isFalse();
        assertThat(harness.query(new PartiesOf(price)))
                .extracting(Party::isMember)
                .containsExactly(true, false);
    }

    @Test
    void thePartiesAreOneToEightMembersThatIncludeTheSender() throws Exception {
        String[] nine = IntStream.range(0, 9)
                .mapToObj(i -> i == 0 ? "shipper" : "member " + "abcdefghk".charAt(i))
                .toArray(String[]::new);
        List.of(nine).subList(1, 8).forEach(this::gatekeeperOf);

        assertThat(harness.query(new PartiesOf(offer(List.of(nine).subList(0, 8).toArray(String[]::new)))))
                .hasSize(8);
        assertThat(harness.query(new PartiesOf(offer("shipper", "shipper")))).hasSize(1);
        assertThatIllegalArgumentException().isThrownBy(() -> offer(nine)).withMessageContaining("at most 8");
        assertThatIllegalArgumentException().isThrownBy(this::offer);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Attachment.of(PRICE).visibleTo("shipper").keptFor("carrier"));
        assertReverts(() -> offer("receiver"), new SenderLeftOut("shipper"));
        assertReverts(() -> offer("shipper", "reciever"), new UnknownParty("reciever"));
    }

    @Test
    void aRecordWithoutARetentionClassNeedsParties() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> harness.call(shipper, new Offers.Offer(Attachment.of(PRICE), true)))
                .withMessageContaining("may see this Price with visibleTo");
    }

    @Test
    void readingAnotherRecordNamesTheRightOne() throws Exception {
        Hash price = offer("shipper", "receiver");

        assertThatThrownBy(() -> harness.read(receiver, price, Quote.class)).hasMessageEndingWith("it is a \"Price\"");
    }

    @Test
    void aLedgerWithoutMembersHasNoParties() {
        ContractTestHarness open = new ContractTestHarness(new Offers());
        Offers.Offer offer = new Offers.Offer(Attachment.of(PRICE).visibleTo(ContractTestHarness.ORGANISATION), true);

        assertReverts(() -> open.call(open.account("alice"), offer), new SenderHasNoOrganisation());
    }

    @Test
    void aSenderThatHasChangedOrganisationCannotUseItsDeposit() throws Exception {
        AccountId clerk = harness.admit(harness.account("clerk"), "shipper");
        Attachment<Price> price = Attachment.of(PRICE).visibleTo("shipper", "receiver");
        assertReverts(() -> harness.call(clerk, new Offers.Offer(price, false)), new Offers.Unwanted());
        harness.admit(clerk, "carrier");

        assertReverts(() -> harness.call(clerk, new Offers.Offer(price, true)), new WrongDeposit());
    }

    @Test
    void itNeverExpiresAndHasNoReadGrants() throws Exception {
        Hash price = offer("shipper", "receiver");
        DataClass parties = classOf(price);
        harness.advance(Duration.ofDays(50_000));
        harness.call(carrier, new Expire(parties.organisation()));
        harness.call(carrier, new Expire("shipper"));

        assertThat(harness.read(receiver, price, Price.class)).isEqualTo(PRICE);
        assertReverts(() -> harness.call(shipper, new KeepUntil(price, harness.now())), new NeverExpires());
        ReadGrant grant = new ReadGrant("driver", "delivery", harness.now().plusSeconds(60));
        assertReverts(() -> harness.call(shipper, new AllowReading(parties, grant)), new UnknownClass(parties));
    }

    @Test
    void eachPartyErasesOnlyItsOwnCopyAfterTheCancellationPeriod() throws Exception {
        Hash price = offer("shipper", "receiver");
        long order = harness.call(receiver, new Erase(List.of(price)));
        harness.call(carrier, new Expire("receiver"));
        assertThat(harness.read(receiver, price, Price.class)).isEqualTo(PRICE);

        activate("receiver");

        assertReverts(() -> harness.read(receiver, price, Price.class), new AlreadyErased(order));
        assertThat(harness.read(shipper, price, Price.class)).isEqualTo(PRICE);
        assertThat(harness.query(new ReceiptOf(order)).orElseThrow().missing())
                .extracting(Custodian::organisation)
                .containsExactly("receiver");
        assertThat(harness.query(new PartiesOf(price)))
                .extracting(Party::erasure)
                .containsExactly(Optional.empty(), Optional.of(order));
    }

    @Test
    void anOrderCannotBeActivatedUnderThePartysIdToReachOtherCopies() throws Exception {
        Hash price = offer("shipper", "receiver");
        long order = harness.call(receiver, new Erase(List.of(price)));

        activate("@" + harness.query(new PartiesOf(price)).get(1).admission());

        assertThat(harness.query(new ReceiptOf(order)).orElseThrow().order().status())
                .isEqualTo(OrderStatus.PENDING);
        assertThat(harness.read(shipper, price, Price.class)).isEqualTo(PRICE);
    }

    @Test
    void onlyAPartysGatekeepersAndControllersEraseOrCancel() throws Exception {
        Hash price = offer("shipper", "receiver");
        offer("shipper", "carrier");
        Erase erase = new Erase(List.of(price));
        AccountId clerk = harness.admit(harness.account("clerk"), "receiver");

        assertReverts(() -> harness.call(carrier, erase), new NotAParty());
        assertThatExceptionOfType(ContractRevert.class).isThrownBy(() -> harness.decide(erase));
        assertThatExceptionOfType(ContractRevert.class).isThrownBy(() -> harness.call(clerk, erase));
        long order = harness.call(harness.grant(clerk, AttachmentsContract.CONTROLLER, "receiver"), erase);
        assertReverts(() -> harness.call(shipper, new CancelErasure(order)), new CannotCancel(order));
        assertReverts(() -> harness.call(carrier, new CancelErasure(order)), new NotAParty());
        harness.call(receiver, new CancelErasure(order));
        activate("receiver");

        assertThat(harness.read(receiver, price, Price.class)).isEqualTo(PRICE);
    }

    @Test
    void aLegalHoldCoversOnlyItsPartysCopy() throws Exception {
        Hash price = offer("shipper", "receiver");
        Erase erase = new Erase(List.of(price));
        SetHold hold = new SetHold(price, "case 7", true);
        long order = harness.call(receiver, erase);
        harness.grant(shipper, AttachmentsContract.LEGAL_HOLD, "shipper");
        harness.grant(carrier, AttachmentsContract.LEGAL_HOLD, "");

        harness.call(shipper, hold);
        activate("receiver");

        assertReverts(() -> harness.call(carrier, hold), new NotAParty());
        assertReverts(() -> harness.call(shipper, erase), new UnderLegalHold(price, "case 7"));
        assertReverts(() -> harness.read(receiver, price, Price.class), new AlreadyErased(order));
    }

    @Test
    void onlyAPartysNodeInvites() {
        assertReverts(() -> harness.call(shipper, new InviteParties("@4,5")), new NotAParty());
    }

    @Test
    void aSetOfPartiesHasOneIdForEachSender() {
        assertThat(Parties.of(7, List.of(9L, 7L, 2L)).id()).isEqualTo("@7,2,9");
        assertThat(Parties.parse("@7,2,9")).contains(new Parties(List.of(7L, 2L, 9L)));
        assertThat(List.of("town", "@", "@7,", "@07", "@7,9,2", "@7,7", "@-1", "@12345678", "@1,2,3,4,5,6,7,8,9"))
                .allMatch(id -> Parties.parse(id).isEmpty());
    }

    @Test
    void aRecordWithoutARetentionClassNeedsProtocol3() {
        // In 0.10.0 the annotation's value has no default, so reading it throws IncompleteAnnotationException.
        assertThat(ProtocolNeeds.problems(CodePackager.of(new Offers()), 2)).isNotEmpty();
        assertThat(ProtocolNeeds.problems(CodePackager.of(new Offers()), 3)).isEmpty();
    }

    @Test
    void aControllersOrdersForPrivateDataDoNotDelayThoseOfTheGovernors() throws Exception {
        Attachment<BillDesk.Bill> bill = Attachment.of(new BillDesk.Bill("rent"));
        harness.call(receiver, new BillDesk.KeepBill(bill));
        Hash kept = bill.commitment();
        harness.decide(new AttachmentRecords.SetClass(classOf(kept), 365, 72, harness.custodians("receiver")));
        harness.decide(new Erase(List.of(kept)));
        harness.advance(Duration.ofHours(1));
        harness.call(receiver, new Erase(List.of(offer("shipper", "receiver"))));

        activate("receiver");

        assertThat(harness.query(new EntryOf(kept)).orElseThrow().erasure()).isPresent();
    }

    @Test
    void aSenderWhosePartyHasErasedItCannotNameItAgain() throws Exception {
        Offers.Offer offer = new Offers.Offer(Attachment.of(PRICE).visibleTo("shipper", "receiver"), true);
        Hash price = harness.call(shipper, offer);
        harness.call(receiver, new Erase(List.of(price)));
        activate("receiver");
        assertThat(harness.call(shipper, offer)).isEqualTo(price);

        long order = harness.call(shipper, new Erase(List.of(price)));
        activate("shipper");

        assertReverts(() -> harness.call(shipper, offer), new AlreadyErased(order));
    }

    @Test
    void anOfficeErasesItsPartysCopyWithFourEyes() throws Exception {
        Office office = new Office("officer", "receiver");
        harness.grant(harness.admit(office.account(), "receiver"), AttachmentsContract.CONTROLLER, "receiver");
        Hash price = offer("shipper", "receiver");

        long order = harness.order(office, new Erase(List.of(price)));
        activate("receiver");

        assertReverts(() -> harness.read(receiver, price, Price.class), new AlreadyErased(order));
        assertThat(harness.read(shipper, price, Price.class)).isEqualTo(PRICE);
    }
}
