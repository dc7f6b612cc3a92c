package org.tallystick.application;

import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.application.Dossiers.Index;
import org.tallystick.application.Dossiers.Kind;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Operation.Read;
import org.tallystick.application.Operation.Write;
import org.tallystick.application.Orders.Draft;
import org.tallystick.application.Orders.Note;
import org.tallystick.application.Orders.OrderKind;
import org.tallystick.application.bootstrap.Application;
import org.tallystick.contract.Blob;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.MaxBytes;

/** A small application that uses each part of the kit. */
final class Club extends Application {
    /** Private and guarded. */
    record Fellow(String number, String name, String iban) {}

    /** Listed, and registers itself. */
    record Vendor(String name) {}

    /** Private, not guarded, and may have a photo. */
    record Remark(AccountId from, String text) {}

    /** Shared with another club. */
    record Challenge(String text) {}

    /** Private and not guarded. A test can have something happen at the moment when its thread reads one. */
    record Locker(int number, String room, String holder) {
        static final ThreadLocal<Runnable> AT_NEXT_READ = ThreadLocal.withInitial(() -> () -> {});

        /** While set, the record rejects this room, simulating a faulty release. */
        static final AtomicReference<String> REJECTED_ROOM = new AtomicReference<>("");

        Locker {
            if (!room.isEmpty() && room.equals(REJECTED_ROOM.get())) {
                throw new IllegalArgumentException("no such room");
            }
            Runnable action = AT_NEXT_READ.get();
            AT_NEXT_READ.remove();
            action.run();
        }
    }

    record DraftFellows(List<Fellow> fellows) implements Write<Draft> {}

    record ChangeIban(Hash id, String iban) implements Write<Draft> {}

    record EraseDossiers(List<Hash> ids) implements Write<Draft> {}

    record RegisterVendor(String name) implements Write<Void> {}

    record AcceptVendors() implements Write<Draft> {}

    record LeaveRemark(@MaxBytes(40) String text, Optional<Blob> photo) implements Write<Hash> {}

    record Knock() implements Write<Void> {}

    record TellName(String name) implements Write<Void> {}

    record FindFellows(String search) implements Read<List<Version<Fellow>>> {}

    record FellowNumbered(String number) implements Read<List<Version<Fellow>>> {}

    record MyRemarks() implements Read<List<String>> {}

    record PhotoOf(Hash id) implements Read<Blob> {}

    record ProbeByReading(String number) implements Read<Boolean> {}

    record ProbeByWriting(String number) implements Write<Boolean> {}

    record Stumble(String secret) implements Read<Void> {}

    static final Index<Fellow> BY_NUMBER = Index.unique(Fellow.class, "number", fellow -> List.of(fellow.number()));
    static final Index<Remark> BY_SENDER = Index.of(Remark.class, "from", remark -> List.of(remark.from()));
    static final Index<Vendor> BY_NAME = Index.unique(Vendor.class, "name", vendor -> List.of(vendor.name()));
    static final Index<Locker> BY_DOOR = Index.unique(Locker.class, "door", locker -> List.of(locker.number()));
    static final Index<Locker> BY_ROOM = Index.of(Locker.class, "room", locker -> List.of(locker.room()));

    final OrderKind change;
    private final Queue<BiConsumer<Kit, Clerk>> tasks = new ConcurrentLinkedQueue<>();

    /** @param onEnded follows each order */
    Club(BiConsumer<Orders.Content, Clerk> onEnded) {
        change = OrderKind.of("change", "officer").notes(Club::notes).onEnded(onEnded);
    }

