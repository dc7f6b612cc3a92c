package org.tallystick.examples.municipality;

import java.net.URI;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.tallystick.application.Access;
import org.tallystick.application.Dossiers;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Kit;
import org.tallystick.application.Operation;
import org.tallystick.application.Orders.OrderKind;
import org.tallystick.application.Request;
import org.tallystick.application.Staff;
import org.tallystick.contracts.agreement.Agreement;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.TermsRecords.PartyOf;
import org.tallystick.contracts.agreement.TermsRecords.PartyRow;
import org.tallystick.contracts.agreement.TermsRecords.SupplierWithKey;
import org.tallystick.examples.municipality.register.PolicyRegister;
import org.tallystick.examples.municipality.register.PopulationRegister;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/**
 * The organisation that runs this node: shared context for agreements, care, certificates and polls. Stateless and thread-safe;
 * methods may block.
 */
public final class Organisation {
    /** The role that signs terms, with four-eyes approval. Terms can give it a mandate for work statements. */
    public static final String BUDGET_HOLDER = Agreement.BUDGET_HOLDER;

    /** The second role that terms can authorise to approve work statements. */
    public static final String MANAGER = Agreement.MANAGER;

    /** The role that only prepares work statements. */
    public static final String TEAM_LEAD = Agreement.TEAM_LEAD;

    /** All three staff roles. */
    public static final List<String> STAFF_ROLES = List.of(BUDGET_HOLDER, MANAGER, TEAM_LEAD);

    /** Budget holders. */
    public static final Access BUDGET_HOLDERS = Access.confirmedStaff(BUDGET_HOLDER);

    /** Budget holders and managers. */
    public static final Access APPROVERS = Access.confirmedStaff(BUDGET_HOLDER, MANAGER);

    /** Budget holders, managers and team leads. */
    public static final Access STAFF = Access.confirmedStaff(BUDGET_HOLDER, MANAGER, TEAM_LEAD);

    private final Kit kit;
    private final String name;
    private final URI publicUrl;
    private final PopulationRegister populationRegister;
    private final PolicyRegister policyRegister;

    /** Creates the context for an organisation without access to the population register. */
    public Organisation(Kit kit, String name, URI publicUrl) {
        this(kit, name, publicUrl, PopulationRegister.notConnected());
    }

    /** Creates the context for an organisation that is no insurer. */
    public Organisation(Kit kit, String name, URI publicUrl, PopulationRegister populationRegister) {
        this(kit, name, publicUrl, populationRegister, PolicyRegister.notConnected());
    }

    /**
     * Creates the context for the application kit's organisation.
     *
     * @param name the display name
     * @param publicUrl the URL of its web UI, ending with {@code /app/}
     */
    public Organisation(
            Kit kit, String name, URI publicUrl, PopulationRegister populationRegister, PolicyRegister policyRegister) {
        this.kit = kit;
        this.name = name;
        this.publicUrl = publicUrl;
        this.populationRegister = populationRegister;
        this.policyRegister = policyRegister;
    }

    /** A kind of order that one budget holder prepares and another approves. */
    public static OrderKind orderKind(String name) {
        return OrderKind.of(name, BUDGET_HOLDER);
    }

    /** Returns the application kit: ledger, SQL projection, orders and clock. */
    public Kit kit() {
        return kit;
    }

    /** The organisation's own dossiers. */
    public Dossiers dossiers() {
        return kit.dossiers();
    }

    /** Returns the organisation's name on the ledger, which is also the scope of its roles. */
    public String id() {
        return kit.organisation();
    }

    /** Returns the population register, to which only a municipality is connected. */
    public PopulationRegister register() {
        return populationRegister;
    }

    /** Returns the addresses of the policies, which only an insurer has. */
    public PolicyRegister policyRegister() {
        return policyRegister;
    }

    /** The organisation as a party to agreements. */
    public Party party() {
        return new Party(id());
    }

    /** Returns the outside supplier of this organisation with this current key, even if it is suspended. */
    public Optional<Party> supplierWith(AccountId key) {
        return kit.query(new SupplierWithKey(party(), key));
    }

    /**
     * Returns the party that the caller acts for: this organisation for its staff, or an outside supplier. Rejects others with
     * {@code NotAllowed}.
     */
    public Party partyOf(Request request) {
        return partyOf(request.caller());
    }

    /** As {@link #partyOf(Request)}, for a key. */
    public Party partyOf(AccountId caller) {
        if (kit.personOf(caller).isPresent()) {
            // The access rule may have accepted a supplier whose key has since been enrolled.
            Operation.require(supplierWith(caller).isEmpty() || STAFF.accepts(kit, caller), "NotAllowed");
            return party();
        }
        return supplierWith(caller).orElseThrow(() -> Operation.rejection("NotAllowed"));
    }

    /**
     * Rejects a suspended supplier with {@code SupplierSuspended}. The contract would too, but this organisation pays for a
     * call that reverts.
     */
    public void requireNotSuspended(Party party) {
        Operation.require(
                kit.query(new PartyOf(party)).flatMap(PartyRow::suspended).isEmpty(), "SupplierSuspended");
    }

    /** Accepts external suppliers. A key enrolled for a staff member never counts as a supplier. */
    public Access suppliers() {
        return Access.of(caller ->
                supplierWith(caller).isPresent() && kit.personOf(caller).isEmpty());
    }

    /** Accepts {@link #STAFF} and {@link #suppliers}. Handlers must return only the data of the caller's party ({@link #partyOf}). */
    public Access staffOrSuppliers() {
        return STAFF.or(suppliers());
    }

    /** Looks up a staff member by pseudonym. The name is empty if unknown. */
    public Staff staff(Hash person) {
        Optional<Version<Staff.StaffName>> known = dossiers().find(person, Staff.StaffName.class);
        return new Staff(person, known.map(version -> version.value().name()).orElse(""));
    }

    /** Returns the display name for the web UI. Invoices use the name in the particulars instead. */
    public String name() {
        return name;
    }

    /** Returns the URL of the web UI, ending with {@code /app/}. */
    public URI publicUrl() {
        return publicUrl;
    }

    /** Returns the node's current date in {@link Town#ZONE}. */
    public LocalDate today() {
        return Town.day(kit.now());
    }
}
