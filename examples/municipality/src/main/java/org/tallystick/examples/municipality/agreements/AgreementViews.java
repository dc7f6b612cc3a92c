package org.tallystick.examples.municipality.agreements;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tallystick.application.Operation;
import org.tallystick.application.Request;
import org.tallystick.contracts.agreement.TermsRecords.AgreementOf;
import org.tallystick.contracts.agreement.TermsRecords.AgreementRow;
import org.tallystick.contracts.agreement.TermsRecords.AgreementTerms;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.TermsRecords.ProposeTerms;
import org.tallystick.contracts.agreement.TermsRecords.TermsId;
import org.tallystick.contracts.agreement.TermsRecords.TermsState;
import org.tallystick.contracts.agreement.TermsRecords.TermsVersion;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.agreements.AgreementOperations.AgreementStanding;
import org.tallystick.examples.municipality.agreements.AgreementOperations.AgreementView;
import org.tallystick.examples.municipality.agreements.AgreementOperations.ListedAgreement;
import org.tallystick.examples.municipality.agreements.AgreementOperations.ShowAgreement;
import org.tallystick.examples.municipality.agreements.AgreementOperations.ShowTerms;
import org.tallystick.examples.municipality.agreements.AgreementOperations.SigningTurn;
import org.tallystick.examples.municipality.agreements.AgreementOperations.TermsChange;
import org.tallystick.examples.municipality.agreements.TermsOrders.OpenTermsOrder;
import org.tallystick.model.Hash;

/** Computes each agreement's status for a party, and who must act next. A party sees only the versions that name it. */
final class AgreementViews {
    private static final Comparator<ListedAgreement> PENDING_FIRST = Comparator.<ListedAgreement, Boolean>comparing(
                    listed -> listed.turn() == SigningTurn.NONE)
            .thenComparing(ListedAgreement::lastDay, Comparator.reverseOrder())
            .thenComparing(listed -> listed.title().orElse(""));

    private final Organisation organisation;
    private final Agreements agreements;
    private final TermsOrders orders;
    private final TermsTexts texts;

    /** One party's view of an agreement, from the ledger and open orders. Versions are keyed by number. */
    private record PartyAgreement(
            Hash id,
            Party party,
            Optional<AgreementRow> row,
            NavigableMap<Integer, TermsVersion> versions,
            Optional<OpenTermsOrder> order) {
        Optional<ProposeTerms> draft() {
            return order.flatMap(OpenTermsOrder::proposal);
        }

        /** Returns the latest version that was not declined, falling back to the latest version. */
        Map.Entry<Integer, TermsVersion> newest() {
            return versions.descendingMap().entrySet().stream()
                    .filter(version -> version.getValue().state() != TermsState.DECLINED)
                    .findFirst()
                    .orElse(versions.lastEntry());
        }

        /** Returns the row if the party is still the client or supplier. */
        Optional<AgreementRow> ownRow() {
            return row.filter(
                    found -> found.client().equals(party) || found.supplier().equals(party));
        }

        AgreementStanding standing(LocalDate today) {
            if (versions.isEmpty()) {
                return AgreementStanding.DRAFT;
            } else if (ownRow().isPresent()) {
                return AgreementStanding.valueOf(
                        ownRow().orElseThrow().phase(today).name());
            }
            return switch (newest().getValue().state()) {
                case PROPOSED -> AgreementStanding.PROPOSED;
                case DECLINED -> AgreementStanding.DECLINED;
                case SIGNED -> AgreementStanding.TRANSFERRED;
            };
        }

        SigningTurn turn() {
            if (order.isPresent()) {
                return SigningTurn.COLLEAGUE;
            } else if (newest().getValue().state() != TermsState.PROPOSED) {
                return SigningTurn.NONE;
            }
            return newest().getValue().awaits(party) ? SigningTurn.OWN_PARTY : SigningTurn.OTHER_PARTY;
        }
    }

    AgreementViews(Organisation organisation, Agreements agreements, TermsOrders orders, TermsTexts texts) {
        this.organisation = organisation;
        this.agreements = agreements;
        this.orders = orders;
        this.texts = texts;
    }

