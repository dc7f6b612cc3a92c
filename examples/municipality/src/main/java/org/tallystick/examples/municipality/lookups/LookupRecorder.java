package org.tallystick.examples.municipality.lookups;

import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Interceptor.Invocation;
import org.tallystick.application.Kit;
import org.tallystick.application.Operation;
import org.tallystick.application.Orders.Draft;
import org.tallystick.application.Secrets;
import org.tallystick.examples.municipality.Town;
import org.tallystick.model.Hash;

/**
 * Records the look-up of one staff request. Its first query is recorded before it is sent. Further persons are recorded together
 * before the response is sent, so the number of transactions does not grow with the number of queries. Request-scoped.
 */
final class LookupRecorder {
    private final Kit kit;
    private final Invocation invocation;
    private final RecentLookups recent;
    private final LookupNotices notices;
    private final Set<String> subjects = new HashSet<>();
    private final List<String> unrecorded = new ArrayList<>();
    private Optional<Version<RegisterLookup>> filed = Optional.empty();

    LookupRecorder(Kit kit, Invocation invocation, RecentLookups recent, LookupNotices notices) {
        this.kit = kit;
        this.invocation = invocation;
        this.recent = recent;
        this.notices = notices;
    }

    void beforeQuery(Collection<String> bsns) {
        Optional<Hash> officer = kit.personOf(invocation.request().caller());
        if (officer.isEmpty()) {
            return;
        }
        RegisterLookup lookup = filed.map(Version::value).orElseGet(() -> open(officer.get()));
        bsns.stream()
                .map(bsn -> LookupSubjects.subjectOf(kit, bsn))
                .filter(subject -> !(isRead() && recent.contains(lookup, subject)))
                .filter(subjects::add)
                .forEach(unrecorded::add);
        if (filed.isEmpty() && !unrecorded.isEmpty()) {
            file(Edit.create(Secrets.random(), lookup.ended(subjects.size(), false, Optional.empty())));
        }
        if (lookup.purpose() == LookupPurpose.CERTIFICATE) {
            bsns.forEach(bsn -> notices.send(bsn, invocation.clerk()));
        }
    }

    /** Records the outcome and the remaining persons. The response is empty if there is none. */
    void end(boolean hasFailed, Optional<Object> response) {
        filed.ifPresent(version -> {
            RegisterLookup ended =
                    version.value().ended(subjects.size(), hasFailed, response.flatMap(LookupRecorder::orderIn));
            if (!ended.equals(version.value())) {
                file(version.revise(ended));
            }
        });
    }

    private RegisterLookup open(Hash officer) {
        Class<?> operation = invocation.operation().getClass();
        LookupPurpose purpose = Optional.ofNullable(operation.getAnnotation(OpensCase.class))
                .map(OpensCase::value)
                .orElse(LookupPurpose.ON_FILE);
        Optional<Hash> dossier = Optional.empty();
        if (purpose == LookupPurpose.ON_FILE) {
            dossier = invocation.dossiersRead().stream().findFirst();
            if (dossier.isEmpty()) {
                throw new IllegalStateException(operation.getSimpleName()
                        + " queries the population register without a case; read its dossier first, or add @OpensCase");
            }
        } else if (purpose == LookupPurpose.CERTIFICATE) {
            requireWithinDailyLimit(officer);
        }
        return new RegisterLookup(
                officer, kit.hostTime(), operation.getSimpleName(), purpose, dossier, 0, false, Optional.empty());
    }

    private void requireWithinDailyLimit(Hash officer) {
        int max = LookupsPart.MAX_CERTIFICATES_PER_DAY;
        String today = RegisterLookup.officerAndDay(officer, Town.day(kit.hostTime()));
        int count = kit.dossiers()
                .lookup(RegisterLookup.FOR_CERTIFICATES, today, 0, max)
                .versions()
                .size();
        Operation.require(count < max, "TooManyLookups", "max", max);
    }

    /** Files both kinds in one call, which is one transaction for up to 22,500 persons. */
    private void file(Edit<RegisterLookup> edit) {
        RegisterLookup lookup = edit.value();
        List<Edit<Record>> edits = new ArrayList<>();
        edits.add(new Edit<>(edit.id(), edit.base(), lookup, edit.file(), edit.receiver()));
        for (int from = 0; from < unrecorded.size(); from += LookupSubjects.MAX_SUBJECTS) {
            List<String> part =
                    unrecorded.subList(from, Math.min(unrecorded.size(), from + LookupSubjects.MAX_SUBJECTS));
            edits.add(Edit.create(new LookupSubjects(edit.id(), lookup.at(), lookup.purpose(), List.copyOf(part))));
        }
        Version<Record> first = invocation.clerk().fileAll(edits).get(0);
        filed = Optional.of(new Version<>(
                first.id(), first.number(), first.commitment(), first.at(), first.stage(), false, lookup));
        if (isRead()) {
            unrecorded.forEach(subject -> recent.add(lookup, subject));
        }
        unrecorded.clear();
    }

    private boolean isRead() {
        return invocation.operation() instanceof Operation.Read<?>;
    }

    /** A write returns its draft, or a record that has it as a field. */
    private static Optional<Hash> orderIn(Object response) {
        if (response instanceof Draft draft) {
            return Optional.of(draft.draftOrder());
        }
        if (response instanceof Record) {
            for (RecordComponent component : response.getClass().getRecordComponents()) {
                if (component.getType() == Draft.class) {
                    try {
                        return orderIn(component.getAccessor().invoke(response));
                    } catch (ReflectiveOperationException e) {
                        throw new IllegalStateException("a response must be a public record", e);
                    }
                }
            }
        }
        return Optional.empty();
    }
}