    /** Runs a test's code as a task of the application, and throws what that throws. */
    void asTask(BiConsumer<Kit, Clerk> task) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        tasks.add((kit, clerk) -> done.completeAsync(
                () -> {
                    task.accept(kit, clerk);
                    return null;
                },
                Runnable::run));
        done.join();
    }

    @Override
    public String name() {
        return "club";
    }

    @Override
    protected void define(Definition club) {
        club.keep(Kind.of(Fellow.class).guarded().with(BY_NUMBER).searchedBy(one -> List.of(one.name(), one.number())));
        club.keep(Kind.of(Vendor.class).listed().selfRegistered().with(BY_NAME).searchedBy(one -> List.of(one.name())));
        club.keep(Kind.of(Remark.class).with(BY_SENDER));
        club.keep(Kind.of(Challenge.class).shared().searchedBy(one -> List.of(one.text())));
        club.keep(Kind.of(Locker.class).with(BY_DOOR).with(BY_ROOM).searchedBy(one -> List.of(one.room())));
        club.order(change);
        club.every(
                Duration.ofMillis(20),
                clerk -> Optional.ofNullable(tasks.poll()).ifPresent(task -> task.accept(club.kit(), clerk)));
        club.oversight("officer", "auditor");
        defineOrders(club, club.kit().dossiers());
        defineOthers(club, club.kit().dossiers());
    }

    private void defineOrders(Definition club, Dossiers dossiers) {
        Access officer = Access.staff("officer");
        club.write(DraftFellows.class, officer, (write, request) -> {
            List<Version<Fellow>> drafts =
                    request.draftAll(write.fellows().stream().map(Edit::create).toList());
            return request.prepare(
                    change, drafts.stream().map(dossiers::adoption).toList());
        });
        club.write(ChangeIban.class, officer, (write, request) -> {
            Version<Fellow> old = dossiers.get(write.id(), Fellow.class);
            Fellow next = new Fellow(old.value().number(), old.value().name(), write.iban());
            return request.prepare(change, dossiers.adoption(request.draft(old.revise(next))));
        });
        club.write(
                EraseDossiers.class,
                officer,
                (write, request) -> request.prepare(change, dossiers.erasure(write.ids())));
        club.write(
                AcceptVendors.class,
                officer,
                (write, request) -> request.prepare(
                        change,
                        dossiers.drafts(Vendor.class, 0, 100).versions().stream()
                                .map(dossiers::adoption)
                                .toList()));
    }

    private static void defineOthers(Definition club, Dossiers dossiers) {
        Access staff = Access.staff("officer", "auditor");
        club.voidWrite(
                RegisterVendor.class,
                Access.ANYONE,
                (write, request) -> request.draft(Edit.create(request.caller().hash(), new Vendor(write.name()))));
        club.write(LeaveRemark.class, Access.ANYONE, (write, request) -> {
            Bytes photo = write.photo().isEmpty()
                    ? Bytes.EMPTY
                    : bytesOf(write.photo().get());
            return request.file(Edit.create(new Remark(request.caller(), write.text()))
                            .withFile(photo))
                    .id();
        });
        club.voidWrite(Knock.class, Access.ANYONE, (write, request) -> {});
        club.voidWrite(
                TellName.class,
                staff,
                (write, request) -> request.file(
                        Edit.create(request.staff().orElseThrow().person(), new Staff.StaffName(write.name()))));
        club.read(FindFellows.class, staff, (read, request) -> dossiers.search(Fellow.class, read.search(), 50));
        club.read(FellowNumbered.class, staff, (read, request) -> dossiers.lookup(BY_NUMBER, read.number()));
        club.read(
                MyRemarks.class,
                Access.ANYONE,
                (read, request) -> dossiers.lookup(BY_SENDER, request.caller()).stream()
                        .map(remark -> remark.value().text())
                        .toList());
        club.read(
                PhotoOf.class, staff, (read, request) -> Blob.of(dossiers.file(dossiers.get(read.id(), Remark.class))));
        club.read(ProbeByReading.class, staff, (read, request) -> requireFree(dossiers, read.number()));
        club.write(ProbeByWriting.class, staff, (write, request) -> requireFree(dossiers, write.number()));
        club.read(Stumble.class, Access.ANYONE, (read, request) -> {
            throw new IllegalArgumentException(read.secret());
        });
    }

    private static boolean requireFree(Dossiers dossiers, String number) {
        Operation.require(dossiers.lookup(BY_NUMBER, number).isEmpty(), "Taken");
        return true;
    }

    static Bytes bytesOf(Blob blob) throws IOException {
        try (InputStream in = blob.open()) {
            return Bytes.wrap(in.readAllBytes());
        }
    }

    private static List<Note> notes(Orders.Content order) {
        Stream<Note> ibans = order.adoptions(Fellow.class).stream()
                .filter(adoption -> adoption.before().isPresent())
                .map(adoption ->
                        Note.warning("NewIban", "name", adoption.after().value().name()));
        return Stream.concat(ibans, order.erasures().stream().map(id -> Note.of("Erases", "id", id)))
                .toList();
    }
}
