package org.tallystick.application.internal;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.application.DossierContract.Adopt;
import org.tallystick.application.DossierContract.HeadOf;
import org.tallystick.application.DossierContract.WhileLast;
import org.tallystick.application.KitOperations.CallPage;
import org.tallystick.application.KitOperations.CallView;
import org.tallystick.application.KitOperations.FailureView;
import org.tallystick.application.KitOperations.OrderCalls;
import org.tallystick.application.KitOperations.OrderView;
import org.tallystick.application.KitOperations.ShowOrder;
import org.tallystick.application.KitOperations.ShowSteps;
import org.tallystick.application.KitOperations.StepPage;
import org.tallystick.application.KitOperations.StepView;
import org.tallystick.application.KitOperations.VersionChange;
import org.tallystick.application.Operation;
import org.tallystick.application.Orders.Note;
import org.tallystick.application.Orders.Standing;
import org.tallystick.application.Orders.Summary;
import org.tallystick.application.internal.VersionChanges.Disclosure;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.approvals.ApprovalsContract;
import org.tallystick.contract.approvals.ApprovalsContract.StepFailure;
import org.tallystick.contract.batch.BatchContract.Part;
import org.tallystick.model.Hash;
import org.tallystick.schema.RecordValue;
import org.tallystick.schema.decoder.SchemaDecoder;

/**
 * Builds the views of an order for one reader. Everything is derived from calls that were verified against the order's hash.
 *
 * @param showsPrivate whether the reader may see the content of private dossiers
 */
record OrderViews(RunningKit kit, OrderStore orders, VersionChanges changes, boolean showsPrivate) {
    private static final int STEPS_PER_PAGE = 50;
    private static final int CALL_BYTES_PER_PAGE = 1 << 19;
    private static final int CALL_OVERHEAD_BYTES = 32;

    OrderView show(ShowOrder request) {
        Optional<OrderContent> found = orders.content(request.order());
        if (found.isEmpty()) {
            Summary summary = orders.summary(request.order()).orElseThrow(() -> Operation.rejection("NotFound"));
            return new OrderView(summary, false, Optional.empty(), List.of(), 0, 0, Map.of(), List.of());
        }
        OrderContent order = found.get();
        List<Part> calls =
                order.steps().stream().flatMap(step -> step.calls().stream()).toList();
        CallTotals totals = new CallTotals();
        calls.forEach(call -> totals.add(call.contract(), decoded(call)));
        List<VersionChange> adopted = withoutJournal(() -> calls.stream()
                .flatMap(call -> changeOf(order, call, Disclosure.STORED).stream())
                .toList());
        Map<String, Integer> fields = new TreeMap<>();
        adopted.forEach(change -> changedFields(change).forEach(field -> fields.merge(field, 1, Integer::sum)));
        int created = (int) adopted.stream().filter(VersionChange::isNew).count();
        Optional<Long> number = Optional.of(order.filed().statement().number())
                .filter(unused -> order.summary().state() == Standing.DRAFT);
        List<Note> notes = new ArrayList<>(showsPrivate ? notes(order) : notesWithoutPrivate(order));
        if (isOvertaken(order)) {
            notes.add(0, Note.warning("ErasureOvertaken"));
        }
        return new OrderView(
                order.summary(), true, number, totals.totals(), created, adopted.size() - created, fields, notes);
    }

    /** Whether an erasure step will revert because one of its dossiers gained a version after the order was drafted. */
    private boolean isOvertaken(OrderContent order) {
        return !order.summary().state().hasEnded()
                && order.calls(WhileLast.class).stream()
                        .map(WhileLast::version)
                        .anyMatch(last -> kit.query(new HeadOf(last.dossier()))
                                .filter(head -> head.filed() != last.number())
                                .isPresent());
    }

    /** Counting discloses no personal data, so it is not journalled. */
    private <T> T withoutJournal(Supplier<T> counting) {
        return kit.seen().into(new HashSet<>(), counting);
    }

    private static List<String> changedFields(VersionChange change) {
        return change.isNew()
                ? List.of()
                : change.fields().stream().map(RecordDiff::fieldOf).distinct().toList();
    }

    /** The kit cannot determine which note contains private data, so all are withheld if any private dossier was read. */
    private List<Note> notesWithoutPrivate(OrderContent order) {
        Set<Hash> read = new HashSet<>();
        List<Note> notes = kit.seen().into(read, () -> notes(order));
        return read.isEmpty() ? notes : List.of(Note.warning("NotesWithheld"));
    }

