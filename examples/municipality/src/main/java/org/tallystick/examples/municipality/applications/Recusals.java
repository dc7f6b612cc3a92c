package org.tallystick.examples.municipality.applications;

import java.util.Optional;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Operation;
import org.tallystick.application.Staff;
import org.tallystick.examples.municipality.BenefitApplication;
import org.tallystick.examples.municipality.BenefitApplication.ApplicationDetails;
import org.tallystick.examples.municipality.BenefitApplication.ApplicationStatus;
import org.tallystick.examples.municipality.Town;

/** Determines which officers must leave an application to a colleague. It compares names, and BSNs if the staff's sign-in states them. */
record Recusals(Town town) {
    /** Returns the rejection reason if an officer may not take the application's next step. */
    Optional<String> of(BenefitApplication application, Staff officer) {
        if (isOwn(application.submission(), officer)) {
            return Optional.of("OwnApplication");
        }
        boolean hasDecided = application.status() == ApplicationStatus.OBJECTED
                && application.decision().orElseThrow().deciders().contains(officer.person());
        return hasDecided ? Optional.of("DecidedBefore") : Optional.empty();
    }

    void requireNone(BenefitApplication application, Staff officer) {
        of(application, officer).ifPresent(reason -> {
            throw Operation.rejection(reason);
        });
    }

    void requireNotOwn(ApplicationDetails submission, Staff officer) {
        Operation.require(!isOwn(submission, officer), "OwnApplication");
    }

    private boolean isOwn(ApplicationDetails submission, Staff officer) {
        return town.dossiers()
                .find(officer.person(), Staff.StaffName.class)
                .map(Version::value)
                .filter(known ->
                        hasBsnOfAny(known, submission) || new NameMatcher(submission.adults()).matchesAny(known.name()))
                .isPresent();
    }

    private static boolean hasBsnOfAny(Staff.StaffName officer, ApplicationDetails submission) {
        return officer.bsnHash().isPresent()
                && submission.adults().stream()
                        .anyMatch(adult -> adult.bsnHash().equals(officer.bsnHash()));
    }
}
