package org.tallystick.examples.municipality.parties;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.tallystick.application.Definition;
import org.tallystick.application.Operation;
import org.tallystick.application.Orders.Draft;
import org.tallystick.application.Orders.Summary;
import org.tallystick.contracts.agreement.TermsRecords.Particulars;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.TermsRecords.YearBudget;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.model.Amount;

/**
 * Installs the organisation's particulars, annual budgets and the party directory. Each change needs four-eyes approval by
 * budget holders.
 */
public final class PartiesPart {
    /** Lists the parties this organisation can enter into agreements with. */
    public record ListParties() implements Operation.Read<PartyList> {}

    /**
     * The party directory.
     *
     * @param own absent until the organisation has published its details
     * @param others sorted by name
     * @param maySign whether the caller is a budget holder
     */
    public record PartyList(Optional<ListedParty> own, List<ListedParty> others, boolean maySign, LocalDate today) {}

    /** A party with its latest details. */
    public record ListedParty(Party party, Particulars particulars) {}

    /** Shows this organisation. */
    public record ShowOrganisation() implements Operation.Read<OrganisationView> {}

    /**
     * This organisation's published data.
     *
     * @param budgets earliest year first
     * @param waiting pending orders that would change this data
     */
    public record OrganisationView(
            Optional<Particulars> particulars,
            List<ListedBudget> budgets,
            List<Summary> waiting,
            boolean maySign,
            LocalDate today) {}

    /** The budget of one year. */
    public record ListedBudget(int year, YearBudget budget) {}

    /** Prepares a new version of the organisation's details. Spaces, dots and lower-case letters in numbers are tolerated. */
    public record ChangeParticulars(Particulars particulars) implements Operation.Write<Draft> {}

    /** Prepares the organisation's annual spending limit as a client, across all work and excluding VAT. */
    public record ChangeYearBudget(int year, Amount maximum) implements Operation.Write<Draft> {}

    private PartiesPart() {}

    /** Registers the orders and operations of this package. */
    public static void install(Organisation organisation, Definition application) {
        OwnParty own = new OwnParty(organisation);
        application.order(own.particularsOrder);
        application.order(own.budgetOrder);
        application.read(ListParties.class, Organisation.STAFF, (list, request) -> own.directory(request));
        application.read(ShowOrganisation.class, Organisation.STAFF, (show, request) -> own.view(request));
        application.write(ChangeParticulars.class, Organisation.BUDGET_HOLDERS, own::publish);
        application.write(ChangeYearBudget.class, Organisation.BUDGET_HOLDERS, own::setBudget);
    }
}
