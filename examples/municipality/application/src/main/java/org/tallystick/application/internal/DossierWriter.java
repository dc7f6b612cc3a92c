package org.tallystick.application.internal;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.application.Clerk;
import org.tallystick.application.DossierContract.Discard;
import org.tallystick.application.DossierContract.FileVersion;
import org.tallystick.application.DossierContract.IntentId;
import org.tallystick.application.DossierContract.Shelf;
import org.tallystick.application.DossierContract.VersionStatus;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.application.Dossiers.Kind;
import org.tallystick.application.Dossiers.Stage;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Operation;
import org.tallystick.application.Secrets;
import org.tallystick.application.internal.FilingQuotas.FiledSheet;
import org.tallystick.application.internal.FilingQuotas.FilingPayer;
import org.tallystick.application.internal.TermTable.TermRow;
import org.tallystick.contract.Call;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/**
 * Writes versions of the organisation's own dossiers. Everything is validated before any data is stored. Thread-safe.
 *
 * <p>Unique constraints are race-free. Within this process, a lock is held from the check until the filing is final. The
 * contract's session check fences off other processes, and this process's filings with an unknown outcome.
 */
final class DossierWriter {
    static final int VERSIONS_PER_TRANSACTION = 16;

    /**
     * The party on whose behalf a version is filed: staff, another caller, or the service itself. Requests of enrolled keys are
     * journalled.
     *
     * @param payer empty for the service itself
     */
    record Filer(
            ServiceTransactions transactions,
            Optional<IntentId> entered,
            Optional<AccountId> nonStaffCaller,
            Optional<FilingPayer> payer) {}

    /** An edit that has been checked against its kind and its dossier. */
    private record ValidatedEdit(Edit<?> edit, Shelf shelf, Sheet sheet, Map<String, String> uniqueTerms) {}

    private final DossierStore store;
    private final TermLocks locks = new TermLocks();
    private final FilingQuotas quotas;
    private volatile Hash session = Secrets.random();

    DossierWriter(DossierStore store, FilingQuotas quotas) {
        this.store = store;
        this.quotas = quotas;
    }

    /** Files edits of different dossiers. {@code with} is included in the first edit's transaction. */
    <T extends Record> List<Version<T>> file(Filer filer, List<Edit<T>> edits, boolean asDrafts, List<Call<?>> with) {
        List<ValidatedEdit> checked =
                edits.stream().map(edit -> check(edit, asDrafts, filer)).toList();
        if (edits.stream().map(Edit::id).distinct().count() < edits.size()) {
            throw new IllegalArgumentException("a dossier appears twice among the edits");
        }
        Map<String, String> uniqueTerms = new HashMap<>();
        for (ValidatedEdit one : checked) {
            one.uniqueTerms()
                    .forEach((term, index) ->
                            Operation.require(uniqueTerms.put(term, index) == null, "AlreadyInUse", "index", index));
        }
        List<Integer> numbers = locks.withLocks(uniqueTerms.keySet(), () -> send(filer, checked, uniqueTerms, with));
        List<Version<T>> versions = new ArrayList<>();
        for (int i = 0; i < edits.size(); i++) {
            versions.add(filed(edits.get(i), numbers.get(i)));
        }
        return versions;
    }

    private <T extends Record> ValidatedEdit check(Edit<T> edit, boolean asDraft, Filer filer) {
        Kind<T> kind = store.kinds().of(edit.value().getClass());
        if (kind.isGuarded() != asDraft) {
            throw new IllegalArgumentException(
                    kind.type().getSimpleName() + (asDraft ? " is not guarded; file it" : " is guarded; draft it"));
        }
        if (edit.receiver().isPresent() && !kind.isShared()) {
            throw new IllegalArgumentException(kind.type().getSimpleName() + " is not shared; use Kind.shared");
        }
        Operation.require(!asDraft || filer.nonStaffCaller().isEmpty() || kind.isSelfRegistered(), "NotAllowed");
        // fail early: an exception from the kind's functions would stall the index
        store.searchable().terms().all(kind, edit.value());
        Optional<VersionStatus> current = store.reader().status(store.idOf(edit.id()), 0);
        int base = current.map(status -> status.id().number()).orElse(0);
        boolean isGone = current.filter(store.reader()::isRetained).isEmpty();
        boolean isNext =
                edit.base() == base && store.peek(edit.id(), base, kind.type()).isPresent();
        Operation.require(isGone ? edit.base() == 0 : isNext, "Overtaken");
        return new ValidatedEdit(
                edit,
                DossierKindRegistry.shelfOf(kind),
                DossierKindRegistry.sheetOf(edit),
                store.searchable().terms().unique(kind, edit.value()));
    }

