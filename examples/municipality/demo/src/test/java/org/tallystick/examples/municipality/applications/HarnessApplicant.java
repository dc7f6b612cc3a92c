package org.tallystick.examples.municipality.applications;

import java.util.List;
import java.util.Optional;
import org.tallystick.application.Operation;
import org.tallystick.contract.Blob;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.examples.municipality.BenefitApplication.Income;
import org.tallystick.examples.municipality.HarnessPeople;
import org.tallystick.examples.municipality.HarnessTown;
import org.tallystick.examples.municipality.applications.ApplicationOperations.ApplicationForm;
import org.tallystick.examples.municipality.applications.ApplicationOperations.ApplicationView;
import org.tallystick.examples.municipality.applications.ApplicationOperations.ApplyForBenefits;
import org.tallystick.examples.municipality.applications.ApplicationOperations.MyApplications;
import org.tallystick.examples.municipality.applications.ApplicationOperations.MyProspects;
import org.tallystick.examples.municipality.applications.ApplicationOperations.OutcomeView;
import org.tallystick.examples.municipality.demo.FakePerson;
import org.tallystick.examples.municipality.demo.SampleEvidence;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** A resident who has signed in at a {@link HarnessTown}. */
record HarnessApplicant(HarnessTown town, FakePerson person, AccountId key) {
    /** 100% of the harness's norm for a single person. */
    static final Income LOW_INCOME = new Income(140_000, /* hasPartner= */ false);

    static HarnessApplicant signIn(HarnessTown town, FakePerson person) {
        return new HarnessApplicant(town, person, town.signIn(person.bsn()));
    }

    static ApplicationForm form(Income income, Scheme... schemes) {
        Blob payslip = Blob.of(Bytes.wrap(SampleEvidence.payslip("a resident")));
        return new ApplicationForm(List.of(schemes), income, HarnessPeople.IBAN, "", false, List.of(payslip));
    }

    <R> R call(Operation<R> operation) {
        return town.call(key, operation);
    }

    void rejects(String reason, Operation<?> operation) {
        HarnessTown.assertRejected(reason, () -> call(operation));
    }

    Hash apply(Scheme... schemes) {
        return call(new ApplyForBenefits(form(LOW_INCOME, schemes)));
    }

    ApplicationView latest() {
        return call(new MyApplications()).get(0);
    }

    List<String> prospects() {
        return describe(call(new MyProspects(Optional.of(LOW_INCOME))).outcomes());
    }

    List<String> decision() {
        return describe(latest().decisions().get(0).outcomes());
    }

    /** Describes each outcome as the name, and the units or the ground. */
    static List<String> describe(List<OutcomeView> outcomes) {
        return outcomes.stream()
                .map(outcome -> outcome.name() + " "
                        + outcome.refusal()
                                .map(Enum::name)
                                .orElseGet(() -> Long.toString(
                                        outcome.amount().orElseThrow().units().units())))
                .toList();
    }
}
