package org.tallystick.examples.municipality.harness;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.api.RevertedException;
import org.tallystick.application.DossierContract.Discard;
import org.tallystick.application.DossierContract.FileVersion;
import org.tallystick.application.DossierContract.VersionId;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.application.Dossiers.Kind;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Operation;
import org.tallystick.application.Orders.Draft;
import org.tallystick.application.Orders.OrderKind;
import org.tallystick.application.Orders.Step;
import org.tallystick.application.SignedInResident;
import org.tallystick.application.Staff;
import org.tallystick.application.WriteRequest;
import org.tallystick.contract.Call;
import org.tallystick.contract.Signed;
import org.tallystick.contract.Statement;
import org.tallystick.contracts.entitlement.HolderRecords.Activate;
import org.tallystick.contracts.entitlement.HolderRecords.Relay;
import org.tallystick.contracts.entitlement.RightRecords.IssueCard;
import org.tallystick.contracts.entitlement.RightRecords.IssueCoupon;
import org.tallystick.examples.municipality.harness.HarnessDossiers.Filed;
import org.tallystick.model.AccountId;

/** A caller's request or a service task in the test harness. */
record HarnessRequest(HarnessKit kit, Map<Class<?>, Kind<?>> kinds, AccountId caller, List<String> origin)
        implements WriteRequest {
    @Override
    public Optional<Staff> staff() {
        return kit.personOf(caller).map(person -> new Staff(person, ""));
    }

    @Override
    public SignedInResident resident() {
        return kit.residents().signedIn(caller).orElseThrow(() -> Operation.rejection("NotAllowed"));
    }

    @Override
    public Draft prepare(OrderKind kind, List<Step> steps) {
        return kit.orders()
                .prepare(
                        caller,
                        kind,
                        steps.stream()
                                .map(step -> new Step(step.calls().stream()
                                        .<Call<?>>map(this::withHarnessKey)
                                        .toList()))
                                .toList());
    }

    @Override
    public <R> R call(Call<R> call) {
        return kit.chain().send(kit.service(), call);
    }

    @Override
    public void callTogether(List<? extends Call<?>> calls) {
        if (!calls.isEmpty()) {
            kit.chain()
                    .sendAll(
                            kit.service(),
                            calls.stream().map(this::withHarnessKey).toList());
        }
    }

    /** The service signs with a code's real key, but the harness knows only its own keys. The account is unchanged. */
    private Call<?> withHarnessKey(Call<?> call) {
        if (call instanceof Relay relay && relay.instruction().statement().deed() instanceof Activate) {
            return new Relay(kit.chain()
                    .harness()
                    .sign(relay.instruction().signer(), relay.instruction().statement()));
        }
        if (call instanceof IssueCoupon coupon) {
            return new IssueCoupon(signedAgain(coupon.key()), coupon.value());
        }
        if (call instanceof IssueCard card) {
            return new IssueCard(signedAgain(card.key()), card.value(), card.daily(), card.pinKey());
        }
        return call;
    }

    private <S extends Statement> Signed<S> signedAgain(Signed<S> signed) {
        return kit.chain().harness().sign(signed.signer(), signed.statement());
    }

    @Override
    public void callEach(List<? extends Call<?>> calls, Class<?>... harmless) {
        for (Call<?> call : calls) {
            try {
                call(call);
            } catch (RevertedException e) {
                if (Stream.of(harmless).map(Class::getSimpleName).noneMatch(e.code()::equals)) {
                    throw e;
                }
            }
        }
    }

    @Override
    public <T extends Record> Version<T> file(Edit<T> edit, Call<?>... with) {
        return store(edit, false, with);
    }

    @Override
    public <T extends Record> List<Version<T>> fileAll(List<Edit<T>> edits) {
        return edits.stream().map(edit -> file(edit)).toList();
    }

    @Override
    public <T extends Record> Version<T> draft(Edit<T> edit, Call<?>... with) {
        return store(edit, true, with);
    }

    @Override
    public <T extends Record> List<Version<T>> draftAll(List<Edit<T>> edits) {
        return edits.stream().map(edit -> draft(edit)).toList();
    }

    @SuppressWarnings("unchecked")
    private <T extends Record> Version<T> store(Edit<T> edit, boolean asDraft, Call<?>... with) {
        Kind<T> kind = (Kind<T>) kinds.get(edit.value().getClass());
        if (kind.isGuarded() != asDraft) {
            throw new IllegalArgumentException(kind.type() + (asDraft ? " is not guarded" : " is guarded"));
        }
        if (edit.receiver().isPresent() && !kind.isShared()) {
            throw new IllegalArgumentException(kind.type() + " is not shared");
        }
        FileVersion filing = kit.dossiers().filing(edit, kind);
        List<Call<?>> calls = Stream.concat(Stream.of(filing), Stream.of(with)).toList();
        int number = kit.chain().sendAll(kit.service(), calls).of(filing);
        VersionId id = new VersionId(kit.dossiers().idOf(edit.id()), number);
        kit.dossiers().filed().add(new Filed(id, kind, edit.value(), edit.file(), edit.receiver()));
        return kit.dossiers().version(edit.id(), number, kind.type()).orElseThrow();
    }

    @Override
    public void discard(Version<?> draft) {
        call(new Discard(new VersionId(kit.dossiers().idOf(draft.id()), draft.number())));
    }
}
