package org.tallystick.application.internal;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.application.Clerk;
import org.tallystick.application.DossierContract;
import org.tallystick.application.DossierContract.DossierId;
import org.tallystick.application.DossierContract.VersionId;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.internal.DossierWriter.Filer;
import org.tallystick.contract.Call;

/** The {@link Clerk} of one request or task. */
class ServiceClerk implements Clerk {
    private final RunningKit kit;
    private final Filer filer;

    ServiceClerk(RunningKit kit, Filer filer) {
        this.kit = kit;
        this.filer = filer;
    }

    /** Creates a clerk for a background task. */
    static Clerk ofTask(RunningKit kit) {
        return new ServiceClerk(
                kit,
                new Filer(
                        new ServiceTransactions(kit.link(), Optional.empty()),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty()));
    }

    final RunningKit kit() {
        return kit;
    }

    final Filer filer() {
        return filer;
    }

    @Override
    @SuppressWarnings("unchecked")
    public <R> R call(Call<R> call) {
        return (R) filer.transactions().send(List.of(call)).get(0);
    }

    @Override
    public void callTogether(List<? extends Call<?>> calls) {
        if (!calls.isEmpty()) {
            filer.transactions().send(calls);
        }
    }

    @Override
    public void callEach(List<? extends Call<?>> calls, Class<?>... harmless) {
        List<String> reasons = Stream.of(harmless).map(Class::getSimpleName).toList();
        filer.transactions().sendEach(Chunks.of(calls, 1), reasons::contains);
    }

    @Override
    public <T extends Record> Version<T> file(Edit<T> edit, Call<?>... with) {
        return kit.writer().file(filer, List.of(edit), false, List.of(with)).get(0);
    }

    @Override
    public <T extends Record> List<Version<T>> fileAll(List<Edit<T>> edits) {
        return kit.writer().file(filer, edits, false, List.of());
    }

    @Override
    public <T extends Record> Version<T> draft(Edit<T> edit, Call<?>... with) {
        return kit.writer().file(filer, List.of(edit), true, List.of(with)).get(0);
    }

    @Override
    public <T extends Record> List<Version<T>> draftAll(List<Edit<T>> edits) {
        return kit.writer().file(filer, edits, true, List.of());
    }

    @Override
    public void discard(Version<?> draft) {
        DossierId dossier = new DossierId(kit.organisation(), draft.id());
        call(new DossierContract.Discard(new VersionId(dossier, draft.number())));
    }
}
