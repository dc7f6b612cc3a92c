package org.tallystick.application.bootstrap;

import java.security.interfaces.RSAPublicKey;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.api.Ledger;
import org.tallystick.application.DossierContract;
import org.tallystick.application.DossierContract.Shelf;
import org.tallystick.application.KitOptions;
import org.tallystick.application.internal.signin.DemoDevice;
import org.tallystick.application.internal.signin.StaffRoles;
import org.tallystick.application.print.PrintChannel;
import org.tallystick.application.print.PrintFolder;
import org.tallystick.application.signin.StaffSignIn;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.Call;
import org.tallystick.contract.Deposit;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.access.AccessContract.Grant;
import org.tallystick.contract.access.AccessContract.Held;
import org.tallystick.contract.access.AccessContract.Holder;
import org.tallystick.contract.access.AccessContract.HoldersOf;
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

/** Builds the calls of the governance proposal that authorises an organisation to run an application. Not thread-safe. */
public final class Mandate {
    /** The latest instant that JSON shows as a date. */
    private static final Instant NO_EXPIRY = Instant.parse("9999-12-31T23:59:59.999Z");

    /** The retention period of a draft that no order adopts: twice the maximum lifetime of an order. */
    public static final int DRAFT_DAYS = 60;

    private static final int DEFAULT_CANCELLATION_HOURS = 72;
    private static final int SEVEN_YEARS_IN_DAYS = 2_557;

    private final String organisation;
    private final AccountId service;
    private final List<PublicKey> custodians;
    private final boolean hasMembers;
    private final List<Call<?>> grants = new ArrayList<>();
    private List<PublicKey> listedCustodians;
    private int days = SEVEN_YEARS_IN_DAYS;
    private int cancellationHours = DEFAULT_CANCELLATION_HOURS;

    /**
     * Creates a mandate for a ledger with members. The service account is admitted, becomes clerk, and may read all dossiers.
     *
     * @param custodians the nodes that store the dossiers: the organisation's own, and another unless the ledger has only one
     */
    public Mandate(String organisation, AccountId service, List<PublicKey> custodians) {
        this(organisation, service, custodians, true);
    }

    private Mandate(String organisation, AccountId service, List<PublicKey> custodians, boolean hasMembers) {
        this.hasMembers = hasMembers;
        this.organisation = organisation;
        this.service = service;
        this.custodians = List.copyOf(custodians);
        this.listedCustodians = this.custodians;
        account(service, DossierContract.CLERK);
    }

    /**
     * Creates a mandate from the kit's settings. The custodians are the {@linkplain #nodeOf nodes} of the organisation and of
     * {@link KitOptions#SECOND_CUSTODIAN}, which a single-validator ledger does not need. If the node
     * {@linkplain KitOptions#AUDITS audits} an organisation, its service becomes inspector there. On a ledger without members
     * no account is admitted. A configured {@linkplain #printService print service's key} replaces any earlier one. May block.
     *
     * @throws org.tallystick.node.SettingException if a setting names no organisation with a node
     */
    public static Mandate of(Values values, Ledger ledger) {
        List<PublicKey> custodians = new ArrayList<>(List.of(nodeOf(KitOptions.ORGANISATION, values, ledger)));
        if (ledger.config().validators().validators().size() > 1
                || !values.text(KitOptions.SECOND_CUSTODIAN).isEmpty()) {
            custodians.add(nodeOf(KitOptions.SECOND_CUSTODIAN, values, ledger));
        }
        AccountId service = AccountCodec.idOf(values.signer(KitOptions.SERVICE).publicKey());
        boolean hasMembers = ledger.genesis().lists(MembersContract.ID);
        Mandate mandate = new Mandate(values.text(KitOptions.ORGANISATION), service, custodians, hasMembers);
        String audited = values.text(KitOptions.AUDITS);
        if (!audited.isEmpty()) {
            mandate.grants.add(new Grant(new Holder(DossierContract.INSPECTOR, service, audited), Terms.UNLIMITED));
        }
        PrintFolder.fromSettings(values).map(PrintChannel::printerKey).ifPresent(key -> {
            mandate.revokePrintKeysExcept(PrintChannel.fingerprintOf(key), ledger);
            mandate.printService(key);
        });
        return mandate;
    }

    private void revokePrintKeysExcept(AccountId fingerprint, Ledger ledger) {
        List<Held> page =
                ledger.query(new HoldersOf(PrintChannel.ROLE, Optional.empty())).join();
        while (!page.isEmpty()) {
            page.stream()
                    .map(Held::holder)
                    .filter(holder -> holder.scope().equals(organisation)
                            && !holder.account().equals(fingerprint))
                    .forEach(holder -> grants.add(new AccessContract.Revoke(holder)));
            Holder last = page.get(page.size() - 1).holder();
            page = ledger.query(new HoldersOf(PrintChannel.ROLE, Optional.of(last)))
                    .join();
        }
    }

    /**
     * Returns the node of the organisation specified by an option: its validator, or else the first node that it admitted. May
     * block.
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

    /** Sets the retention period of each version; seven years by default. */
    public Mandate retainFor(int retentionDays) {
        days = retentionDays;
        return this;
    }

    /** Sets the period, in hours, during which the erasure of a private dossier can be cancelled. Default: 72; 0 for none. */
    public Mandate cancellableWithin(int hours) {
        cancellationHours = hours;
        return this;
    }

