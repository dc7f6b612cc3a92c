package org.tallystick.examples.municipality;

import java.net.URI;
import java.time.LocalDate;
import java.util.List;
import org.tallystick.application.Access;
import org.tallystick.application.Dossiers;
import org.tallystick.application.Kit;
import org.tallystick.application.Orders.OrderKind;

/**
 * What the parts for agreements and care share: the organisation that runs this node. It holds no state. Safe for use by several
 * threads; methods may block.
 */
public final class Organisation {
    /** The role that signs terms, by orders of two. Terms can give it a mandate for statements of work. */
    public static final String BUDGET_HOLDER = "budget-holder";

    /** The second role to which terms can give a mandate for statements of work. */
    public static final String MANAGER = "manager";

    /** The role that only prepares statements of work. */
    public static final String TEAM_LEAD = "team-lead";

    /** All three. */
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

    /**
     * For the organisation of a kit.
     *
     * @param name as people read it
     * @param publicUrl the address of its pages, which ends with {@code /app/}
     */
    public Organisation(Kit kit, String name, URI publicUrl) {
        this.kit = kit;
        this.name = name;
        this.publicUrl = publicUrl;
    }

    /** A kind of order that one budget holder prepares and another approves. */
    public static OrderKind orderKind(String name) {
        return OrderKind.of(name, BUDGET_HOLDER);
    }

    /** The ledger, its lists, orders and time. */
    public Kit kit() {
        return kit;
    }

    /** The organisation's own dossiers. */
    public Dossiers dossiers() {
        return kit.dossiers();
    }

    /** Its name on the ledger, which is the scope of its roles. */
    public String id() {
        return kit.organisation();
    }

    /** Its name as the pages show it. Invoices take that of its particulars instead. */
    public String name() {
        return name;
    }

    /** The address of its pages, which ends with {@code /app/}. */
    public URI publicUrl() {
        return publicUrl;
    }

    /** The node's day, in {@link Town#ZONE}. */
    public LocalDate today() {
        return Town.day(kit.now());
    }
}
