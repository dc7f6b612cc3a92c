package org.tallystick.application.signin;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.tallystick.application.Kit;
import org.tallystick.application.Staff;
import org.tallystick.application.internal.signin.StaffRoles;
import org.tallystick.application.signin.StaffSignIn.PastSignIn;
import org.tallystick.application.signin.StaffSignIn.StaffDevice;
import org.tallystick.application.signin.StaffSignIn.StaffMember;
import org.tallystick.contract.approvals.DeviceRecords.DeviceState;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/**
 * SQL queries about an organisation's staff. They start from enrolments rather than names, so they also reveal users fabricated
 * with a stolen sign-in key. Thread-safe; blocks.
 */
final class StaffQueries {
    static final int MAX_MEMBERS = 5_000;
    static final int MAX_SIGN_INS = 200;

    private static final String ENROLMENTS = " from ledger_approvals_enrolments e ";
    private static final String WITH_HOLDERS = ENROLMENTS + "join ledger_access_holders h on h.account = e.account ";

    private final Kit kit;

    private record RoleOfPerson(Hash person, String role) {}

    StaffQueries(Kit kit) {
        this.kit = kit;
    }

    /** Lists the staff members, most recently enrolled first. */
    List<StaffMember> members(String organisation) {
        Map<Hash, List<String>> roles = currentRoles(organisation);
        Map<Hash, Instant> shutOut = lockouts(organisation);
        Map<Hash, List<StaffDevice>> devices = devices(organisation);
        record Enrolled(Hash person, Instant first, int keys) {}
        String sql = "select e.person, min(e.since), count(*)" + ENROLMENTS
                + "where e.scope = ? group by e.person order by max(e.since_ms) desc limit " + MAX_MEMBERS;
        List<Enrolled> persons =
                kit.lists().select(sql, row -> new Enrolled(hash(row, 1), time(row, 2), row.getInt(3)), organisation);
        return persons.stream()
                .map(enrolled -> new StaffMember(
                        new Staff(enrolled.person(), nameOf(organisation, enrolled.person())),
                        enrolled.first(),
                        enrolled.keys(),
                        roles.getOrDefault(enrolled.person(), List.of()),
                        Optional.ofNullable(shutOut.get(enrolled.person())),
                        devices.getOrDefault(enrolled.person(), List.of())))
                .toList();
    }

    private String nameOf(String organisation, Hash person) {
        return kit.dossiersOf(organisation)
                .find(person, Staff.StaffName.class)
                .map(version -> version.value().name())
                .orElse("");
    }

    private Map<Hash, List<String>> currentRoles(String organisation) {
        String sql = "select distinct e.person, h.role" + WITH_HOLDERS
                + "where e.scope = ? and h.scope = e.scope and (h.until_ms is null or h.until_ms > ?) order by h.role";
        return kit
                .lists()
                .select(sql, row -> new RoleOfPerson(hash(row, 1), row.getString(2)), organisation, nowMillis())
                .stream()
                .collect(Collectors.groupingBy(
                        RoleOfPerson::person, Collectors.mapping(RoleOfPerson::role, Collectors.toList())));
    }