    /** Sets separate custodians for listed dossiers, for example to include the auditor's node. */
    public Mandate listedCustodians(List<PublicKey> nodes) {
        listedCustodians = List.copyOf(nodes);
        return this;
    }

    /**
     * Admits the office of a staff role and grants it the given roles. It always gets {@code controller}, for adopting and
     * erasing. That role covers all dossiers, so the office is {@linkplain ApprovalsContract#RESTRICTED restricted} to the orders
     * that the service drafts for its staff.
     */
    public Mandate office(String staffRole, String... roles) {
        return office(new ApprovalsContract.Office(staffRole, organisation), roles);
    }

    /** Admits any office, restricts it to the service's orders, and grants it {@code controller} and the given roles. */
    public Mandate office(ApprovalsContract.Office office, String... roles) {
        return account(
                office.account(),
                Stream.concat(Stream.of(ApprovalsContract.RESTRICTED, AttachmentsContract.CONTROLLER), Stream.of(roles))
                        .distinct()
                        .toArray(String[]::new));
    }

    /**
     * Admits the sign-in key. It becomes registrar and gets each staff role's {@code -admin} role, all in the organisation's
     * scope only. The clerk may lock users out.
     */
    public Mandate signIn(AccountId key, String... staffRoles) {
        account(key, ApprovalsContract.REGISTRAR);
        for (String role : staffRoles) {
            grants.add(new AccessContract.SetAdminRole(role, role + "-admin"));
            grant(key, role + "-admin");
        }
        grants.add(new AccessContract.SetAdminRole(StaffRoles.LOCKOUT_ROLE, DossierContract.CLERK));
        return this;
    }

    /** Admits the sign-in key of {@link StaffSignIn#fromSettings}, and confirms its {@linkplain #demoStaff demo users}, if any. */
    public Mandate signIn(Values values, String... staffRoles) {
        AccountId key = AccountCodec.idOf(values.signer(StaffSignIn.SIGNER).publicKey());
        return signIn(key, staffRoles)
                .demoStaff(key, StaffSignIn.demoUsers(values).toArray(String[]::new));
    }

    /** Confirms the devices of the demo provider's users. Their keys are not secret, so use this for tests and demos only. */
    public Mandate demoStaff(AccountId signInKey, String... names) {
        Stream.of(names)
                .forEach(name -> grants.add(new AppointDevice(
                        organisation, DemoDevice.of(signInKey, name).account())));
        return this;
    }

    /** Approves the print service's key. The service encrypts letters for no other key. */
    public Mandate printService(RSAPublicKey printerKey) {
        Holder holder = new Holder(PrintChannel.ROLE, PrintChannel.fingerprintOf(printerKey), organisation);
        grants.add(new AccessContract.GrantToGuest(holder, Terms.UNLIMITED));
        return this;
    }

    /** Lets another organisation's service read the listed dossiers. That organisation's mandate must already be approved. */
    public Mandate auditor(AccountId otherService) {
        grant(otherService, DossierContract.INSPECTOR);
        return this;
    }

    /**
     * Grants the service an additional role in the organisation's scope, up to an amount. The role must be safe without
     * four-eyes approval.
     */
    public Mandate serviceRole(String role, Amount upTo) {
        grants.add(new Grant(new Holder(role, service, organisation), new Terms(Optional.empty(), upTo)));
        return this;
    }

    /** Grants the {@linkplain #office(String, String...) office} of a staff role an additional role with an amount limit. */
    public Mandate officeRole(String staffRole, String role, Amount upTo) {
        AccountId office = new ApprovalsContract.Office(staffRole, organisation).account();
        grants.add(new Grant(new Holder(role, office, organisation), new Terms(Optional.empty(), upTo)));
        return this;
    }

    /** Admits an additional account of the organisation and grants it the given roles in the organisation's scope. */
    public Mandate account(AccountId account, String... roles) {
        if (hasMembers) {
            grants.add(new AdmitAccount(organisation, account));
        }
        Stream.of(roles).forEach(role -> grant(account, role));
        return this;
    }

    private void grant(AccountId account, String role) {
        grants.add(new Grant(new Holder(role, account, organisation), Terms.UNLIMITED));
    }

    /** The calls, in the order in which they must be made. */
    public List<Call<?>> calls() {
        List<Call<?>> calls = new ArrayList<>(grants);
        for (Shelf shelf : Shelf.values()) {
            Deposit.DataClass dataClass = shelf.dataClass(organisation);
            calls.add(new SetClass(
                    dataClass,
                    shelf.isGuarded() ? DRAFT_DAYS : days,
                    shelf.isListed() ? 0 : cancellationHours,
                    shelf.isListed() ? listedCustodians : custodians));
            calls.add(reading(dataClass, DossierContract.CLERK));
            if (shelf.isListed()) {
                calls.add(reading(dataClass, DossierContract.INSPECTOR));
            }
        }
        return List.copyOf(calls);
    }

    /** The grant does not expire, since the role can be revoked. */
    private static AllowReading reading(Deposit.DataClass dataClass, String role) {
        return new AllowReading(dataClass, new ReadGrant(role, DossierContract.PURPOSE, NO_EXPIRY));
    }
}