    /** A failure in the application's notes must neither hide the order nor look like "no warnings". */
    private List<Note> notes(OrderContent order) {
        try {
            return kit.orderKind(order.summary().kind())
                    .map(kind -> kind.notes().apply(order))
                    .orElse(List.of());
        } catch (LedgerBusyException e) {
            throw e;
        } catch (RuntimeException e) {
            kit.exceptionMapper().logNotesFailure(order.summary().order(), e);
            return List.of(Note.warning("NotesUnavailable"));
        }
    }

    StepPage steps(ShowSteps request) {
        OrderContent order = require(request.order());
        List<StepView> page = new ArrayList<>();
        for (int index = Math.max(0, request.from()); index < order.steps().size(); index++) {
            if (matchesFilter(order, index, request)) {
                if (page.size() == STEPS_PER_PAGE) {
                    return new StepPage(page, Optional.of(index));
                }
                List<CallView> calls = order.steps().get(index).calls().stream()
                        .map(call -> viewOf(order, call))
                        .toList();
                page.add(new StepView(
                        index, calls, order.hasRun(index), order.failure(index).map(this::viewOf)));
            }
        }
        return new StepPage(page, Optional.empty());
    }

    private boolean matchesFilter(OrderContent order, int index, ShowSteps request) {
        List<Part> calls = order.steps().get(index).calls();
        Predicate<String> makes = name -> calls.stream()
                .flatMap(call -> decoded(call).stream())
                .anyMatch(call -> call.type().name().equals(name));
        Predicate<String> alters = field -> withoutJournal(() -> calls.stream()
                .flatMap(call -> changeOf(order, call, Disclosure.STORED).stream())
                .anyMatch(change -> changedFields(change).contains(field)));
        return (!request.failed().orElse(false) || order.failure(index).isPresent())
                && request.call().stream().allMatch(makes)
                && request.field().stream().allMatch(alters);
    }

    private CallView viewOf(OrderContent order, Part call) {
        Optional<RecordValue> value = decoded(call);
        return new CallView(
                call.contract(),
                call.call(),
                value.map(record -> record.type().name()).orElse(""),
                value.map(SchemaDecoder::toPlain),
                changeOf(order, call, Disclosure.REDACTED));
    }

    private Optional<VersionChange> changeOf(OrderContent order, Part call, Disclosure disclosure) {
        return order.as(call, Adopt.class)
                .flatMap(adopt -> changes.of(adopt.version(), showsPrivate ? disclosure : Disclosure.LISTED));
    }

    private FailureView viewOf(StepFailure failure) {
        Map<String, String> text = new TreeMap<>();
        decoderOf(failure.contract()).ifPresent(decoder -> {
            try {
                for (String language : HandlerExceptionMapper.LANGUAGES) {
                    text.put(language, decoder.describe(failure.reverted(), language));
                }
            } catch (MalformedException e) {
                text.clear();
                if (failure.values().size() > 0) { // the pages translate the library's own codes
                    failure.reverted()
                            .message()
                            .ifPresent(message ->
                                    HandlerExceptionMapper.LANGUAGES.forEach(language -> text.put(language, message)));
                }
            }
        });
        return new FailureView(failure.call(), failure.code(), text);
    }

    private Optional<RecordValue> decoded(Part call) {
        Optional<SchemaDecoder> decoder = decoderOf(call.contract());
        try {
            return decoder.isEmpty()
                    ? Optional.empty()
                    : Optional.of(decoder.get().call(call.call()));
        } catch (MalformedException e) {
            return Optional.empty();
        }
    }

    private Optional<SchemaDecoder> decoderOf(String contract) {
        return Optional.ofNullable(kit.ledger().state().schemas().get(contract));
    }

    CallPage calls(OrderCalls request) {
        List<ApprovalsContract.Step> steps = require(request.order()).steps();
        int from = Math.min(Math.max(0, request.from()), steps.size());
        int to = from;
        for (int bytes = 0; to < steps.size() && bytes < CALL_BYTES_PER_PAGE; to++) {
            bytes += steps.get(to).calls().stream()
                    .mapToInt(call -> call.call().size() + CALL_OVERHEAD_BYTES)
                    .sum();
        }
        return new CallPage(steps.subList(from, to), to < steps.size() ? Optional.of(to) : Optional.empty());
    }

    private OrderContent require(Hash order) {
        return orders.content(order).orElseThrow(() -> Operation.rejection("NotFound"));
    }
}