    List<ListedAgreement> list(Party party) {
        Map<Hash, OpenTermsOrder> waiting = ordersOf(party);
        return Stream.concat(agreements.idsOf(party).stream(), waiting.keySet().stream())
                .distinct()
                .flatMap(id -> fileOf(id, party, waiting).stream())
                .map(this::listed)
                .sorted(PENDING_FIRST)
                .toList();
    }

    AgreementView show(ShowAgreement show, Request request) {
        Party party = organisation.partyOf(request);
        PartyAgreement file =
                fileOf(show.id(), party, ordersOf(party)).orElseThrow(() -> Operation.rejection("NoAgreement"));
        TermsChange shown = textOf(file, show.version());
        List<Integer> numbers = Stream.concat(
                        file.versions().keySet().stream(), file.draft().map(ProposeTerms::version).stream())
                .distinct()
                .toList();
        return new AgreementView(
                show.id(),
                party,
                file.standing(organisation.today()),
                file.turn(),
                file.ownRow(),
                numbers,
                shown,
                file.order().map(OpenTermsOrder::summary),
                party.isOutside() || organisation.kit().hasRole(request.caller(), Organisation.BUDGET_HOLDER),
                orders.yearWithoutBudget(shown.after().terms()),
                organisation.today());
    }

    private TermsChange textOf(PartyAgreement file, Optional<Integer> wanted) {
        Optional<ProposeTerms> draft = file.draft().filter(call -> wanted.orElse(call.version()) == call.version());
        if (draft.isPresent()) {
            ProposeTerms call = draft.orElseThrow();
            return texts.ofCall(new ShowTerms(file.id(), call.version(), Optional.of(call.terms())));
        }
        int number = wanted.orElseGet(() -> file.newest().getKey());
        Operation.require(file.versions().containsKey(number), "NoAgreement");
        return texts.ofVersion(
                file.party(), new TermsId(file.id(), number), file.versions().get(number));
    }

    private Map<Hash, OpenTermsOrder> ordersOf(Party party) {
        return party.isOutside() ? Map.of() : orders.waiting();
    }

    /** Returns empty if the party is not involved in the agreement. */
    private Optional<PartyAgreement> fileOf(Hash id, Party party, Map<Hash, OpenTermsOrder> waiting) {
        Optional<AgreementRow> row = organisation.kit().query(new AgreementOf(id));
        NavigableMap<Integer, TermsVersion> versions = new TreeMap<>();
        for (int number : IntStream.rangeClosed(
                        1, row.map(found -> found.version() + 1).orElse(0))
                .toArray()) {
            agreements
                    .version(id, number)
                    .filter(version -> version.signers().contains(party))
                    .ifPresent(version -> versions.put(number, version));
        }
        PartyAgreement file = new PartyAgreement(id, party, row, versions, Optional.ofNullable(waiting.get(id)));
        return versions.isEmpty() && file.draft().isEmpty() ? Optional.empty() : Optional.of(file);
    }

    /** Uses the active terms, or else the last that name the party as client or supplier. */
    private ListedAgreement listed(PartyAgreement file) {
        if (file.versions().isEmpty()) {
            AgreementTerms terms = file.draft().orElseThrow().terms();
            return listed(
                    file, terms, agreements.wordings().own(file.id(), terms).map(Wording::title));
        }
        Map.Entry<Integer, TermsVersion> newest = file.newest();
        boolean hasLeft = newest.getValue().leaving().equals(Optional.of(file.party()));
        int number = file.ownRow()
                .map(row -> Math.max(row.version(), 1))
                .orElse(hasLeft ? newest.getKey() - 1 : newest.getKey());
        return listed(file, file.versions().get(number).terms(), agreements.titleOf(file.id(), number));
    }

    private ListedAgreement listed(PartyAgreement file, AgreementTerms terms, Optional<String> title) {
        boolean isClient = terms.client().equals(file.party());
        return new ListedAgreement(
                file.id(),
                title,
                isClient,
                agreements.directory().nameOf(isClient ? terms.supplier() : terms.client()),
                terms.firstDay(),
                file.ownRow().map(AgreementRow::lastDay).orElse(terms.lastDay()),
                terms.maximum(),
                file.standing(organisation.today()),
                file.turn());
    }
}
