package org.tallystick.application.signin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.tallystick.application.Kit;
import org.tallystick.application.SqlTables;
import org.tallystick.application.Staff;
import org.tallystick.application.WriteRequest;
import org.tallystick.application.internal.signin.StaffRoles;
import org.tallystick.application.signin.StaffSignIn.LetBackIn;
import org.tallystick.application.signin.StaffSignIn.PastSignIn;
import org.tallystick.application.signin.StaffSignIn.RetireDevice;
import org.tallystick.application.signin.StaffSignIn.ShutOut;
import org.tallystick.application.signin.StaffSignIn.SubmitConfirmation;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.access.AccessContract.Held;
import org.tallystick.contract.approvals.ApprovalsContract;
import org.tallystick.contract.approvals.DeviceRecords.ConfirmDevice;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** Tests the checks made before any transaction is sent, with a fake kit. {@code StaffSignInTest} covers complete sign-ins. */
class SignInServiceTest {
    private static final Instant NOW = Instant.parse("2027-03-08T10:00:00Z");
    private static final Hash ANNA = Sha256.hash(Bytes.utf8("Anna"));
    private static final Hash BRAM = Sha256.hash(Bytes.utf8("Bram"));
    private static final Hash CARLA = Sha256.hash(Bytes.utf8("Carla"));
    private static final AccountId BRAMS_DEVICE = new AccountId(Sha256.hash(Bytes.utf8("device")));

    private final StaffRoles roles = new StaffRoles("town", Map.of("officer", Set.of("welfare")));
    private final List<Object> sent = new ArrayList<>();
    private List<Hash> keptOutByAnna = List.of();
    private List<Held> marks = List.of();
    private List<PastSignIn> signInsOfBram = List.of();

    private final SqlTables lists = played(SqlTables.class, (method, values) -> rowsOf((String) values[0]));
    private final Kit kit = played(Kit.class, (method, values) -> switch (method) {
        case "organisation" -> "town";
        case "now" -> NOW;
        case "lists" -> lists;
        case "hasRole" -> values[1].equals("officer");
        case "query" -> marks;
        case "personOf" -> Optional.of(BRAM).filter(person -> values[0].equals(BRAMS_DEVICE));
        default -> throw new UnsupportedOperationException("it has come as far as " + method);
    });
    private final WriteRequest ofAnna = played(WriteRequest.class, (method, values) -> {
        if (method.equals("staff")) {
            return Optional.of(new Staff(ANNA, "Anna"));
        }
        if (method.equals("caller")) {
            return new AccountId(ANNA);
        }
        return sent.add(values[0]);
    });
    private final SignInService desk = new SignInService(
            kit,
            null,
            PrivateKey.fromSeed(new byte[32]),
            roles,
            Duration.ofHours(8),
            () -> List.of(Set.of("officer", "manager"), Set.of("carer")));

    private static <T> T played(Class<T> type, BiFunction<String, Object[], Object> responses) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, values) -> responses.apply(method.getName(), values)));
    }

    private List<?> rowsOf(String sql) {
        if (sql.contains("ledger_access_revoked_events")) {
            return signInsOfBram;
        }
        return sql.contains("ledger_dossiers_entries") ? keptOutByAnna : List.of();
    }

    private static PastSignIn signIn(String role, Hash transaction) {
        return new PastSignIn(BRAMS_DEVICE, role, NOW, Optional.of(NOW), Optional.empty(), transaction);
    }

    private void assertRejected(ThrowingCallable act, String reason) {
        assertThatThrownBy(act).hasMessage(reason);
        assertThat(sent).isEmpty();
    }

    private void markBramUntil(Instant end) {
        marks = List.of(new Held(roles.lockoutOf(BRAM), new AccessContract.Terms(Optional.of(end), Amount.ZERO), true));
    }

    @Test
    void aShutOutLastsAYearAtMostAndNeedsAPersonWhoIsEnrolled() {
        assertRejected(() -> desk.lockOut(new ShutOut(BRAM, 0), ofAnna), "OutOfRange");
        assertRejected(() -> desk.lockOut(new ShutOut(BRAM, 367), ofAnna), "OutOfRange");
        assertRejected(() -> desk.lockOut(new ShutOut(BRAM, 366), ofAnna), "NotFound");
    }

    @Test
    void aColleagueKeepsOnePersonOutAtATime() {
        keptOutByAnna = List.of(CARLA);
        assertRejected(() -> desk.lockOutColleague(new ShutOut(BRAM, 1), ofAnna), "OneShutOutEach");
    }

    @Test
    void staffManageOnlyThoseWhoLastSignedInToTheirDepartment() {
        signInsOfBram = List.of(signIn("carer", BRAM), signIn("officer", CARLA));
        markBramUntil(NOW.plusSeconds(1));
        SubmitConfirmation confirmation = new SubmitConfirmation(new ApprovalsContract()
                .codec()
                .sign(
                        Hash.ZERO,
                        new ConfirmDevice("town", BRAMS_DEVICE, 1, NOW, Optional.empty()),
                        new AccountId(ANNA),
                        PrivateKey.fromSeed(new byte[32])));

        assertRejected(() -> desk.lockOutColleague(new ShutOut(BRAM, 1), ofAnna), "OtherDepartment");
        assertRejected(() -> desk.unlockColleague(new LetBackIn(BRAM), ofAnna), "OtherDepartment");
        assertRejected(() -> desk.confirm(confirmation, ofAnna), "OtherDepartment");
        assertRejected(() -> desk.withdraw(new RetireDevice(BRAMS_DEVICE), ofAnna), "OtherDepartment");

        signInsOfBram = List.of(signIn("carer", BRAM), signIn("manager", BRAM));
        desk.unlockColleague(new LetBackIn(BRAM), ofAnna);
        assertThat(sent).containsExactly(roles.unlock(BRAM));
    }

    @Test
    void onlyAnotherPersonEndsAShutOut() {
        assertRejected(() -> desk.unlock(new LetBackIn(ANNA), ofAnna), "NotAllowed");
        desk.unlock(new LetBackIn(BRAM), ofAnna);
        assertThat(sent).containsExactly(roles.unlock(BRAM));
    }

    /** Between the mark and the revocations a person still has the roles. */
    @Test
    void aPersonWhoIsJustBeingShutOutChangesNoShutOut() {
        marks = List.of(new Held(
                roles.lockoutOf(ANNA), new AccessContract.Terms(Optional.of(NOW.plusSeconds(1)), Amount.ZERO), true));

        assertRejected(() -> desk.lockOut(new ShutOut(ANNA, 1), ofAnna), "NotAllowed");
        assertRejected(() -> desk.lockOut(new ShutOut(BRAM, 366), ofAnna), "NotAllowed");
        assertRejected(() -> desk.lockOutColleague(new ShutOut(BRAM, 366), ofAnna), "NotAllowed");
        assertRejected(() -> desk.unlock(new LetBackIn(BRAM), ofAnna), "NotAllowed");
    }

    @Test
    void theDeviceOfAColleagueGoesOnlyDuringAShutOutByAThirdPerson() {
        ThrowingCallable withdrawal = () -> desk.withdraw(new RetireDevice(BRAMS_DEVICE), ofAnna);
        assertRejected(withdrawal, "ShutOutFirst");
        markBramUntil(NOW);
        assertRejected(withdrawal, "ShutOutFirst");

        markBramUntil(NOW.plusSeconds(1));
        assertThatThrownBy(withdrawal).hasMessage("it has come as far as ledger");
        keptOutByAnna = List.of(BRAM);
        assertRejected(withdrawal, "ShutOutFirst");
    }
}
