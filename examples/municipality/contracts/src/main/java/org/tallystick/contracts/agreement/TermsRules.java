package org.tallystick.contracts.agreement;

import static org.tallystick.contracts.agreement.AgreementChecks.earlier;
import static org.tallystick.contracts.agreement.AgreementChecks.later;
import static org.tallystick.contracts.agreement.AgreementChecks.require;
import static org.tallystick.contracts.agreement.AgreementChecks.requireNone;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.tallystick.contract.ApprovalContext;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.StateReader;
import org.tallystick.contract.approvals.ApprovalsContract.OrderOf;
import org.tallystick.contracts.agreement.TermsRecords.AfterEnd;
import org.tallystick.contracts.agreement.TermsRecords.AgreementRow;
import org.tallystick.contracts.agreement.TermsRecords.AgreementTerms;
import org.tallystick.contracts.agreement.TermsRecords.BothSides;
import org.tallystick.contracts.agreement.TermsRecords.DeclineTerms;
import org.tallystick.contracts.agreement.TermsRecords.EndAgreement;
import org.tallystick.contracts.agreement.TermsRecords.NoSuchProposal;
import org.tallystick.contracts.agreement.TermsRecords.NotAParty;
import org.tallystick.contracts.agreement.TermsRecords.OutOfDate;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.TermsRecords.PartyAct;
import org.tallystick.contracts.agreement.TermsRecords.ProposalsOpen;
import org.tallystick.contracts.agreement.TermsRecords.ProposeTerms;
import org.tallystick.contracts.agreement.TermsRecords.RelaySupplier;
import org.tallystick.contracts.agreement.TermsRecords.SignTerms;
import org.tallystick.contracts.agreement.TermsRecords.Termination;
import org.tallystick.contracts.agreement.TermsRecords.TermsConsent;
import org.tallystick.contracts.agreement.TermsRecords.TermsId;
import org.tallystick.contracts.agreement.TermsRecords.TermsSigned;
import org.tallystick.contracts.agreement.TermsRecords.TermsState;
import org.tallystick.contracts.agreement.TermsRecords.TermsVersion;
import org.tallystick.contracts.agreement.TermsRecords.VatCategory;
import org.tallystick.contracts.agreement.TermsRecords.VatNumberNeeded;
import org.tallystick.contracts.agreement.TermsRecords.WorkTotals;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;

