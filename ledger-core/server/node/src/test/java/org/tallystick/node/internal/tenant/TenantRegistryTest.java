package org.tallystick.node.internal.tenant;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.crypto.Sha256;
import org.tallystick.fixtures.Programs;
import org.tallystick.model.Bytes;
import org.tallystick.node.internal.tenant.TenantRecord.Stage;

class TenantRegistryTest {
    private static final HostRef ONE = new HostRef("1", "one:1");
    private static final HostRef TWO = new HostRef("2", "two:1");

    @TempDir
    private Path directory;

    private static TenantRecord tenant(String name, HostRef owner) {
        return new TenantRecord(Sha256.hash(Bytes.utf8(name)), name, Stage.HERE, 0, owner, false);
    }

    private TenantRegistry open() throws IOException {
        return TenantRegistry.open(directory.resolve("register"), "");
    }

    @Test
    void aLedgerIsGrantedToOneHostUntilThatIsDeclaredLost() throws IOException {
        TenantRecord claim = tenant("delft", ONE);
        try (TenantRegistry register = open()) {
            register.claim(claim, List.of());
            register.claim(claim, List.of());
            register.put(claim.in(Stage.AWAY, 7, ONE));
        }
        try (TenantRegistry register = open()) {
            String code = ONE.lossCode(claim.chain());
            List<String> otherCodes = List.of(
                    TWO.lossCode(claim.chain()), ONE.lossCode(tenant("ede", ONE).chain()));
            assertThatThrownBy(() -> register.claim(tenant("delft", TWO), otherCodes))
                    .hasMessageContainingAll("one:1", "declare-loss=" + code);
            assertThat(register.claim(tenant("delft", TWO), List.of(code))).isEqualTo(7);
            assertThatThrownBy(() -> register.claim(claim, List.of(code))).hasMessageContaining("two:1");
            assertThat(register.tenants()).isEmpty();
        }
    }

    @Test
    void noDeclarationTakesALedgerThatIsHereLeavingOrDestroyed() throws IOException {
        TenantRecord own = tenant("delft", ONE);
        try (TenantRegistry register = open()) {
            for (Stage stage : List.of(Stage.HERE, Stage.LEAVING, Stage.MOVED, Stage.DESTROYING, Stage.DESTROYED)) {
                register.put(own.in(stage));
                assertThatThrownBy(() -> register.claim(tenant("delft", TWO), List.of(ONE.lossCode(own.chain()))));
                assertThat(register.of(own.chain())).contains(own.in(stage));
            }
        }
    }

    /** Exits with 0 if it can open a register. */
    static final class OtherHost {
        private OtherHost() {}

        public static void main(String[] arguments) throws IOException {
            TenantRegistry.open(Path.of(arguments[0]), "").close();
        }
    }

    /** As when a server starts the new version of an application before it has stopped the old one. */
    @Test
    void aSecondOpeningInTheSameProcessLetsNoOtherProcessIn() throws Exception {
        try (TenantRegistry register = open()) {
            assertThatThrownBy(this::open).hasMessageContaining("another host runs");

            Programs.Ended other = Programs.attempt(new ProcessBuilder(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "-cp",
                    System.getProperty("java.class.path"),
                    OtherHost.class.getName(),
                    directory.resolve("register").toString()));
            assertThat(other.output()).contains("another host runs");
            assertThat(other.code()).isNotZero();
            assertThat(register.problems()).isEmpty();
        }
    }

    @Test
    void aRecordThatCannotBeReadIsNotTakenForAbsentAndHarmsNoOther() throws IOException {
        TenantRecord corrupt = tenant("delft", ONE);
        try (TenantRegistry register = open()) {
            register.admit(corrupt);
            register.admit(tenant("ede", ONE));
        }
        Files.writeString(directory.resolve("register").resolve(corrupt.chain().toHex() + ".json"), "{");
        try (TenantRegistry register = open()) {
            assertThat(register.tenants()).containsExactly(tenant("ede", ONE));
            assertThat(register.problems()).hasSize(1);
            assertThatThrownBy(() -> register.admit(corrupt)).hasMessageContaining("cannot be read");
        }
    }
}
