package org.tallystick.application.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.application.Access;
import org.tallystick.application.ApplicationClient;
import org.tallystick.application.Definition;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.application.Dossiers.Index;
import org.tallystick.application.Dossiers.Kind;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.KitFixture;
import org.tallystick.application.KitOperations.ShowOrder;
import org.tallystick.application.Operation;
import org.tallystick.application.Operation.Write;
import org.tallystick.application.Orders.Draft;
import org.tallystick.application.Orders.Note;
import org.tallystick.application.Orders.OrderKind;
import org.tallystick.application.bootstrap.Application;
import org.tallystick.contract.approvals.DeviceRecords.WithdrawDevice;
import org.tallystick.model.Hash;

/** What can happen between the preparation of an erasure and the end of its cancellation period. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class WaitingOrdersTest {
    private final Set<Hash> unclosable = ConcurrentHashMap.newKeySet();
    private final OrderKind erasing = OrderKind.of("erase", "officer")
            .onEnded((order, clerk) ->
                    Operation.require(!unclosable.contains(order.summary().order()), "Unclosable"));

    private RunningKit kit;
    private KitFixture fixture;
    private ApplicationClient anna;
    private ApplicationClient bram;

    private static final Index<Bed> BY_NUMBER = Index.unique(Bed.class, "number", bed -> List.of(bed.number()));

    record Patient(String name) {}

    record Bed(long number) {}

    record PlaceBed(long number) implements Write<Hash> {}

    /** Gives a bed's number to a new one. The edit that frees it comes last, after those of some spare beds. */
    record ReplaceBed(Hash id, int spares) implements Write<Void> {}

    record AdmitPatient() implements Write<Hash> {}

    record RenamePatient(Hash id) implements Write<Void> {}

    record ErasePatient(Hash id) implements Write<Draft> {}

    private final class Ward extends Application {
        @Override
        public String name() {
            return "ward";
        }

        @Override
        protected void define(Definition ward) {
            kit = (RunningKit) ward.kit();
            Access officer = Access.staff("officer");
            ward.keep(Kind.of(Patient.class));
            ward.keep(Kind.of(Bed.class).with(BY_NUMBER));
            ward.order(erasing);
            ward.write(
                    PlaceBed.class,
                    officer,
                    (write, request) ->
                            request.file(Edit.create(new Bed(write.number()))).id());
            ward.voidWrite(ReplaceBed.class, officer, (write, request) -> request.fileAll(replacement(write)));
            ward.oversight("officer", "auditor");
            ward.write(
                    AdmitPatient.class,
                    officer,
                    (write, request) ->
                            request.file(Edit.create(new Patient("Aal"))).id());
            ward.voidWrite(
                    RenamePatient.class,
                    officer,
                    (write, request) -> request.file(
                            kit.dossiers().get(write.id(), Patient.class).revise(new Patient("Bos"))));
            ward.write(
                    ErasePatient.class,
                    officer,
                    (write, request) -> request.prepare(erasing, kit.dossiers().erasure(List.of(write.id()))));
        }
    }

    private List<Edit<Bed>> replacement(ReplaceBed write) {
        Version<Bed> old = kit.dossiers().get(write.id(), Bed.class);
        long number = old.value().number();
        List<Edit<Bed>> edits = new ArrayList<>();
        LongStream.rangeClosed(0, write.spares()).forEach(spare -> edits.add(Edit.create(new Bed(number + spare))));
        edits.add(old.revise(new Bed(-number)));
        return edits;
    }

    @BeforeAll
    void open(@TempDir Path directory) {
        fixture = new KitFixture(directory, Ward::new, "ward");
        fixture.open(mandate -> mandate.cancellableWithin(72));
        anna = fixture.staff(0, "anna", "officer");
        bram = fixture.staff(0, "bram", "officer");
    }

    @AfterAll
    void close() {
        fixture.close();
    }

    @Test
    void theApproverIsWarnedOfAVersionThatTheOrderLacks() {
        Hash id = anna.call(new AdmitPatient());
        Hash order = anna.prepare(new ErasePatient(id));
        assertThat(bram.call(new ShowOrder(order)).notes()).isEmpty();

        anna.call(new RenamePatient(id));

        assertThat(bram.call(new ShowOrder(order)).notes()).containsExactly(Note.warning("ErasureOvertaken"));
    }

    @Test
    void noVersionIsFiledAfterTheOrderIsDone() {
        Hash id = anna.call(new AdmitPatient());
        assertThat(bram.approve(anna.prepare(new ErasePatient(id))).done()).isEqualTo(1);

        assertThatThrownBy(() -> anna.call(new RenamePatient(id))).hasMessage("AwaitsErasure");
    }

    @Test
    void aUniqueValueMovesOnlyWithinOneTransactionSinceAnotherCanRevert() {
        Hash bed = anna.call(new PlaceBed(100));
        bram.approve(anna.prepare(new ErasePatient(bed)));

        Throwable rejection =
                catchThrowable(() -> anna.call(new ReplaceBed(bed, DossierWriter.VERSIONS_PER_TRANSACTION - 1)));

        assertThat(kit.dossiers().lookup(BY_NUMBER, 100L))
                .extracting(Version::id)
                .containsExactly(bed);
        assertThat(rejection).hasMessage("AlreadyInUse");
        anna.call(new ReplaceBed(anna.call(new PlaceBed(200)), DossierWriter.VERSIONS_PER_TRANSACTION - 2));
    }

    @Test
    void theRunnerSendsNoStepThatAWithdrawnDeviceHasSigned() {
        ApplicationClient carla = fixture.staff(0, "carla", "officer");
        Hash order = carla.prepare(new ErasePatient(anna.call(new AdmitPatient())));
        OrderStore orders = kit.ordersOf("ward");
        OrderContent read = orders.content(order).orElseThrow();

        fixture.decide(List.of(new WithdrawDevice("ward", carla.account())));

        assertThatThrownBy(() -> bram.approve(order)).hasMessage("signer-withdrawn");
        assertThatThrownBy(() -> new OrderRunner(kit, orders).runSteps(read)).hasMessage("SignerWithdrawn");
    }

    @Test
    void healthNamesEachOrderThatCannotContinue() {
        Hash first = anna.prepare(new ErasePatient(anna.call(new AdmitPatient())));
        Hash second = anna.prepare(new ErasePatient(anna.call(new AdmitPatient())));
        unclosable.addAll(List.of(first, second));

        bram.reject(first);
        bram.reject(second);

        KitFixture.await("both orders in health", () -> {
            String warnings = fixture.ledger(0).health().toString();
            return warnings.contains(first + ": Unclosable") && warnings.contains(second + ": Unclosable");
        });
    }

    @Test
    void anOrderThatIsRejectedAfterTheRunnerHasReadItIsNoFault() {
        Hash order = anna.prepare(new ErasePatient(anna.call(new AdmitPatient())));
        OrderStore orders = kit.ordersOf("ward");
        OrderContent read = orders.content(order).orElseThrow();

        bram.reject(order);

        assertThatCode(() -> new OrderRunner(kit, orders).runSteps(read)).doesNotThrowAnyException();
    }
}