    private Map<Hash, Instant> lockouts(String organisation) {
        String sql = "select account, until from ledger_access_holders where role = ? and scope = ? and until_ms > ?";
        return kit
                .lists()
                .select(
                        sql,
                        row -> Map.entry(hash(row, 1), time(row, 2)),
                        StaffRoles.LOCKOUT_ROLE,
                        organisation,
                        nowMillis())
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** The most recent role grants to a person's keys, newest first. */
    List<PastSignIn> signIns(String organisation, Hash person) {
        String revocation = "(select min(r.block_time) from ledger_access_revoked_events r"
                + " where r.holder_account = g.holder_account and r.holder_role = g.holder_role"
                + " and r.holder_scope = g.holder_scope and r.row_key > g.row_key and r.block_time < g.terms_until)";
        String sql = "select g.holder_account, g.holder_role, g.block_time, g.terms_until, " + revocation
                + ", g.transaction_id" + ENROLMENTS
                + "join ledger_access_granted_events g on g.holder_account = e.account and g.holder_scope = e.scope"
                + " where e.scope = ? and e.person = ? order by g.row_key desc limit " + MAX_SIGN_INS;
        return kit.lists().select(sql, StaffQueries::signIn, organisation, person);
    }

    /** Returns the roles of a person's latest sign-in to this organisation, even if they have since expired or been revoked. */
    Set<String> latestRoles(Hash person) {
        List<PastSignIn> grants = signIns(kit.organisation(), person);
        return grants.stream()
                .takeWhile(grant -> grant.transaction().equals(grants.get(0).transaction()))
                .map(PastSignIn::role)
                .collect(Collectors.toSet());
    }

    private static PastSignIn signIn(ResultSet row) throws SQLException {
        return new PastSignIn(
                account(row), row.getString(2), time(row, 3), timeIfAny(row, 4), timeIfAny(row, 5), hash(row, 6));
    }

    /** Returns the users that this person has currently locked out. The journal entry is in the same transaction as the lockout. */
    List<Hash> lockedOutBy(Hash person) {
        String sql = """
                select distinct h.account from ledger_access_holders h
                join ledger_access_granted_events g on g.holder_account = h.account and g.holder_role = h.role
                  and g.holder_scope = h.scope and g.terms_until = h.until
                join ledger_dossiers_entries e on e.transaction = g.transaction_id
                where h.role = ? and h.scope = ? and h.until_ms > ? and e.person = ?""";
        return kit.lists()
                .select(sql, row -> hash(row, 1), StaffRoles.LOCKOUT_ROLE, kit.organisation(), nowMillis(), person);
    }

    /** Whether this organisation has enrolled a key of a person. */
    boolean isEnrolled(Hash person) {
        String sql = "select e.account" + ENROLMENTS + "where e.scope = ? and e.person = ? limit 1";
        return !kit.lists()
                .select(sql, StaffQueries::account, kit.organisation(), person)
                .isEmpty();
    }

    /** The keys of a person in this organisation that have an unrevoked role, whether current or expired. */
    List<AccountId> keysWithRoles(Hash person) {
        String sql = "select distinct e.account" + WITH_HOLDERS + "where e.scope = ? and e.person = ?";
        return kit.lists().select(sql, StaffQueries::account, kit.organisation(), person);
    }

    /** Returns keys of this organisation whose role expired before the given time and is still in the state. */
    List<AccountId> keysExpiredBefore(String role, Instant time, int max) {
        String sql = "select e.account" + WITH_HOLDERS
                + "where e.scope = ? and h.role = ? and h.scope = e.scope and h.until_ms < ? limit " + max;
        return kit.lists().select(sql, StaffQueries::account, kit.organisation(), role, time.toEpochMilli());
    }

    /** Each person's devices: confirmed devices first, then newest first. */
    private Map<Hash, List<StaffDevice>> devices(String organisation) {
        String sql = "select e.person, d.account, d.state, d.since" + ENROLMENTS
                + "join ledger_approvals_devices d on d.scope = e.scope and d.account = e.account where e.scope = ?"
                + " order by case when d.state = 'CONFIRMED' then 0 else 1 end, d.since_ms desc limit " + MAX_MEMBERS;
        return kit.lists().select(sql, row -> Map.entry(hash(row, 1), device(row)), organisation).stream()
                .collect(Collectors.groupingBy(
                        Map.Entry::getKey, Collectors.mapping(Map.Entry::getValue, Collectors.toList())));
    }

    private static StaffDevice device(ResultSet row) throws SQLException {
        return new StaffDevice(new AccountId(hash(row, 2)), DeviceState.valueOf(row.getString(3)), time(row, 4));
    }

    private long nowMillis() {
        return kit.now().toEpochMilli();
    }

    private static AccountId account(ResultSet row) throws SQLException {
        return new AccountId(hash(row, 1));
    }

    private static Hash hash(ResultSet row, int column) throws SQLException {
        return Hash.fromHex(row.getString(column));
    }

    private static Instant time(ResultSet row, int column) throws SQLException {
        return row.getObject(column, OffsetDateTime.class).toInstant();
    }

    private static Optional<Instant> timeIfAny(ResultSet row, int column) throws SQLException {
        return row.getObject(column) == null ? Optional.empty() : Optional.of(time(row, column));
    }
}
