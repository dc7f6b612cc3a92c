package org.tallystick.application;

import java.util.List;
import java.util.Optional;
import org.tallystick.application.DossierContract.AlreadyReceived;
import org.tallystick.application.DossierContract.CloseOrder;
import org.tallystick.application.DossierContract.Counters;
import org.tallystick.application.DossierContract.DossierId;
import org.tallystick.application.DossierContract.EnterReading;
import org.tallystick.application.DossierContract.EnterWrite;
import org.tallystick.application.DossierContract.EnteredAs;
import org.tallystick.application.DossierContract.FollowOrder;
import org.tallystick.application.DossierContract.FollowedAfter;
import org.tallystick.application.DossierContract.Intent;
import org.tallystick.application.DossierContract.IntentId;
import org.tallystick.application.DossierContract.JournalEntry;
import org.tallystick.application.DossierContract.Keeping;
import org.tallystick.application.DossierContract.MarkReceived;
import org.tallystick.application.DossierContract.NotEntered;
import org.tallystick.application.DossierContract.Numbered;
import org.tallystick.application.DossierContract.Touch;
import org.tallystick.application.DossierContract.Touched;
import org.tallystick.application.DossierContract.VersionId;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.StateReader;
import org.tallystick.contract.approvals.ApprovalsContract;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;

/** The logic of {@link DossierContract} for the journal, request deduplication and order tracking. */
record JournalRules(
        StateMap<Keeping, Counters> counters,
        StateMap<Numbered, JournalEntry> entries,
        StateMap<Touch, Touched> touches,
        StateMap<IntentId, Numbered> intents,
        StateMap<DossierId, Hash> tokens,
        StateMap<DossierId, Boolean> followed) {
    static void requireClerk(CallContext context, String organisation) throws ContractRevert {
        context.requireRole(DossierContract.CLERK, organisation, Amount.ZERO);
    }

    Counters countersOf(StateReader state, String organisation) {
        return counters.get(state, new Keeping(organisation)).orElse(new Counters(0, 0, Hash.ZERO, 0, 0));
    }

    void enterWrite(EnterWrite call, CallContext context) throws ContractRevert {
        requireClerk(context, call.intent().statement().organisation());
        Intent intent = context.accept(call.intent());
        AccountId key = call.intent().signer();
        Numbered entry = enter(
                context,
                new EnterReading(intent.organisation(), key, intent.operation(), call.seen()),
                Optional.of(intent.request()));
        intents.put(context, new IntentId(key, intent.number()), entry);
    }

    void enterReading(EnterReading call, CallContext context) throws ContractRevert {
        requireClerk(context, call.organisation());
        enter(context, call, Optional.empty());
    }

    private Numbered enter(CallContext context, EnterReading what, Optional<Hash> request) throws ContractRevert {
        Counters old = countersOf(context, what.organisation());
        Numbered entry = new Numbered(what.organisation(), old.entries() + 1);
        counters.put(
                context,
                new Keeping(what.organisation()),
                new Counters(old.changes(), entry.number(), old.writer(), old.lastFiling(), old.lastOtherFiling()));
        Optional<Hash> person = context.query(new ApprovalsContract.PersonOf(what.organisation(), what.key()));
        entries.put(
                context,
                entry,
                new JournalEntry(
                        context.timestamp(),
                        what.key(),
                        person,
                        what.operation(),
                        request,
                        context.transactionId(),
                        Optional.empty()));
        for (Hash dossier : what.seen()) {
            touches.put(context, new Touch(dossier, entry), new Touched(0));
        }
        return entry;
    }

    /** An entry retains the first version recorded for a dossier, so a clerk cannot rewrite it. */
    void noteVersion(CallContext context, IntentId intent, VersionId version) throws ContractRevert {
        Touch touch = new Touch(
                version.dossier().id(),
                entryOf(context, intent, version.dossier().organisation()));
        if (touches.get(context, touch).map(Touched::version).orElse(0) == 0) {
            touches.put(context, touch, new Touched(version.number()));
        }
    }

    private Numbered entryOf(CallContext context, IntentId intent, String organisation) throws ContractRevert {
        return intents.get(context, intent)
                .filter(entry -> entry.organisation().equals(organisation))
                .orElseThrow(() -> new ContractRevert(new NotEntered()));
    }

    Optional<Hash> enteredAs(EnteredAs query, StateReader state) {
        return intents.get(state, query.intent())
                .flatMap(entry -> entries.get(state, entry))
                .flatMap(JournalEntry::request);
    }

    void markReceived(MarkReceived call, CallContext context) throws ContractRevert {
        requireClerk(context, call.token().organisation());
        if (tokens.get(context, call.token()).isPresent()) {
            throw new ContractRevert(new AlreadyReceived());
        }
        tokens.put(context, call.token(), call.request());
    }

    void follow(FollowOrder call, CallContext context) throws ContractRevert {
        requireClerk(context, call.order().organisation());
        Numbered number = entryOf(context, call.entered(), call.order().organisation());
        JournalEntry old = entries.get(context, number).orElseThrow();
        if (old.order().isEmpty()) {
            Optional<Hash> order = Optional.of(call.order().id());
            entries.put(
                    context,
                    number,
                    new JournalEntry(
                            old.at(),
                            old.key(),
                            old.person(),
                            old.operation(),
                            old.request(),
                            old.transaction(),
                            order));
        }
        followed.put(context, call.order(), true);
    }

    void close(CloseOrder call, CallContext context) throws ContractRevert {
        requireClerk(context, call.order().organisation());
        followed.remove(context, call.order());
    }

    List<Hash> followedAfter(FollowedAfter query, StateReader state) {
        return followed
                .entries(state)
                .under(query.order().organisation())
                .after(query.order())
                .first(DossierContract.MAX_BATCH)
                .stream()
                .map(row -> row.key().id())
                .toList();
    }
}
