package org.tallystick.examples.municipality.care;

import org.tallystick.application.Dossiers.Kind;
import org.tallystick.contract.Signed;
import org.tallystick.contracts.agreement.CareRecords.CareConsent;

/**
 * What one care organisation shares with the next: no visits, and no names of staff.
 *
 * @param indication with the hours that were given so far
 * @param consent the mother's, with the next organisation as its recipient
 * @param summary what that consent commits to
 */
public record Handover(Mother mother, Indication indication, Signed<CareConsent> consent, LogSummary summary) {
    static final Kind<Handover> KIND = Kind.of(Handover.class).shared();
}
