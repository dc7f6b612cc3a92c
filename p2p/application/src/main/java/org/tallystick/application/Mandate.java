package org.tallystick.application;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.api.Ledger;
import org.tallystick.application.DossierContract.Shelf;
import org.tallystick.application.internal.signin.MadeUpDevice;
import org.tallystick.application.internal.signin.SignInOptions;
import org.tallystick.application.internal.signin.StaffRoles;
import org.tallystick.application.signin.StaffSignIn;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.Call;
import org.tallystick.contract.Deposit;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.access.AccessContract.Grant;
import org.tallystick.contract.access.AccessContract.Holder;
import org.tallystick.contract.access.AccessContract.Terms;
import org.tallystick.contract.approvals.ApprovalsContract;
import org.tallystick.contract.approvals.DeviceRecords.AppointDevice;
import org.tallystick.contract.attachments.AttachmentRecords.AllowReading;
import org.tallystick.contract.attachments.AttachmentRecords.ReadGrant;
import org.tallystick.contract.attachments.AttachmentRecords.SetClass;
import org.tallystick.contract.attachments.AttachmentsContract;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contract.members.MembersContract.AdmitAccount;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.NodeId;
import org.tallystick.model.PublicKey;
import org.tallystick.node.NodeApplication.Values;
import org.tallystick.schema.ValueJson;

/** The calls with which the governors of a ledger let one organisation run an application. For one thread. */
public final class Mandate {
    /** For how long a draft is kept unless an order adopts it: twice the longest life of an order. */
    public static final int DRAFT_DAYS = 60;

    private static final int SEVEN_YEARS_IN_DAYS = 2_557;

    private final String organisation;
    private final AccountId service;
    private final List<PublicKey> holders;
    private final boolean hasMembers;
    private final List<Call<?>> rights = new ArrayList<>();
    private List<PublicKey> listedHolders;
    private int days = SEVEN_YEARS_IN_DAYS;
    private int callOffHours;

    /**
     * For a ledger with members. Begins with the service's account, which is admitted, becomes clerk, and may read all dossiers.
     *
     * @param holders the nodes that hold the dossiers: the organisation's own, and another unless the ledger has only one
     */
    public Mandate(String organisation, AccountId service, List<PublicKey> holders) {
        this(organisation, service, holders, true);
    }

    private Mandate(String organisation, AccountId service, List<PublicKey> holders, boolean hasMembers) {
        this.hasMembers = hasMembers;
        this.organisation = organisation;
        this.service = service;
        this.holders = List.copyOf(holders);
        this.listedHolders = this.holders;
        account(service, DossierContract.CLERK);
    }

    /**
     * Begins the mandate that the kit's settings describe. The holders are the {@linkplain #nodeOf nodes} of the organisation and of
     * {@link Application#SECOND_HOLDER}, which a ledger with one validator does not need. The service of a node that
     * {@linkplain Application#AUDITS audits} becomes inspector there. On a ledger without members no account is admitted. May block.
     *
     * @throws org.tallystick.node.SettingException if a setting names no organisation with a node
     */
    public static Mandate of(Values values, Ledger ledger) {
        List<PublicKey> holders = new ArrayList<>(List.of(nodeOf(Application.ORGANISATION, values, ledger)));
        if (ledger.config().validators().validators().size() > 1
                || !values.text(Application.SECOND_HOLDER).isEmpty()) {
            holders.add(nodeOf(Application.SECOND_HOLDER, values, ledger));
        }
        AccountId service = AccountCodec.idOf(values.signer(Application.SERVICE).publicKey());
        boolean hasMembers = ledger.genesis().lists(MembersContract.ID);
        Mandate mandate = new Mandate(values.text(Application.ORGANISATION), service, holders, hasMembers);
        String audited = values.text(Application.AUDITS);
        if (!audited.isEmpty()) {
            mandate.rights.add(new Grant(new Holder(DossierContract.INSPECTOR, service, audited), Terms.UNLIMITED));
        }
        return mandate;
    }

    /**
     * The node of the organisation whose name an option has: its validator, or else the first node that it has admitted. May block.
     *
     * @throws org.tallystick.node.SettingException if there is none
     */
    public static PublicKey nodeOf(String option, Values values, Ledger ledger) {
        Map<String, NodeId> nodes = new LinkedHashMap<>();
        ledger.config().validators().validators().forEach(validator -> nodes.put(validator.name(), validator.node()));
        if (ledger.genesis().lists(MembersContract.ID)) {
            ledger.query(new MembersContract.AllMembers()).join().organisations().stream()
                    .filter(member ->
                            !member.name().isEmpty() && !member.nodes().isEmpty())
                    .forEach(member ->
                            nodes.putIfAbsent(member.name(), member.nodes().get(0)));
        }
        NodeId node = nodes.get(values.text(option));
        if (node == null) {
            throw values.wrong(option, "give one of the organisations " + nodes.keySet());
        }
        return node.key();
    }

