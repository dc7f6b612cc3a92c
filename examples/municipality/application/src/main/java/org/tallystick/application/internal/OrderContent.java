package org.tallystick.application.internal;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tallystick.application.DossierContract.Adopt;
import org.tallystick.application.DossierContract.DossierId;
import org.tallystick.application.DossierContract.DossierOf;
import org.tallystick.application.Dossiers;
import org.tallystick.application.Orders;
import org.tallystick.application.Orders.Adoption;
import org.tallystick.application.Orders.Summary;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.approvals.ApprovalsContract;
import org.tallystick.contract.approvals.ApprovalsContract.FailureOf;
import org.tallystick.contract.approvals.ApprovalsContract.StepFailure;
import org.tallystick.contract.attachments.AttachmentRecords;
import org.tallystick.contract.batch.BatchContract.Part;
import org.tallystick.model.Hash;

/** An order with its verified steps. */
record OrderContent(RunningKit kit, Summary summary, FiledOrder filed, List<ApprovalsContract.Step> steps)
        implements Orders.Content {
    @Override
    public <C extends Call<?>> List<C> calls(Class<C> type) {
        return steps.stream().flatMap(step -> callsOf(step, type)).toList();
    }

    @Override
    public <C extends Call<?>> List<C> executedCalls(Class<C> type) {
        return IntStream.range(0, steps.size())
                .filter(index -> hasRun(index) && failure(index).isEmpty())
                .boxed()
                .flatMap(index -> callsOf(steps.get(index), type))
                .toList();
    }

    boolean hasRun(int index) {
        return index < summary.done() + summary.failed();
    }

    Optional<StepFailure> failure(int index) {
        return summary.failed() > 0 && hasRun(index)
                ? kit.query(new FailureOf(summary.order(), index))
                : Optional.empty();
    }

    @Override
    public <T> List<Adoption<T>> adoptions(Class<T> kind) {
        List<Adoption<T>> found = new ArrayList<>();
        for (Adopt adopt : calls(Adopt.class)) {
            DossierId id = adopt.version().dossier();
            Dossiers dossiers = kit.dossiersOf(id.organisation());
            dossiers.version(id.id(), adopt.version().number(), kind).ifPresent(after -> {
                int base = kit.reader()
                        .status(id, after.number())
                        .orElseThrow()
                        .stored()
                        .base();
                found.add(new Adoption<>(dossiers.version(id.id(), base, kind), after));
            });
        }
        return found;
    }

    @Override
    public List<Hash> erasures() {
        return calls(AttachmentRecords.Erase.class).stream()
                .flatMap(erase -> erase.commitments().stream())
                .flatMap(commitment -> kit.query(new DossierOf(commitment)).stream())
                .distinct()
                .toList();
    }

    private <C> Stream<C> callsOf(ApprovalsContract.Step step, Class<C> type) {
        return step.calls().stream().flatMap(call -> as(call, type).stream());
    }

    /** Returns empty for a call of another type, or for bytes that the contract cannot decode. */
    <C> Optional<C> as(Part call, Class<C> type) {
        ContractCodec codec = kit.ledger().state().codec(type);
        try {
            return codec.id().name().equals(call.contract())
                    ? Optional.of(codec.call(call.call()))
                            .filter(type::isInstance)
                            .map(type::cast)
                    : Optional.empty();
        } catch (MalformedException e) {
            return Optional.empty();
        }
    }
}
