package org.tallystick.contracts.agreement;

import static org.tallystick.contracts.agreement.AgreementChecks.isAtMost;
import static org.tallystick.contracts.agreement.AgreementChecks.require;
import static org.tallystick.contracts.agreement.AgreementChecks.requireNone;

import java.util.Optional;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.StateReader;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contracts.agreement.TermsRecords.AdmitSupplier;
import org.tallystick.contracts.agreement.TermsRecords.BelowAccepted;
import org.tallystick.contracts.agreement.TermsRecords.BudgetYear;
import org.tallystick.contracts.agreement.TermsRecords.KeyTaken;
import org.tallystick.contracts.agreement.TermsRecords.NumberTaken;
import org.tallystick.contracts.agreement.TermsRecords.OutOfDate;
import org.tallystick.contracts.agreement.TermsRecords.Particulars;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.TermsRecords.PartyRow;
import org.tallystick.contracts.agreement.TermsRecords.ProfileId;
import org.tallystick.contracts.agreement.TermsRecords.ProfileRow;
import org.tallystick.contracts.agreement.TermsRecords.PublishParticulars;
import org.tallystick.contracts.agreement.TermsRecords.ReinstateSupplier;
import org.tallystick.contracts.agreement.TermsRecords.SetYearBudget;
import org.tallystick.contracts.agreement.TermsRecords.SupplierWithKey;
import org.tallystick.contracts.agreement.TermsRecords.SuspendSupplier;
import org.tallystick.contracts.agreement.TermsRecords.VatNumberNeeded;
import org.tallystick.contracts.agreement.TermsRecords.WrongDates;
import org.tallystick.contracts.agreement.TermsRecords.WrongParties;
import org.tallystick.contracts.agreement.TermsRecords.WrongPrices;
import org.tallystick.contracts.agreement.TermsRecords.YearBudget;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;

/** The calls of {@link Agreement} for company details, budgets and external suppliers. */
record PartyRules(AgreementTables tables) {
    private static final String BUDGET = "budget";

    void publish(PublishParticulars call, CallContext context) throws ContractRevert {
        Party party = call.party();
        if (!context.sender().equals(GovernanceContract.ACCOUNT)) {
            Signatories.requireOffice(context, party.host(), Amount.ZERO);
        }
        require(!party.isOutside(), new WrongParties());
        Particulars particulars = call.particulars();
        requireNone(particulars.fault());
        takeNumber(context, party, particulars);
        ProfileRow profile = new ProfileRow(
                Optional.of(particulars),
                particulars.commitment(Hash.ZERO),
                !particulars.vatNumber().isEmpty(),
                context.timestamp());
        putProfile(context, new ProfileId(party, call.version()), profile, Optional.empty());
    }

    /** A member holds one number at a time, so it can squat on at most one. */
    private void takeNumber(CallContext context, Party party, Particulars particulars) throws ContractRevert {
        Hash number = AgreementHashes.ownerKeyOf(particulars);
        Party owner = tables.holders().get(context, number).orElse(party);
        require(owner.equals(party), new NumberTaken(owner));
        if (tables.parties().get(context, party).isPresent()) {
            Particulars old = tables.profile(context, party).particulars().orElseThrow();
            tables.holders().remove(context, AgreementHashes.ownerKeyOf(old));
        }
        tables.holders().put(context, number, party);
    }

    /** A VAT number cannot be removed, because invoices for already accepted work may need it. */
    private void putProfile(CallContext context, ProfileId id, ProfileRow profile, Optional<AccountId> key)
            throws ContractRevert {
        PartyRow old =
                tables.parties().get(context, id.party()).orElse(new PartyRow(0, Optional.empty(), Optional.empty()));
        require(id.version() == old.version() + 1, new OutOfDate());
        boolean hadVatNumber =
                old.version() > 0 && tables.profile(context, id.party()).hasVatNumber();
        require(profile.hasVatNumber() || !hadVatNumber, new VatNumberNeeded(id.party()));
        tables.profiles().put(context, id, profile);
        tables.parties().put(context, id.party(), new PartyRow(id.version(), key, old.suspended()));
    }

    void setBudget(SetYearBudget call, CallContext context) throws ContractRevert {
        Signatories.requireOffice(context, call.party().host(), call.maximum());
        require(!call.party().isOutside(), new WrongParties());
        require(AgreementTermsValidator.isYear(call.year()), new WrongDates());
        require(isAtMost(call.maximum(), AgreementTermsValidator.MAX_TOTAL), new WrongPrices());
        BudgetYear year = new BudgetYear(call.party(), call.year());
        YearBudget old = tables.budgets().get(context, year).orElse(WorkStatementStore.NO_BUDGET);
        context.approvals().requireNotSuperseded(BUDGET, tables.budgets().stateKey(year));
        context.approvals().recordAction(BUDGET, tables.budgets().stateKey(year));
        Amount taken = old.reserved().plus(old.spent());
        require(isAtMost(taken, call.maximum()), new BelowAccepted(taken));
        tables.budgets().put(context, year, new YearBudget(call.maximum(), old.reserved(), old.spent()));
    }

    void admit(AdmitSupplier call, CallContext context) throws ContractRevert {
        Party party = call.party();
        Signatories.requireOffice(context, party.host(), Amount.ZERO);
        require(party.isOutside(), new WrongParties());
        Signatories.requireNoStaff(context, party, call.key());
        Hash key = AgreementHashes.ownerKeyOf(party.host(), call.key());
        require(tables.holders().get(context, key).orElse(party).equals(party), new KeyTaken());
        tables.holders().put(context, key, party);
        ProfileRow profile =
                new ProfileRow(Optional.empty(), call.commitment(), call.hasVatNumber(), context.timestamp());
        putProfile(context, new ProfileId(party, call.version()), profile, Optional.of(call.key()));
    }

    void suspend(SuspendSupplier call, CallContext context) throws ContractRevert {
        Signatories.requireClerkOrOffice(context, call.party());
        require(call.party().isOutside(), new WrongParties());
        PartyRow row = tables.party(context, call.party());
        PartyRow suspended = new PartyRow(row.version(), row.key(), Optional.of(context.timestamp()));
        tables.parties().put(context, call.party(), suspended);
    }

    void reinstate(ReinstateSupplier call, CallContext context) throws ContractRevert {
        Signatories.requireOffice(context, call.party().host(), Amount.ZERO);
        PartyRow row = tables.party(context, call.party());
        require(row.suspended().equals(Optional.of(call.suspended())), new OutOfDate());
        tables.parties().put(context, call.party(), new PartyRow(row.version(), row.key(), Optional.empty()));
    }

    Optional<Party> supplierWithKey(SupplierWithKey query, StateReader state) {
        return tables.holders()
                .get(state, AgreementHashes.ownerKeyOf(query.host().name(), query.key()))
                .filter(party ->
                        tables.parties().get(state, party).orElseThrow().key().equals(Optional.of(query.key())));
    }
}
