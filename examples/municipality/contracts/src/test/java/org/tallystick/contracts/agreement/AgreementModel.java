package org.tallystick.contracts.agreement;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.tallystick.contracts.agreement.InvoiceRecords.IssueInvoice;
import org.tallystick.contracts.agreement.TermsRecords.AgreementTerms;
import org.tallystick.contracts.agreement.TermsRecords.BudgetYear;
import org.tallystick.contracts.agreement.TermsRecords.EndAgreement;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.TermsRecords.ProposeTerms;
import org.tallystick.contracts.agreement.TermsRecords.SignTerms;
import org.tallystick.contracts.agreement.TermsRecords.SigningLimits;
import org.tallystick.contracts.agreement.WorkRecords.AcceptBySilence;
import org.tallystick.contracts.agreement.WorkRecords.AnnounceSilence;
import org.tallystick.contracts.agreement.WorkRecords.ScheduledWorkCall;
import org.tallystick.contracts.agreement.WorkRecords.WorkDecision;
import org.tallystick.contracts.agreement.WorkRecords.WorkEntry;
import org.tallystick.contracts.agreement.WorkRecords.WorkState;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;

/**
 * The second books of {@link AgreementSimulation}. They learn only which calls have succeeded and who signed them, and fail when that
 * should not have been possible. They read nothing of the contract.
 */
final class AgreementModel {
    final Map<Hash, DealModel> deals = new LinkedHashMap<>();
    final Map<Hash, WorkStatementModel> works = new LinkedHashMap<>();
    final Map<BudgetYear, Long> budgets = new LinkedHashMap<>();
    /** The function of each key of staff who have not left, and its party. */
    final Map<AccountId, Map.Entry<String, Party>> staff = new LinkedHashMap<>();

    boolean isOutsideSuspended;
    private final AccountId outsideKey;

    AgreementModel(AccountId outsideKey) {
        this.outsideKey = outsideKey;
    }

    void proposed(ProposeTerms call) {
        DealModel deal = deals.computeIfAbsent(call.agreement(), DealModel::new);
        assertThat(deal.proposal).isEmpty();
        deal.proposal = Optional.of(call.terms());
        Set<Party> parties =
                new LinkedHashSet<>(List.of(call.terms().client(), call.terms().supplier()));
        if (!deal.versions.isEmpty()) {
            parties.addAll(List.of(deal.terms().client(), deal.terms().supplier()));
        }
        assertThat(parties.remove(call.by())).as("the proposer is a party").isTrue();
        deal.awaited.clear();
        deal.awaited.addAll(parties);
    }

    void signed(SignTerms call) {
        DealModel deal = deals.get(call.agreement());
        assertThat(deal.awaited.remove(call.by())).as("the signer is awaited").isTrue();
        if (deal.awaited.isEmpty()) {
            deal.versions.add(deal.proposal.orElseThrow());
            deal.proposal = Optional.empty();
            worksOf(deal.id).filter(work -> work.state.isOpen()).forEach(work -> work.state = WorkState.OUTDATED);
        }
    }

    void ended(EndAgreement call, LocalDate today) {
        DealModel deal = deals.get(call.agreement());
        assertThat(call.by()).isIn(deal.terms().client(), deal.terms().supplier());
        deal.noticeEnd = Collections.max(
                List.of(call.lastDay(), today.plusDays(deal.terms().noticeDays())));
    }

    void prepared(WorkEntry entry, AccountId key, LocalDate today) {
        DealModel deal = deals.get(entry.agreement());
        WorkStatementModel work = new WorkStatementModel(
                entry, deal.versions.get(entry.version() - 1), entry.credits().map(works::get));
        if (entry.isCredit()) {
            assertThat(work.lowers.orElseThrow().state).isEqualTo(WorkState.BILLED);
        } else {
            assertThat(entry.version()).isEqualTo(deal.versions.size());
            assertThat(entry.period().atDay(1)).isBeforeOrEqualTo(today).isBeforeOrEqualTo(deal.lastDay());
        }
        for (WorkStatementModel rival : worksOf(deal.id)
                .filter(other -> other.place().equals(work.place()))
                .toList()) {
            assertThat(rival.state.isOpen() || rival.spent() > 0)
                    .as("stated twice")
                    .isFalse();
            if (rival.state == WorkState.DISPUTED || rival.state == WorkState.OUTDATED) {
                rival.state = WorkState.CORRECTED;
            }
        }
        requireOf(work.terms.supplier(), key);
        work.signers.add(key);
        work.state = work.terms.supplier().isOutside() ? WorkState.APPROVED : WorkState.PREPARED;
        works.put(entry.id(), work);
    }