/** The calls of {@link Agreement} that propose, sign, decline and terminate terms. */
record TermsRules(
        AgreementTables tables, Signatories signatories, AmendmentCheck amendments, WorkStatementStore works) {
    /** The maximum number of open proposals from one party to another. */
    static final int MAX_PROPOSALS = 64;

    private static final String DECLINE = "decline";

    void propose(ProposeTerms call, CallContext context) throws ContractRevert {
        AgreementTerms terms = call.terms();
        Signatories.requireOffice(context, call.by().host(), terms.maximum());
        requireNone(terms.fault());
        TermsId id = new TermsId(call.agreement(), call.version());
        Optional<Party> leaving = Optional.empty();
        if (call.version() == 1) {
            createAgreement(context, call.agreement(), terms);
        } else {
            AgreementRow row = tables.agreement(context, call.agreement());
            require(call.version() == row.version() + 1, new OutOfDate());
            require(proposal(context, id).isEmpty(), new ProposalsOpen());
            require(isParty(row, call.by()), new NotAParty());
            leaving = amendments.check(context, call.agreement(), row, terms);
        }
        TermsVersion proposal = new TermsVersion(
                terms, terms.hash(), TermsState.PROPOSED, leaving, List.of(consent(context, call.by())));
        require(!call.by().isOutside() && proposal.signers().contains(call.by()), new NotAParty());
        requireBillable(context, terms);
        countProposal(context, proposal, 1);
        tables.versions().put(context, id, proposal);
    }

    private void createAgreement(CallContext context, Hash id, AgreementTerms terms) throws ContractRevert {
        require(id.equals(terms.hash()) && tables.agreements().get(context, id).isEmpty(), new OutOfDate());
        AgreementRow row = new AgreementRow(
                terms.client(),
                terms.supplier(),
                TermsState.PROPOSED,
                0,
                terms.firstDay(),
                terms.lastDay(),
                Optional.empty(),
                terms.maximum(),
                WorkTotals.NONE,
                context.stoppedFor(context.timestamp()));
        tables.agreements().put(context, id, row);
    }

    /** Checks that both parties have the details that EN 16931 requires on an invoice in this VAT category. */
    private void requireBillable(StateReader state, AgreementTerms terms) throws ContractRevert {
        VatCategory category = terms.vat().category();
        boolean clientHasNumber = tables.profile(state, terms.client()).hasVatNumber();
        boolean supplierHasNumber = tables.profile(state, terms.supplier()).hasVatNumber();
        require(supplierHasNumber || category == VatCategory.O, new VatNumberNeeded(terms.supplier()));
        require(clientHasNumber || category != VatCategory.AE, new VatNumberNeeded(terms.client()));
    }

    private void countProposal(CallContext context, TermsVersion proposal, int change) throws ContractRevert {
        Party proposer = proposal.consents().get(0).party();
        for (Party other : proposal.signers()) {
            if (!other.equals(proposer)) {
                long open = tables.add(context, AgreementHashes.proposals(proposer, other), change);
                require(open <= MAX_PROPOSALS, new ProposalsOpen());
            }
        }
    }

    void asMember(PartyAct act, CallContext context) throws ContractRevert {
        if (act instanceof DeclineTerms) {
            Signatories.requireClerkOrOffice(context, act.by());
        } else {
            Signatories.requireOffice(context, act.by().host(), Amount.ZERO);
        }
        require(!act.by().isOutside(), new NotAParty());
        execute(context, act);
    }

    void asOutsideSupplier(RelaySupplier call, CallContext context) throws ContractRevert {
        PartyAct act = context.accept(call.signed()).act();
        signatories.outsideSupplier(context, act.by(), call.signed().signer());
        execute(context, act);
    }

    private void execute(CallContext context, PartyAct act) throws ContractRevert {
        if (act instanceof SignTerms sign) {
            sign(context, sign);
        } else if (act instanceof DeclineTerms decline) {
            decline(context, decline);
        } else if (act instanceof EndAgreement notice) {
            terminate(context, notice);
        }
    }

    private void sign(CallContext context, SignTerms call) throws ContractRevert {
        TermsId id = new TermsId(call.agreement(), call.version());
        TermsVersion proposal = requireProposal(context, id, call.hash(), call.by());
        require(proposal.awaits(call.by()), new NoSuchProposal());
        // The other party could propose the same terms again and execute an order that predates the decline.
        context.approvals().requireNotSuperseded(DECLINE, tables.versions().stateKey(id));
        if (!call.by().isOutside()) {
            Signatories.requireOffice(
                    context, call.by().name(), proposal.terms().maximum());
            requireOtherKeys(context, proposal);
        }
        if (call.version() > 1) {
            amendments.check(context, call.agreement(), tables.agreement(context, call.agreement()), proposal.terms());
        }
        List<TermsConsent> consents = new ArrayList<>(proposal.consents());
        consents.add(consent(context, call.by()));
        boolean isComplete = consents.size() == proposal.signers().size();
        TermsState state = isComplete ? TermsState.SIGNED : TermsState.PROPOSED;
        tables.versions()
                .put(context, id, new TermsVersion(proposal.terms(), call.hash(), state, proposal.leaving(), consents));
        if (isComplete) {
            countProposal(context, proposal, -1);
            works.outdate(context, call.agreement());
            putAgreement(context, call.agreement(), TermsState.SIGNED, call.version(), proposal.terms());
            context.emit(new TermsSigned(call.agreement(), call.version()));
        }
    }

    /** Checks that no key signed both this call's order and another party's order. */
    private static void requireOtherKeys(CallContext context, TermsVersion proposal) throws ContractRevert {
        List<AccountId> own = keysOfOrder(context, orderOf(context));
        for (TermsConsent earlier : proposal.consents()) {
            List<AccountId> others = keysOfOrder(context, earlier.order());
            require(own.stream().noneMatch(key -> others.contains(key)), new BothSides());
        }
    }

    private static List<AccountId> keysOfOrder(StateReader state, Hash id) throws ContractRevert {
        return state.query(new OrderOf(id))
                .map(order -> List.of(
                        order.preparer().account(),
                        order.approver().orElseThrow().account()))
                .orElse(List.of());
    }

    private void decline(CallContext context, DeclineTerms call) throws ContractRevert {
        TermsId id = new TermsId(call.agreement(), call.version());
        TermsVersion proposal = requireProposal(context, id, call.hash(), call.by());
        TermsVersion declined = new TermsVersion(
                proposal.terms(), proposal.hash(), TermsState.DECLINED, proposal.leaving(), proposal.consents());
        tables.versions().put(context, id, declined);
        context.approvals().recordAction(DECLINE, tables.versions().stateKey(id));
        countProposal(context, proposal, -1);
        if (call.version() == 1) {
            putAgreement(context, call.agreement(), TermsState.DECLINED, 0, proposal.terms());
        }
    }

    private void terminate(CallContext context, EndAgreement call) throws ContractRevert {
        AgreementRow row = tables.agreement(context, call.agreement());
        require(isParty(row, call.by()), new NotAParty());
        AgreementTerms terms = tables.terms(context, call.agreement(), row.version());
        LocalDate lastDay = later(call.lastDay(), context.today().plusDays(terms.noticeDays()));
        require(lastDay.isBefore(row.lastDay()), new AfterEnd(row.lastDay()));
        AgreementRow ending = new AgreementRow(
                row.client(),
                row.supplier(),
                row.state(),
                row.version(),
                row.firstDay(),
                lastDay,
                Optional.of(new Termination(call.by(), lastDay, context.timestamp())),
                row.maximum(),
                row.totals(),
                row.stopped());
        tables.agreements().put(context, call.agreement(), ending);
    }

    private void putAgreement(CallContext context, Hash id, TermsState state, int version, AgreementTerms terms) {
        AgreementRow old = tables.agreements().get(context, id).orElseThrow();
        AgreementRow row = new AgreementRow(
                terms.client(),
                terms.supplier(),
                state,
                version,
                terms.firstDay(),
                earlier(terms.lastDay(), old.notice().map(Termination::lastDay).orElse(terms.lastDay())),
                old.notice(),
                terms.maximum(),
                old.totals(),
                old.stopped());
        tables.agreements().put(context, id, row);
    }

    private Optional<TermsVersion> proposal(StateReader state, TermsId id) {
        return tables.versions().get(state, id).filter(version -> version.state() == TermsState.PROPOSED);
    }

    private TermsVersion requireProposal(StateReader state, TermsId id, Hash hash, Party by) throws ContractRevert {
        TermsVersion proposal = proposal(state, id)
                .filter(version -> version.hash().equals(hash))
                .orElseThrow(() -> new ContractRevert(new NoSuchProposal()));
        require(proposal.signers().contains(by), new NotAParty());
        return proposal;
    }

    private static boolean isParty(AgreementRow row, Party party) {
        return row.client().equals(party) || row.supplier().equals(party);
    }

    private TermsConsent consent(CallContext context, Party party) throws ContractRevert {
        if (!party.isOutside()) {
            new Acknowledgers(tables).recordSigner(context, party);
        }
        return new TermsConsent(
                party, party.isOutside() ? context.transactionId() : orderOf(context), context.timestamp());
    }

    private static Hash orderOf(CallContext context) {
        return context.approvals()
                .order()
                .map(ApprovalContext.ApprovedOrder::id)
                .orElse(context.transactionId());
    }
}
