package org.tallystick.contracts.agreement;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.tallystick.contracts.agreement.TermsRecords.AgreementTerms;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.model.Hash;

/** An agreement as the second books of {@link AgreementSimulation} have it. */
final class DealModel {
    final Hash id;
    /** The signed versions, from the first. */
    final List<AgreementTerms> versions = new ArrayList<>();

    Optional<AgreementTerms> proposal = Optional.empty();
    /** The parties whose signature the proposal lacks. */
    final List<Party> awaited = new ArrayList<>();

    LocalDate noticeEnd = LocalDate.MAX;

    DealModel(Hash id) {
        this.id = id;
    }

    AgreementTerms terms() {
        return versions.get(versions.size() - 1);
    }

    LocalDate lastDay() {
        return Collections.min(List.of(noticeEnd, terms().lastDay()));
    }
}
