package org.tallystick.examples.municipality;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import org.tallystick.application.Access;
import org.tallystick.application.Dossiers;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.JobQueue;
import org.tallystick.application.Kit;
import org.tallystick.application.Operation;
import org.tallystick.application.Orders.OrderKind;
import org.tallystick.application.Request;
import org.tallystick.contracts.entitlement.RightRecords.Right;
import org.tallystick.contracts.entitlement.RightRecords.RightOf;
import org.tallystick.contracts.entitlement.SchemeRecords;
import org.tallystick.crypto.Signer;
import org.tallystick.examples.municipality.Households.Addressee;
import org.tallystick.examples.municipality.register.PopulationRegister;
import org.tallystick.model.AccountId;

/** Shared context for all parts of the application. Thread-safe; methods may block. */
public final class Town {
    /** Rate limit per key of a resident or shop, because each write uses the town's quota. */
    public static final int WRITES_PER_MINUTE = 30;

    /** The town's time zone. */
    public static final ZoneId ZONE = ZoneId.of("Europe/Amsterdam");

    /** The role of the staff for benefits. Their office is issuer, payer, controller and gatekeeper. */
    public static final String OFFICER = "benefits-officer";

    /** The role of the staff for certificates and the notary. Their office is certifier and controller. */
    public static final String CERTIFICATE_OFFICER = "certificate-officer";

    /** The role of the staff for polls. Their office is organiser and controller. */
    public static final String POLL_OFFICER = "poll-officer";

    /** The role of the auditor's staff, at the auditor's own node. */
    public static final String AUDITOR = "auditor";

    /** Benefits officers. */
    public static final Access OFFICERS = Access.confirmedStaff(OFFICER);

    /** Certificate officers. */
    public static final Access CERTIFICATE_OFFICERS = Access.confirmedStaff(CERTIFICATE_OFFICER);

    /** Poll officers. */
    public static final Access POLL_OFFICERS = Access.confirmedStaff(POLL_OFFICER);

    /** Auditors. */
    public static final Access AUDITORS = Access.staff(AUDITOR);

    /** Accepts officers on the town's node and auditors on the auditor's node. */
    public static final Access STAFF = OFFICERS.or(AUDITORS);

    private final Kit kit;
    private final TownSettings settings;
    private final Optional<Signer> pinKey;
    private final PopulationRegister populationRegister;
    private final AccessRefresher accessRefresher;

    public Town(
            Kit kit,
            TownSettings settings,
            Optional<Signer> pinKey,
            PopulationRegister populationRegister,
            JobQueue jobs) {
        this.kit = kit;
        this.settings = settings;
        this.pinKey = pinKey;
        this.populationRegister = populationRegister;
        this.accessRefresher = new AccessRefresher(this, jobs);
    }

    /** A kind of order that one benefits officer prepares and another approves. */
    public static OrderKind orderKind(String name) {
        return OrderKind.of(name, OFFICER);
    }

    /** Returns the date of an instant in the town's time zone. */
    public static LocalDate day(Instant time) {
        return LocalDate.ofInstant(time, ZONE);
    }

    /** Returns the start of a day in the town's time zone. */
    public static Instant startOf(LocalDate day) {
        return day.atStartOfDay(ZONE).toInstant();
    }

    /** Returns the application kit: ledger, SQL projection, orders and clock. */
    public Kit kit() {
        return kit;
    }

    /** Returns the town's dossiers. The auditor's node has only the listed ones. */
    public Dossiers dossiers() {
        return kit.dossiers();
    }

    /** Returns the town's name, address and bank account. */
    public TownSettings settings() {
        return settings;
    }

    /** Returns the population register. The auditor's node is not connected to it. */
    public PopulationRegister register() {
        return populationRegister;
    }

    /** Returns the town's id in the contract, even on the auditor's node. */
    public SchemeRecords.Town id() {
        return new SchemeRecords.Town(kit.responsible());
    }

    /** Whether this node belongs to the town rather than the auditor. */
    public boolean isOperator() {
        return kit.organisation().equals(kit.responsible());
    }

    /** Whether the event logs have no gaps, unlike those of a node that started from a snapshot. */
    public boolean hasAllEvents() {
        String gaps = "select skipped_blocks from ledger_position where skipped_blocks > 0";
        return kit.lists().select(gaps, row -> row.getLong(1)).isEmpty();
    }

    /** Rejects the operation unless this node {@linkplain #hasAllEvents has all events}. */
    public void requireAllEvents() {
        Operation.require(hasAllEvents(), "EventsMissing");
    }

    /**
     * Returns the key that co-signs PIN card payments and from which PINs are derived. It has no role.
     *
     * @throws IllegalStateException at the auditor's node
     */
    public Signer pinKey() {
        return pinKey.orElseThrow(() -> new IllegalStateException("only the town's own node has the PIN key"));
    }

    /** Returns the node's current date. */
    public LocalDate today() {
        return day(kit.now());
    }

    /** The schemes. */
    public Schemes schemes() {
        return new Schemes(kit);
    }

    /** The households. */
    public Households households() {
        return new Households(kit);
    }

    /** Decides who has access to which member of a household. */
    public MemberAccess access() {
        return new MemberAccess(kit);
    }

    /** Brings access up to date with the population register. Every operation that accepts a card for a payment calls it first. */
    public AccessRefresher accessRefresher() {
        return accessRefresher;
    }

    /** Returns the lookup for letter keys. */
    public LetterKeys letters() {
        return new LetterKeys(new Printings(this)::codeOf);
    }

    /** Returns an entitlement, or rejects the operation with {@code NoRight}. */
    public Right right(AccountId id) {
        return kit.query(new RightOf(id)).orElseThrow(() -> Operation.rejection("NoRight"));
    }

    /**
     * Finds a shop by account, provided an order has adopted its dossier. The shop may be suspended or not enrolled in any
     * scheme.
     */
    public Optional<Version<Business>> shop(AccountId account) {
        return dossiers().find(account.hash(), Business.class);
    }

    /**
     * Returns the {@link #shop} that a key acts for. Empty once the shop has a successor, even if a parent registers that key
     * as a phone.
     */
    public Optional<Version<Business>> shopInBusiness(AccountId key) {
        return shop(key).filter(shop -> shop.value().successor().isEmpty());
    }

    /** Accepts callers for which {@link #shopInBusiness} finds a shop. */
    public Access shops() {
        return Access.of(caller -> shopInBusiness(caller).isPresent());
    }

    /** Accepts parents who use an active phone key, or who are signed in. */
    public Access beneficiaries() {
        return Access.of(caller -> households().phoneCard(caller).isPresent()
                || households().byHandset(caller).isPresent()
                || households().bySession(caller).isPresent());
    }

    /**
     * Returns the parent whose phone or session sent the request, with access {@linkplain AccessRefresher brought up to date}. Rejects
     * other callers with {@code NotAllowed}.
     */
    public Addressee beneficiary(Request request) {
        AccountId key = request.caller();
        List<Addressee> places = households()
                .byPhone(key)
                .map(List::of)
                .or(() -> kit.residents()
                        .signedIn(key)
                        .map(resident -> households().byParentBsn(resident.bsn())))
                .orElse(List.of());
        accessRefresher.refreshHouseholds(
                places.stream().map(place -> place.household().id()).toList());
        // The refresh may have revoked the key, or changed which household a session shows.
        return households()
                .byPhone(key)
                .or(() -> households().bySession(key))
                .orElseThrow(() -> Operation.rejection("NotAllowed"));
    }
}
