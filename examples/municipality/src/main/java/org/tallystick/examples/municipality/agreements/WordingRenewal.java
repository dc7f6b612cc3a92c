package org.tallystick.examples.municipality.agreements;

import java.time.LocalDate;
import org.tallystick.application.Clerk;
import org.tallystick.contracts.agreement.TermsRecords.TermsId;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.Town;
import org.tallystick.model.Hash;

/**
 * Renews this node's copies of wordings. A dossier version is retained for seven years, but an agreement can run for twenty,
 * and its invoices need the wording for seven years after the year in which it ends.
 */
record WordingRenewal(Organisation organisation, Agreements agreements) {
    private static final int AFTER_YEARS = 2;

    void run(Clerk clerk) {
        Clerk.forEach(agreements.versionsOf(organisation.party(), " and state = 'SIGNED'"), id -> renew(id, clerk));
    }

    private void renew(TermsId id, Clerk clerk) {
        Hash commitment = agreements
                .version(id.agreement(), id.version())
                .orElseThrow()
                .terms()
                .wording();
        organisation
                .dossiers()
                .find(Wordings.dossierOf(id.agreement(), commitment, organisation.id()), Wording.class)
                .filter(copy -> isDue(
                        Town.day(copy.at()), agreements.row(id.agreement()).lastDay(), organisation.today()))
                .ifPresent(copy -> clerk.file(copy.revise(copy.value())));
    }

    /**
     * The last copy is filed at least two calendar years after the end, since the last invoice may be dated in the intervening
     * year.
     */
    static boolean isDue(LocalDate filed, LocalDate lastDay, LocalDate today) {
        return !today.isBefore(filed.plusYears(AFTER_YEARS)) && filed.getYear() < lastDay.getYear() + AFTER_YEARS;
    }
}
