package org.tallystick.examples.municipality.lookups;

import java.io.IOException;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.tallystick.application.Access;
import org.tallystick.application.Definition;
import org.tallystick.application.Dossiers;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Interceptor.Invocation;
import org.tallystick.application.Kit;
import org.tallystick.application.Operation;
import org.tallystick.examples.municipality.Versions;
import org.tallystick.examples.municipality.register.PopulationRegister;
import org.tallystick.examples.municipality.register.RegisterQueries;
import org.tallystick.examples.municipality.register.RegisterQueries.Observation;
import org.tallystick.model.Hash;

/**
 * Puts every query of the population register that a staff request causes behind one check: it needs a case, and it is recorded
 * before the officer gets any response. A handler does nothing for this, so it cannot forget it. See {@code docs/who-can-do-what.md}.
 */
public final class LookupsPart {
    /** The number of certificates for which one officer can query the register on one day. */
    public static final int MAX_CERTIFICATES_PER_DAY = 50;

    private static final int MAX_SHOWN = 200;

    /** Lists the latest 200 look-ups about the signed-in resident, newest first. */
    public record MyLookups() implements Operation.Read<List<OwnLookup>> {}

    /** A look-up as its subject sees it. With the reference, the auditor finds the officer. */
    public record OwnLookup(Hash reference, Instant at, LookupPurpose purpose) {}

    private LookupsPart() {}

    /** Registers the interceptor, the dossier kinds and the resident's operation. Call it once, outside any department. */
    public static void install(PopulationRegister register, Definition application) {
        Kit kit = application.kit();
        application.keep(RegisterLookup.KIND);
        application.department(List.of(), () -> application.keep(LookupSubjects.KIND));
        RecentLookups recent = new RecentLookups();
        LookupNotices notices = new LookupNotices(kit, register);
        application.intercept(invocation -> record(invocation, new LookupRecorder(kit, invocation, recent, notices)));
        application.read(
                MyLookups.class,
                Access.resident(),
                (query, request) -> about(kit, request.resident().bsn()));
    }

    /** A rejection can disclose as much as a response, so a failure to record replaces either. */
    private static Object record(Invocation invocation, LookupRecorder recorder) throws IOException {
        Observation observation = RegisterQueries.observe(recorder::beforeQuery);
        Object response;
        try {
            response = invocation.proceed();
        } catch (IOException | RuntimeException e) {
            recorder.end(/* hasFailed= */ true, Optional.empty());
            throw e;
        } finally {
            observation.close();
        }
        recorder.end(/* hasFailed= */ false, Optional.ofNullable(response));
        return response;
    }

    private static List<OwnLookup> about(Kit kit, String bsn) {
        String subject = LookupSubjects.subjectOf(kit, bsn);
        return Versions.collectPages(
                        after -> kit.dossiers().lookup(LookupSubjects.BY_SUBJECT, subject, after, Dossiers.MAX_PAGE))
                .stream()
                .map(Version::value)
                .map(found -> new OwnLookup(found.lookup(), found.at(), found.purpose()))
                .sorted(Comparator.comparing(OwnLookup::at).reversed())
                .limit(MAX_SHOWN)
                .toList();
    }
}