    private List<Integer> send(
            Filer filer, List<ValidatedEdit> checked, Map<String, String> uniqueTerms, List<Call<?>> with) {
        Hash own = session;
        long stamp = store.reader().stamp();
        Optional<Long> seen = uniqueTerms.isEmpty()
                ? Optional.empty()
                : Optional.of(store.searchable()
                        .catchUp(checked.stream().map(ValidatedEdit::shelf).collect(Collectors.toSet())));
        List<Call<?>> discards = seen.isEmpty() ? List.of() : displacedDrafts(filer, checked, uniqueTerms);
        List<FileVersion> calls = checked.stream()
                .map(one -> new FileVersion(
                        one.sheet()
                                .shelved(
                                        one.shelf(),
                                        store.idOf(one.edit().id()),
                                        one.edit().file(),
                                        one.edit().receiver()),
                        one.edit().base(),
                        own,
                        seen,
                        filer.entered()))
                .toList();
        Supplier<List<Integer>> filing = () -> {
            try {
                filer.transactions().sendEach(Chunks.of(discards, Clerk.MAX_BATCH_CALLS), reason -> false);
                return numbersOf(filer, calls, with);
            } catch (LedgerBusyException e) {
                session = Secrets.random(); // it may still become final, unseen by the next check
                throw e;
            }
        };
        List<Integer> numbers = filer.payer()
                .map(payer -> quotas.within(payer, depositsOf(calls, checked), filing))
                .orElseGet(filing);
        for (int i = 0; i < calls.size(); i++) {
            Hash commitment = calls.get(i).shelved().sheet().commitment();
            store.reader().putInCache(commitment, checked.get(i).sheet(), stamp);
        }
        return numbers;
    }

    private static List<FiledSheet> depositsOf(List<FileVersion> calls, List<ValidatedEdit> checked) {
        return IntStream.range(0, calls.size())
                .mapToObj(i -> new FiledSheet(
                        calls.get(i).shelved().sheet(),
                        checked.get(i).edit().file().size()))
                .toList();
    }

    private static List<Integer> numbersOf(Filer filer, List<FileVersion> calls, List<Call<?>> with) {
        if (calls.size() == 1) {
            List<Call<?>> together = new ArrayList<>(calls);
            together.addAll(with);
            return List.of((Integer) filer.transactions().send(together).get(0));
        }
        return filer.transactions().sendEach(Chunks.of(calls, VERSIONS_PER_TRANSACTION), reason -> false).stream()
                .flatMap(List::stream)
                .map(Integer.class::cast)
                .toList();
    }

    /** Rejects a value that another dossier has. Staff may take it over from a draft; returns the calls that discard such drafts. */
    private List<Call<?>> displacedDrafts(Filer filer, List<ValidatedEdit> checked, Map<String, String> uniqueTerms) {
        Map<String, Set<Hash>> givers = giversByTerm(checked);
        boolean isStaff = filer.entered().isPresent() && filer.nonStaffCaller().isEmpty();
        Set<Call<?>> discards = new LinkedHashSet<>();
        for (TermRow row : store.searchable().rows(List.copyOf(uniqueTerms.keySet()))) {
            Optional<VersionStatus> other = givers.get(row.term()).contains(row.dossier())
                    ? Optional.empty()
                    : store.reader()
                            .status(store.idOf(row.dossier()), row.version())
                            .filter(store.reader()::isRetained);
            Stage stage = other.map(VersionReader::stageOf).orElse(Stage.DISCARDED);
            if (stage == Stage.DRAFT && isStaff) {
                discards.add(new Discard(other.orElseThrow().id()));
            } else if (stage == Stage.DRAFT || stage == Stage.CURRENT) {
                Hash dossier = isStaff ? row.dossier() : null;
                throw Operation.rejection("AlreadyInUse", "index", uniqueTerms.get(row.term()), "dossier", dossier);
            }
        }
        return List.copyOf(discards);
    }

    /**
     * Returns, per unique value, the dossiers that may give it up: those that change atomically with its new owner. For
     * versions that means the same transaction, since another one can revert; for drafts, the step that adopts them.
     */
    private static Map<String, Set<Hash>> giversByTerm(List<ValidatedEdit> checked) {
        int together = checked.get(0).shelf().isGuarded() ? checked.size() : VERSIONS_PER_TRANSACTION;
        Map<String, Set<Hash>> givers = new HashMap<>();
        for (List<ValidatedEdit> group : Chunks.of(checked, together)) {
            Set<Hash> dossiers = group.stream().map(one -> one.edit().id()).collect(Collectors.toSet());
            group.forEach(one -> one.uniqueTerms().keySet().forEach(term -> givers.put(term, dossiers)));
        }
        return givers;
    }

    private <T extends Record> Version<T> filed(Edit<T> edit, int number) {
        VersionStatus status =
                store.reader().status(store.idOf(edit.id()), number).orElseThrow();
        return new Version<>(
                edit.id(),
                number,
                status.stored().commitment(),
                status.stored().at(),
                VersionReader.stageOf(status),
                edit.file().size() > 0,
                edit.value());
    }
}