    void decided(WorkStatementModel work, WorkDecision decision, AccountId key) {
        boolean isSuppliers = decision == WorkDecision.APPROVE || decision == WorkDecision.WITHDRAW;
        requireOf(isSuppliers ? work.terms.supplier() : work.terms.client(), key);
        assertThat(isSuppliers || work.state.awaitsClient()).isTrue();
        switch (decision) {
            case APPROVE -> {
                requireMandate(work, key, mandatesFor(work).supplierMandates());
                move(work, WorkState.PREPARED, WorkState.APPROVED);
            }
            case ACCEPT -> {
                requireMandate(work, key, mandatesFor(work).clientMandates());
                work.lowers.ifPresent(lowered -> lowered.takeCredit(work));
                work.state = work.lowers.isPresent() ? WorkState.BILLED : WorkState.ACCEPTED;
                work.isSilent = false;
            }
            case WITHDRAW, DISPUTE -> {
                assertThat(work.state).isNotIn(WorkState.ACCEPTED, WorkState.BILLED);
                work.state = isSuppliers ? WorkState.WITHDRAWN : WorkState.DISPUTED;
            }
        }
    }

    /** Applies a scheduled call; the time is on the clock that excludes emergency stops. */
    void ran(ScheduledWorkCall dueCall, Instant running) {
        if (dueCall instanceof AnnounceSilence notice) {
            notice.works().stream().map(works::get).forEach(work -> noticed(work, running));
        } else if (dueCall instanceof AcceptBySilence silence) {
            for (WorkStatementModel work :
                    silence.works().stream().map(works::get).toList()) {
                assertThat(running).isAfterOrEqualTo(work.silenceEnds);
                move(work, WorkState.NOTICED, WorkState.ACCEPTED);
            }
        } else if (dueCall instanceof IssueInvoice issue) {
            worksOf(issue.agreement())
                    .filter(work -> work.state == WorkState.ACCEPTED && work.entry.version() == issue.version())
                    .filter(work -> work.entry.period().equals(issue.period()))
                    .forEach(work -> work.state = WorkState.BILLED);
        }
    }

    private void noticed(WorkStatementModel work, Instant running) {
        move(work, WorkState.ACKNOWLEDGED, WorkState.NOTICED);
        work.isSilent = true;
        work.silenceEnds = running.plus(Duration.ofDays(work.terms.silence().days()));
        long silent = worksOf(work.entry.agreement())
                .filter(other -> other.isSilent && other.entry.period().equals(work.entry.period()))
                .mapToLong(other -> other.reserved() + other.spent())
                .sum();
        assertThat(silent).isLessThanOrEqualTo(work.terms.silence().maximum().units());
        assertThat(work.lowers).isEmpty();
    }

    static void move(WorkStatementModel work, WorkState from, WorkState to) {
        assertThat(work.state).isEqualTo(from);
        work.state = to;
    }

    Stream<WorkStatementModel> worksOf(Hash agreement) {
        return works.values().stream().filter(work -> work.entry.agreement().equals(agreement));
    }

    private void requireOf(Party party, AccountId key) {
        if (party.isOutside()) {
            assertThat(key).isEqualTo(outsideKey);
            assertThat(isOutsideSuspended).isFalse();
        } else {
            assertThat(staff.get(key))
                    .as("the signer's function")
                    .isNotNull()
                    .extracting(Map.Entry::getValue)
                    .isEqualTo(party);
        }
    }

    private AgreementTerms mandatesFor(WorkStatementModel work) {
        AgreementTerms now = deals.get(work.entry.agreement()).terms();
        return now.client().equals(work.terms.client()) && now.supplier().equals(work.terms.supplier())
                ? now
                : work.terms;
    }

    private void requireMandate(WorkStatementModel work, AccountId key, SigningLimits limits) {
        Map<String, Amount> mandates =
                Map.of(Agreement.BUDGET_HOLDER, limits.budgetHolder(), Agreement.MANAGER, limits.manager());
        assertThat(work.cents)
                .isLessThanOrEqualTo(mandates.getOrDefault(staff.get(key).getKey(), Amount.ZERO)
                        .units());
        assertThat(work.signers).doesNotContain(key);
        work.signers.add(key);
    }
}
