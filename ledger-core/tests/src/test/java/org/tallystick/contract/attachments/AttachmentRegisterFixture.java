package org.tallystick.contract.attachments;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.example.desks.BillDesk;
import org.example.desks.NoteDesk;
import org.junit.jupiter.api.BeforeEach;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Deposit;
import org.tallystick.contract.Deposit.DataClass;
import org.tallystick.contract.Deposit.DepositTerms;
import org.tallystick.contract.GovernedHarnessFixture;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.approvals.ApprovalsContract;
import org.tallystick.contract.attachments.AttachmentRecords.CheckIn;
import org.tallystick.contract.attachments.AttachmentRecords.Confirm;
import org.tallystick.contract.attachments.AttachmentRecords.CustodianTasksOf;
import org.tallystick.contract.attachments.AttachmentRecords.EntryOf;
import org.tallystick.contract.attachments.AttachmentRecords.Erase;
import org.tallystick.contract.attachments.AttachmentRecords.OrderInTurn;
import org.tallystick.contract.attachments.AttachmentRecords.Registration;
import org.tallystick.contract.attachments.AttachmentRecords.SetClass;
import org.tallystick.contract.attachments.AttachmentRecords.StoreMark;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.TransactionSignature;
import org.tallystick.testkit.MockSigner;

/**
 * The base of tests of the register. The town has two classes, bills with a cancellation period and notes without. Both
 * name the nodes of the town, its neighbour and the archive; the archive has not consented.
 */
abstract class AttachmentRegisterFixture extends GovernedHarnessFixture {
    static final DataClass BILLS = new DataClass("town", "bills");
    static final DataClass NOTES = new DataClass("town", "notes");
    static final Duration PERIOD = Duration.ofDays(2);
    static final Duration TERM = Duration.ofDays(365);
    static final String KIND = "Bill";

    private static final RecordContract[] CONTRACTS = {
        new AttachmentsContract(),
        new AccessContract(),
        new MembersContract(),
        new ApprovalsContract(),
        new BillDesk(),
        new NoteDesk()
    };

    /** A controller of the town. */
    final AccountId officer = account("officer");

    /** Has the role for legal holds in the town. */
    final AccountId court = account("court");

    /** Has no role; the subject and depositor of attachments. */
    final AccountId parent = account("parent");

    AttachmentRegisterFixture() {
        super(
                genesisBuilder("town", "archive")
                        .closedNetwork()
                        .contract(AttachmentsContract.ID, 1)
                        .contract(ApprovalsContract.ID, 1),
                CONTRACTS);
    }

    @BeforeEach
    void setUpTheTown() throws ContractRevert {
        decide(
                new MembersContract.AdmitOrganisation("neighbour"),
                new MembersContract.AdmitNode("neighbour", node("neighbour")),
                new MembersContract.AdmitAccount("town", parent),
                new MembersContract.AdmitAccount("town", officer),
                new MembersContract.AdmitAccount("town", court),
                role(AttachmentsContract.CONTROLLER, officer, "town"),
                role(AttachmentsContract.LEGAL_HOLD, court, "town"),
                namingAllNodes(BILLS, (int) PERIOD.toHours()),
                namingAllNodes(NOTES, 0));
        checkIn("town", "town");
        checkIn("neighbour", "town");
    }

    private static SetClass namingAllNodes(DataClass dataClass, int cancellationHours) {
        return new SetClass(
                dataClass,
                (int) TERM.toDays(),
                cancellationHours,
                List.of(key("town"), key("neighbour"), key("archive")));
    }

    void setClass(DataClass dataClass, int cancellationHours) throws ContractRevert {
        decide(namingAllNodes(dataClass, cancellationHours));
    }

    static StoreMark mark(String store, long generation) {
        return new StoreMark(Sha256.hash(Bytes.utf8(store)), generation);
    }

    void checkIn(String node, String... holdsFor) throws ContractRevert {
        harness.call(account(node), new CheckIn(mark(node, 5), false, List.of(holdsFor)));
    }

    /** Terms of the parent's attachment that are valid for the next call only, so no two are equal. */
    DepositTerms terms(DataClass dataClass) {
        return new DepositTerms(KIND, dataClass, parent, parent, Optional.empty(), harness.now());
    }

    /** A deposit with the custody of some nodes. */
    Deposit deposit(DepositTerms terms, String... custodians) {
        byte[] message = new Deposit(terms, Hash.ZERO, List.of())
                .message(GenesisCodec.chainId(genesis))
                .toArray();
        List<TransactionSignature> custody = Stream.of(custodians)
                .map(name -> new TransactionSignature(
                        key(name), MockSigner.of(key(name)).sign(message)))
                .toList();
        return new Deposit(terms, Hash.ZERO, custody);
    }

    /** Registers a deposit according to its terms, and returns its commitment. */
    Hash register(Deposit deposit) throws ContractRevert {
        DepositTerms terms = deposit.terms();
        harness.call(
                terms.depositor(),
                Desks.naming(deposit, terms.kind(), terms.dataClass().name()));
        return deposit.commitment();
    }

    Hash register(DataClass dataClass) throws ContractRevert {
        return register(dataClass, "town", "neighbour");
    }

    Hash register(DataClass dataClass, String... custodians) throws ContractRevert {
        return register(deposit(terms(dataClass), custodians));
    }

    long erase(Hash... commitments) throws ContractRevert {
        return harness.call(officer, new Erase(List.of(commitments)));
    }

    /** The confirmation of a custodian that has executed every active order. */
    Confirm confirmationOfAll() throws ContractRevert {
        long turn =
                harness.query(new CustodianTasksOf(account("town"))).totals().turns();
        return new Confirm(
                turn, harness.query(new OrderInTurn(turn)).orElseThrow().turnHash());
    }

    Registration entry(Hash commitment) throws ContractRevert {
        return harness.query(new EntryOf(commitment)).orElseThrow();
    }

    boolean isErased(Hash commitment) throws ContractRevert {
        return entry(commitment).erasure().isPresent();
    }
}
