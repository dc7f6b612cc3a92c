package org.tallystick.contracts.agreement;

import static org.tallystick.contracts.agreement.AgreementChecks.isAtMost;
import static org.tallystick.contracts.agreement.AgreementChecks.require;
import static org.tallystick.contracts.agreement.AgreementChecks.running;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.StateReader;
import org.tallystick.contracts.agreement.TermsRecords.Silence;
import org.tallystick.contracts.agreement.TermsRecords.SupplierSuspended;
import org.tallystick.contracts.agreement.WorkRecords.AcceptBySilence;
import org.tallystick.contracts.agreement.WorkRecords.AcknowledgeWork;
import org.tallystick.contracts.agreement.WorkRecords.AnnounceSilence;
import org.tallystick.contracts.agreement.WorkRecords.BeyondSilence;
import org.tallystick.contracts.agreement.WorkRecords.DisputeGround;
import org.tallystick.contracts.agreement.WorkRecords.NotYetDue;
import org.tallystick.contracts.agreement.WorkRecords.Objection;
import org.tallystick.contracts.agreement.WorkRecords.PostponeSilence;
import org.tallystick.contracts.agreement.WorkRecords.RejectLines;
import org.tallystick.contracts.agreement.WorkRecords.WorkRow;
import org.tallystick.contracts.agreement.WorkRecords.WorkState;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;

/** The calls of {@link Agreement} for acknowledging line items, and for tacit acceptance of work that gets no response. */
record TacitAcceptanceRules(AgreementTables tables, WorkStatementStore works) {
    /** The delay between the acknowledgement and the notice. */
    private static final Duration NOTICE_DELAY = Duration.ofDays(1);

    private static final Duration POSTPONEMENT = Duration.ofDays(1);

    void acknowledge(AcknowledgeWork call, CallContext context) throws ContractRevert {
        Instant now = context.timestamp();
        Acknowledgers acknowledgers = new Acknowledgers(tables);
        for (Hash id : call.works()) {
            WorkRow work = approvedForClerk(context, id);
            WorkChange change = new WorkChange(work, WorkState.ACKNOWLEDGED).acknowledgedAt(now);
            if (allows(tables.termsOf(context, work).silence(), work, 0)) {
                change.dueAt(now.plus(NOTICE_DELAY));
                acknowledgers.recordAcknowledger(context, id, work.client());
            }
            works.write(context, id, change);
        }
    }

    void rejectLines(RejectLines call, CallContext context) throws ContractRevert {
        DisputeGround ground = call.missing() ? DisputeGround.LINES_MISSING : DisputeGround.LINES_DIFFER;
        for (Hash id : call.works()) {
            WorkChange disputed = new WorkChange(approvedForClerk(context, id), WorkState.DISPUTED)
                    .decided(Optional.empty(), context.timestamp())
                    .objecting(new Objection(ground, Optional.empty()));
            works.write(context, id, disputed);
        }
    }

    private WorkRow approvedForClerk(CallContext context, Hash id) throws ContractRevert {
        WorkRow work = tables.work(context, id);
        Signatories.requireClerk(context, work.client());
        works.requireState(context, work, work.state() == WorkState.APPROVED);
        return work;
    }

    void announce(AnnounceSilence call, CallContext context) throws ContractRevert {
        Instant now = context.timestamp();
        Acknowledgers acknowledgers = new Acknowledgers(tables);
        for (Hash id : call.works()) {
            WorkRow work = tables.work(context, id);
            if (!Signatories.isClerk(context, work.client())) {
                Signatories.requireClerk(context, work.supplier());
            }
            works.requireState(context, work, work.state() == WorkState.ACKNOWLEDGED);
            require(!tables.isSuspended(context, work.supplier()), new SupplierSuspended());
            Silence silence = tables.termsOf(context, work).silence();
            long taken = tables.count(context, AgreementHashes.silentCents(work.entry()));
            require(allows(silence, work, taken) && acknowledgers.canObject(context, id), new BeyondSilence());
            Instant end = running(context, now).plus(Duration.ofDays(silence.days()));
            works.write(
                    context,
                    id,
                    new WorkChange(work, WorkState.NOTICED).noticedAt(now).dueAt(end));
        }
    }

    void accept(AcceptBySilence call, CallContext context) throws ContractRevert {
        Instant now = context.timestamp();
        Acknowledgers acknowledgers = new Acknowledgers(tables);
        for (Hash id : call.works()) {
            WorkRow work = tables.work(context, id);
            works.requireState(context, work, work.state() == WorkState.NOTICED);
            require(!tables.isSuspended(context, work.supplier()), new SupplierSuspended());
            require(acknowledgers.canObject(context, id), new BeyondSilence());
            Instant end = work.due().orElseThrow().plus(context.stoppedFor(now));
            require(!now.isBefore(end), new NotYetDue(end));
            works.accept(context, id, work, Optional.empty());
        }
    }

    void postpone(PostponeSilence call, CallContext context) throws ContractRevert {
        Acknowledgers acknowledgers = new Acknowledgers(tables);
        for (Hash id : call.works()) {
            WorkRow work = tables.work(context, id);
            Signatories.requireClerk(context, work.supplier());
            boolean isNoticed = work.state() == WorkState.NOTICED;
            works.requireState(context, work, isNoticed || work.state() == WorkState.ACKNOWLEDGED);
            Instant now = isNoticed ? running(context, context.timestamp()) : context.timestamp();
            boolean isDue = work.due().filter(due -> !due.isAfter(now)).isPresent();
            if (isDue && isBlocked(context, acknowledgers, id, work)) {
                works.write(context, id, new WorkChange(work, work.state()).dueAt(now.plus(POSTPONEMENT)));
            }
        }
    }

    /** Whether tacit acceptance of an acknowledged or noticed work statement is blocked, even if it is due. */
    boolean isBlocked(StateReader state, Acknowledgers acknowledgers, Hash id, WorkRow work) throws ContractRevert {
        if (tables.isSuspended(state, work.supplier()) || !acknowledgers.canObject(state, id)) {
            return true;
        }
        long taken = tables.count(state, AgreementHashes.silentCents(work.entry()));
        return work.state() == WorkState.ACKNOWLEDGED
                && !allows(tables.termsOf(state, work).silence(), work, taken);
    }

    /** Whether a work statement can be accepted tacitly, given the cents already so accepted in its period. */
    static boolean allows(Silence silence, WorkRow work, long taken) {
        return silence.days() > 0
                && !work.entry().isCredit()
                && isAtMost(work.amount().plus(Amount.of(taken)), silence.maximum());
    }
}