    /** Keeps each version for another time than seven years. */
    public Mandate keepFor(int termInDays) {
        days = termInDays;
        return this;
    }

    /** Lets the erasure of a private dossier wait for some hours, in which it can be called off. By default it does not wait. */
    public Mandate callOffWithin(int hours) {
        callOffHours = hours;
        return this;
    }

    /** Has listed dossiers held by other nodes than the private ones, such as also by the auditor's. */
    public Mandate listedHolders(List<PublicKey> nodes) {
        listedHolders = List.copyOf(nodes);
        return this;
    }

    /** Admits the office of a staff role, and gives it some roles. It always gets {@code controller}, to adopt and to erase. */
    public Mandate office(String staffRole, String... roles) {
        return office(new ApprovalsContract.Office(staffRole, organisation), roles);
    }

    /** The same for any office. */
    public Mandate office(ApprovalsContract.Office office, String... roles) {
        return account(
                office.account(),
                Stream.concat(Stream.of(AttachmentsContract.CONTROLLER), Stream.of(roles))
                        .distinct()
                        .toArray(String[]::new));
    }

    /**
     * Admits the key that signs staff in. It becomes registrar, and administers the staff's roles by their names with
     * {@code -admin}, all in the organisation's scope only. The clerk may mark a person as shut out.
     */
    public Mandate signIn(AccountId key, String... staffRoles) {
        account(key, ApprovalsContract.REGISTRAR);
        for (String role : staffRoles) {
            rights.add(new AccessContract.SetAdminRole(role, role + "-admin"));
            grant(key, role + "-admin");
        }
        rights.add(new AccessContract.SetAdminRole(StaffRoles.SHUT_OUT, DossierContract.CLERK));
        return this;
    }

    /** The same for the sign-in of {@link StaffSignIn#fromSettings}, with its {@linkplain #madeUpStaff made-up persons} if it has any. */
    public Mandate signIn(Values values, String... staffRoles) {
        AccountId key = AccountCodec.idOf(values.signer(StaffSignIn.SIGNER).publicKey());
        return signIn(key, staffRoles)
                .madeUpStaff(key, new SignInOptions(values).madeUpNames().toArray(String[]::new));
    }

    /** Confirms the devices of persons of the made-up provider. Their keys are no secret, so this is for trials only. */
    public Mandate madeUpStaff(AccountId signInKey, String... names) {
        Stream.of(names)
                .forEach(name -> rights.add(new AppointDevice(
                        organisation, MadeUpDevice.of(signInKey, name).account())));
        return this;
    }

    /** Lets the service of another organisation read the listed dossiers. Its own mandate must have been decided before. */
    public Mandate auditor(AccountId otherService) {
        grant(otherService, DossierContract.INSPECTOR);
        return this;
    }

    /** Gives the service a further role in the organisation's scope, up to an amount. It must be one that is safe in one hand. */
    public Mandate serviceRole(String role, Amount upTo) {
        rights.add(new Grant(new Holder(role, service, organisation), new Terms(Optional.empty(), upTo)));
        return this;
    }

    /** Gives the {@linkplain #office(String, String...) office} of a staff role a further role, up to an amount. */
    public Mandate officeRole(String staffRole, String role, Amount upTo) {
        AccountId office = new ApprovalsContract.Office(staffRole, organisation).account();
        rights.add(new Grant(new Holder(role, office, organisation), new Terms(Optional.empty(), upTo)));
        return this;
    }

    /** Admits a further account of the organisation, and gives it some roles in the organisation's scope. */
    public Mandate account(AccountId account, String... roles) {
        if (hasMembers) {
            rights.add(new AdmitAccount(organisation, account));
        }
        Stream.of(roles).forEach(role -> grant(account, role));
        return this;
    }

    private void grant(AccountId account, String role) {
        rights.add(new Grant(new Holder(role, account, organisation), Terms.UNLIMITED));
    }

    /** The calls, in the order in which they must be made. */
    public List<Call<?>> calls() {
        List<Call<?>> calls = new ArrayList<>(rights);
        for (Shelf shelf : Shelf.values()) {
            Deposit.DataClass dataClass = shelf.dataClass(organisation);
            calls.add(new SetClass(
                    dataClass,
                    shelf.isGuarded() ? DRAFT_DAYS : days,
                    shelf.isListed() ? 0 : callOffHours,
                    shelf.isListed() ? listedHolders : holders));
            calls.add(reading(dataClass, DossierContract.CLERK));
            if (shelf.isListed()) {
                calls.add(reading(dataClass, DossierContract.INSPECTOR));
            }
        }
        return List.copyOf(calls);
    }

    /** The grant has no end of its own, since the role can be revoked. */
    private static AllowReading reading(Deposit.DataClass dataClass, String role) {
        return new AllowReading(dataClass, new ReadGrant(role, DossierContract.PURPOSE, ValueJson.MAX_DATE));
    }
}
