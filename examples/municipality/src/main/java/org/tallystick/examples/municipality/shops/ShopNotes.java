package org.tallystick.examples.municipality.shops;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Orders.Adoption;
import org.tallystick.application.Orders.Content;
import org.tallystick.application.Orders.Note;
import org.tallystick.contract.members.MembersContract.RemoveAccount;
import org.tallystick.contracts.entitlement.SchemeRecords.Admit;
import org.tallystick.contracts.entitlement.SchemeRecords.Dismiss;
import org.tallystick.contracts.entitlement.SchemeRecords.Reinstate;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.examples.municipality.Business;
import org.tallystick.examples.municipality.Town;
import org.tallystick.model.AccountId;

/** Describes shop orders for the approver and auditor, based only on their calls. */
record ShopNotes(Town town) {
    List<Note> of(Content order) {
        List<Note> notes = new ArrayList<>();
        for (Adoption<Business> adoption : order.adoptions(Business.class)) {
            Business shop = adoption.after().value();
            if (adoption.before().isEmpty()) {
                notes.add(Note.of("shops.new", "name", shop.name(), "number", shop.chamberNumber()));
            } else {
                notes.addAll(ofChange(adoption.before().get(), shop, order));
            }
            if (adoption.before().isEmpty()
                    || !isSuccession(adoption.before().get().value(), shop)) {
                new Screening(town)
                        .forOrder(adoption.after(), order.summary())
                        .forEach(found -> notes.add(Note.warning("shops." + found.concern(), "other", found.other())));
            }
        }
        for (Admit call : order.calls(Admit.class)) {
            notes.add(inScheme("shops.admits", call.shop(), call.scheme()));
        }
        for (Dismiss call : order.calls(Dismiss.class)) {
            notes.add(inScheme("shops.dismisses", call.shop(), call.scheme()));
        }
        if (order.adoptions(Business.class).isEmpty()) { // a succession's note already covers the removal
            for (RemoveAccount call : order.calls(RemoveAccount.class)) {
                notes.add(Note.of("shops.removes", "name", ShopRegister.nameOf(town, call.account())));
            }
        }
        for (Reinstate call : new LinkedHashSet<>(order.calls(Reinstate.class))) {
            notes.add(Note.warning("shops.reinstates", "name", ShopRegister.nameOf(town, call.shop())));
        }
        return notes;
    }

    private List<Note> ofChange(Version<Business> version, Business after, Content order) {
        Business before = version.value();
        if (isSuccession(before, after)) {
            return List.of(ofSuccession(before, after.successor().orElseThrow(), order));
        }
        List<Note> notes = new ArrayList<>(List.of(Note.of("shops.changes", "name", before.name())));
        String iban = after.account().iban();
        if (!iban.equals(before.account().iban())) {
            notes.add(Note.warning(
                    "shops.otherIban",
                    "name",
                    before.name(),
                    "before",
                    before.account().iban(),
                    "after",
                    iban));
            boolean isBack = town.dossiers().history(version.id(), Business.class).stream()
                    .filter(earlier -> earlier.number() < version.number())
                    .anyMatch(earlier -> earlier.value().account().iban().equals(iban));
            if (isBack) {
                notes.add(Note.warning("shops.ibanBack"));
            }
        }
        return notes;
    }

    /** A lost code is the easiest pretext for impersonating a shop, so a different IBAN gets a separate warning. */
    private static Note ofSuccession(Business old, AccountId successor, Content order) {
        boolean keepsIban = order.adoptions(Business.class).stream()
                .map(Adoption::after)
                .anyMatch(next -> next.id().equals(successor.hash())
                        && next.value().account().iban().equals(old.account().iban()));
        return Note.warning(keepsIban ? "shops.replaces" : "shops.replacesWithOtherIban", "name", old.name());
    }

    private static boolean isSuccession(Business before, Business after) {
        return before.successor().isEmpty() && after.successor().isPresent();
    }

    List<Note> ofErasure(Content order) {
        return order.erasures().stream()
                .flatMap(id -> ShopRegister.latest(town, new AccountId(id)).stream())
                .map(registration ->
                        Note.of("shops.erases", "name", registration.value().name()))
                .toList();
    }

    private Note inScheme(String key, AccountId shop, Scheme scheme) {
        return Note.of(
                key,
                "name",
                ShopRegister.nameOf(town, shop),
                "title",
                town.schemes().titleOf(scheme));
    }
}
