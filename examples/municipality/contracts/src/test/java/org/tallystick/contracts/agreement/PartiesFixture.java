package org.tallystick.contracts.agreement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.Optional;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Reason;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contracts.agreement.TermsRecords.AdmitSupplier;
import org.tallystick.contracts.agreement.TermsRecords.AgreementOf;
import org.tallystick.contracts.agreement.TermsRecords.AgreementRow;
import org.tallystick.contracts.agreement.TermsRecords.NumberKind;
import org.tallystick.contracts.agreement.TermsRecords.Particulars;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.TermsRecords.PartyAct;
import org.tallystick.contracts.agreement.TermsRecords.ProposeTerms;
import org.tallystick.contracts.agreement.TermsRecords.PublishParticulars;
import org.tallystick.contracts.agreement.TermsRecords.RelaySupplier;
import org.tallystick.contracts.agreement.TermsRecords.SetYearBudget;
import org.tallystick.contracts.agreement.TermsRecords.SignTerms;
import org.tallystick.contracts.agreement.TermsRecords.SupplierWord;
import org.tallystick.contracts.agreement.TermsRecords.YearBudget;
import org.tallystick.contracts.agreement.TermsRecords.YearBudgetOf;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.testkit.ContractTestHarness;

/** Three members with particulars and budgets, on 10 March 2027. */
abstract class PartiesFixture {
    static final YearMonth JANUARY = YearMonth.of(2027, 1);
    static final YearMonth FEBRUARY = YearMonth.of(2027, 2);
    static final YearMonth MARCH = YearMonth.of(2027, 3);
    static final long YEAR_BUDGET = 20_000_000;
    static final String VAT_NUMBER = "NL001234567B01";
    static final String IBAN = "NL91ABNA0417164300";

    final ContractTestHarness harness = new ContractTestHarness(new Agreement());
    final AccountId thirdParty = harness.account("stranger");
    final AccountId outsideKey = harness.account("outside supplier");
    final Party outside = Party.outside("delft", 17);
    MemberFixture client;
    MemberFixture supplier;
    MemberFixture third;
    private long lastNumber;

    @BeforeEach
    void setUpParties() throws ContractRevert {
        goTo("2027-03-10");
        client = member("delft", 1);
        supplier = member("gouda", 2);
        third = member("leiden", 3);
    }

    private MemberFixture member(String name, int number) throws ContractRevert {
        MemberFixture member = new MemberFixture(harness, name);
        harness.orderAll(
                member.office,
                new PublishParticulars(member.party, 1, particulars(oin(number), VAT_NUMBER)),
                new SetYearBudget(member.party, 2027, Amount.of(YEAR_BUDGET)),
                new SetYearBudget(member.party, 2028, Amount.of(YEAR_BUDGET)));
        return member;
    }

    static String oin(int lastDigit) {
        return "0000000100123456700" + lastDigit;
    }

    static Particulars particulars(String oin, String vatNumber) {
        return new Particulars("Gemeente", "Markt 1", "2611 GS", "Delft", NumberKind.OIN, oin, vatNumber, IBAN);
    }

    static Hash hash(String text) {
        return Sha256.hash(Bytes.utf8(text));
    }

    static void assertReverts(Reason reason, ThrowingCallable call) {
        assertThat(reasonOf(call)).isEqualTo(reason);
    }

    static void assertNeedsRole(String role, ThrowingCallable call) {
        assertThat(reasonOf(call))
                .isInstanceOfSatisfying(
                        AccessContract.MissingRole.class,
                        missing -> assertThat(missing.role()).isEqualTo(role));
    }

    static Reason reasonOf(ThrowingCallable call) {
        return assertThatExceptionOfType(ContractRevert.class)
                .isThrownBy(call)
                .actual()
                .reason()
                .orElseThrow();
    }

    static Instant startOf(String day) {
        return LocalDate.parse(day).atStartOfDay().toInstant(ZoneOffset.UTC);
    }

    void goTo(String day) {
        harness.advanceTo(startOf(day));
    }

    /** The governors stop the contract from now on. */
    void stopFor(Duration time) throws ContractRevert {
        harness.decide(new AccessContract.Stop(
                new AccessContract.Veto("agreement", ""),
                new AccessContract.Halt("", "leak", harness.now().plus(time))));
    }

    long nextNumber() {
        return ++lastNumber;
    }

    Instant soon() {
        return harness.now().plus(Duration.ofMinutes(10));
    }

    /** Terms between the client and the supplier that no other draft has. */
    DraftTerms draft() {
        return new DraftTerms(client.party, supplier.party)
                .with(draft -> draft.wording = hash("wording " + nextNumber()));
    }

    /** The client proposes; returns the id. */
    Hash propose(DraftTerms draft) throws ContractRevert {
        client.order(ProposeTerms.first(client.party, draft.terms()));
        return draft.terms().hash();
    }

    /** The client proposes, and the supplier or the outside supplier signs. */
    Hash agree(DraftTerms draft) throws ContractRevert {
        Hash id = propose(draft);
        SignTerms sign = new SignTerms(draft.supplier, id, 1, id);
        if (draft.supplier.isOutside()) {
            asOutside(outsideKey, sign);
        } else {
            supplier.order(sign);
        }
        return id;
    }

    /** The client proposes the next version, and some members sign it. */
    void amend(Hash id, DraftTerms draft, MemberFixture... signers) throws ContractRevert {
        int version = agreement(id).version() + 1;
        client.order(new ProposeTerms(client.party, id, version, draft.terms()));
        for (MemberFixture signer : signers) {
            signer.order(new SignTerms(signer.party, id, version, draft.terms().hash()));
        }
    }

    void admitOutside() throws ContractRevert {
        client.order(new AdmitSupplier(outside, 1, outsideKey, hash("particulars"), true));
    }

    void asOutside(AccountId key, PartyAct act) throws ContractRevert {
        SupplierWord word = new SupplierWord(act, nextNumber(), soon(), Optional.empty());
        harness.call(thirdParty, new RelaySupplier(harness.sign(key, word)));
    }

    AgreementRow agreement(Hash id) throws ContractRevert {
        return harness.query(new AgreementOf(id)).orElseThrow();
    }

    YearBudget budget(MemberFixture member, int year) throws ContractRevert {
        return harness.query(new YearBudgetOf(member.party, year)).orElseThrow();
    }
}
