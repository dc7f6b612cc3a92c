package org.tallystick.contracts.agreement;

import static org.tallystick.contracts.agreement.AgreementChecks.require;
import static org.tallystick.contracts.agreement.AgreementChecks.running;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Signed;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.StateReader;
import org.tallystick.contracts.agreement.CareRecords.CareConsent;
import org.tallystick.contracts.agreement.CareRecords.CareKey;
import org.tallystick.contracts.agreement.CareRecords.CaseBilled;
import org.tallystick.contracts.agreement.CareRecords.CaseBilling;
import org.tallystick.contracts.agreement.CareRecords.CaseOf;
import org.tallystick.contracts.agreement.CareRecords.CaseRow;
import org.tallystick.contracts.agreement.CareRecords.CaseStanding;
import org.tallystick.contracts.agreement.CareRecords.CreditCareWhole;
import org.tallystick.contracts.agreement.CareRecords.FileConsents;
import org.tallystick.contracts.agreement.CareRecords.FileNotice;
import org.tallystick.contracts.agreement.CareRecords.FileWord;
import org.tallystick.contracts.agreement.CareRecords.NoMothersConsent;
import org.tallystick.contracts.agreement.CareRecords.NoticeAge;
import org.tallystick.contracts.agreement.CareRecords.TooFewCases;
import org.tallystick.contracts.agreement.TermsRecords.AgreementTerms;
import org.tallystick.contracts.agreement.TermsRecords.NotAParty;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.WorkRecords.Signoff;
import org.tallystick.contracts.agreement.WorkRecords.WorkEntry;
import org.tallystick.contracts.agreement.WorkRecords.WorkRow;
import org.tallystick.contracts.agreement.WorkRecords.WrongItems;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;

/**
 * The rules of {@link Agreement} for care.
 *
 * <p>Every total has at least {@code minCases} cases that no earlier total had, so no difference of totals is one mother's hours.
 * The only exception repeats a failed statement with exactly its cases. For the same reason a credit takes a whole statement; a
 * correction is set off in a later one, once the mother has signed another log.
 *
 * @param words the midwife of each attestation
 * @param notices when each was filed, on the running clock
 */
record CareRules(
        AgreementTables tables,
        StateMap<CareKey, CaseRow> cases,
        StateMap<CareKey, Hash> words,
        StateMap<CareKey, Instant> notices) {
    private static final int MAX_BILLINGS = 64;

    void fileConsents(FileConsents call, CallContext context) throws ContractRevert {
        for (Signed<CareConsent> signed : call.consents()) {
            CareConsent consent = signed.statement();
            CareKey key = new CareKey(consent.supplier(), consent.careCase());
            requireClerk(context, key);
            Optional<CaseRow> known = cases.get(context, key);
            List<CaseBilling> billings = known.map(CaseRow::billings).orElse(List.of());
            CaseRow row = new CaseRow(consent.recipient(), signed.signer(), consent.log(), billings);
            if (!known.equals(Optional.of(row))) {
                context.accept(signed);
                cases.put(context, key, row);
            }
        }
    }

    void fileAttestation(FileWord call, CallContext context) throws ContractRevert {
        CareKey word = context.accept(call.signed()).word();
        requireClerk(context, word);
        Signoff midwife = Signatories.confirmedPerson(
                context, new Party(word.supplier()), call.signed().signer(), List.of(CareRecords.MIDWIFE));
        words.update(context, word, midwife.person(), first -> first);
    }

    void fileNotice(FileNotice call, CallContext context) throws ContractRevert {
        requireClerk(context, call.notice());
        notices.update(context, call.notice(), running(context, context.timestamp()), first -> first);
    }

    private static void requireClerk(CallContext context, CareKey key) throws ContractRevert {
        require(!key.supplier().isEmpty() && key.supplier().indexOf('/') < 0, new NotAParty());
        context.requireRole(Agreement.CLERK, key.supplier(), Amount.ZERO);
    }

    Duration ageOf(NoticeAge query, StateReader state) {
        return notices.get(state, query.notice())
                .map(filed -> Duration.between(filed, running(state, query.now())))
                .orElse(Duration.ZERO);
    }

    CaseStanding standingOf(CaseOf query, StateReader state) {
        List<CaseBilling> billings =
                cases.get(state, query.careCase()).map(CaseRow::billings).orElse(List.of());
        return new CaseStanding(
                billings.stream().map(CaseBilling::work).reduce((earlier, later) -> later),
                billings.stream()
                        .filter(billing -> WorkStatementStore.occupiesSlot(workOf(state, billing.work())))
                        .toList());
    }

    /** Claims the cases of a work statement (not a credit) that is being prepared. */
    void claim(CallContext context, Hash work, WorkEntry entry, AgreementTerms terms) throws ContractRevert {
        if (terms.minCases() == 0) {
            require(entry.cases().isEmpty(), new WrongItems());
            return;
        }
        List<Hash> ids = entry.cases();
        require(new TreeSet<>(ids).size() == ids.size(), new CaseBilled());
        List<Optional<Hash>> earlier = new ArrayList<>();
        for (Hash id : ids) {
            earlier.add(claim(context, new CareKey(terms.supplier().name(), id), work, terms.client()));
        }
        long fresh = earlier.stream().filter(Optional::isEmpty).count();
        require(fresh >= terms.minCases() || repeatsFailed(context, earlier), new TooFewCases(terms.minCases()));
    }

    /** Returns the last work statement that referenced the case. */
    private Optional<Hash> claim(CallContext context, CareKey key, Hash work, Party client) throws ContractRevert {
        CaseRow row = cases.get(context, key)
                .filter(filed -> filed.recipient().equals(client.name()))
                .orElseThrow(() -> new ContractRevert(new NoMothersConsent()));
        CaseStanding before = standingOf(new CaseOf(key), context);
        List<CaseBilling> billings = new ArrayList<>(before.standing());
        for (CaseBilling billing : billings) {
            boolean isOpen = workOf(context, billing.work()).state().isOpen();
            require(!isOpen && !billing.log().equals(row.log()), new CaseBilled());
        }
        require(billings.size() < MAX_BILLINGS, new CaseBilled());
        billings.add(new CaseBilling(work, row.log()));
        cases.put(context, key, new CaseRow(row.recipient(), row.mother(), row.log(), List.copyOf(billings)));
        return before.last();
    }

    private boolean repeatsFailed(StateReader state, List<Optional<Hash>> earlier) {
        if (earlier.isEmpty() || !earlier.stream().allMatch(last -> last.isPresent() && last.equals(earlier.get(0)))) {
            return false;
        }
        WorkRow failed = workOf(state, earlier.get(0).orElseThrow());
        return !WorkStatementStore.occupiesSlot(failed)
                && failed.entry().cases().size() == earlier.size();
    }

    /** Requires a credit that is being prepared to cover the full work statement. */
    static void requireFullCredit(WorkEntry credit, WorkEntry original) throws ContractRevert {
        require(original.cases().isEmpty() || credit.items().equals(original.items()), new CreditCareWhole());
    }

    private WorkRow workOf(StateReader state, Hash id) {
        return tables.works().get(state, id).orElseThrow();
    }
}
