package org.tallystick.examples.municipality.care;

import org.tallystick.application.Dossiers.Kind;
import org.tallystick.contract.Signed;
import org.tallystick.contracts.agreement.CareRecords.CareConsent;

/**
 * The data one care organisation passes to the next. Excludes visits and staff names.
 *
 * @param indication includes the hours provided so far
 * @param consent the mother's consent, with the next organisation as recipient
 * @param summary the summary that the consent commits to
 */
public record Handover(Mother mother, Indication indication, Signed<CareConsent> consent, LogSummary summary) {
    static final Kind<Handover> KIND = Kind.of(Handover.class).shared();
}
