package org.tallystick.attachments.internal;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.tallystick.api.LedgerAttachments.Holding;
import org.tallystick.api.LedgerAttachments.Reading;
import org.tallystick.contract.Deposit.DataClass;
import org.tallystick.contract.attachments.AttachmentRecords.ClassRules;
import org.tallystick.contract.attachments.AttachmentRecords.Custodian;
import org.tallystick.contract.attachments.AttachmentRecords.Registration;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.PublicKey;

/**
 * Serves one subject access request by collecting the access log entries for a person's attachments.
 *
 * <p>Any controller can register entries about anyone, in any number of classes whose custodians stall. All custodians are
 * therefore queried concurrently, and only for classes that this node stores.
 */
final class SubjectAccess {

    /** Each organisation is queried separately, so that its entries cannot crowd out those of another. */
    private record LogRequest(PublicKey custodian, String organisation) {}

    private final CustodianContext context;
    private final Map<DataClass, ClassRules> rules = new HashMap<>();
    private final Map<LogRequest, Bytes> responses = new ConcurrentHashMap<>();

    SubjectAccess(CustodianContext context) {
        this.context = context;
    }

    /** Returns the results in entry order. */
    CompletableFuture<List<Holding>> holdings(List<Registration> entries) throws IOException {
        Map<LogRequest, List<Hash>> wanted = new LinkedHashMap<>();
        for (Registration entry : entries) {
            for (Custodian custodian : rulesOf(entry).holders()) {
                requestFor(entry, custodian)
                        .ifPresent(request -> wanted.computeIfAbsent(request, unused -> new ArrayList<>())
                                .add(entry.commitment()));
            }
        }
        List<CompletableFuture<Void>> pendingRequests = new ArrayList<>();
        for (Map.Entry<LogRequest, List<Hash>> request : wanted.entrySet()) {
            pendingRequests.add(send(request.getKey(), request.getValue()));
        }
        return CompletableFuture.allOf(pendingRequests.toArray(CompletableFuture<?>[]::new))
                .thenApply(responded -> entries.stream().map(this::holding).toList());
    }

    private ClassRules rulesOf(Registration entry) {
        return rules.computeIfAbsent(entry.terms().dataClass(), context.registry()::rules);
    }

    /** Empty if the custodian would not respond: it discloses its log only to current custodians. */
    private Optional<LogRequest> requestFor(Registration entry, Custodian custodian) {
        boolean wouldRespond = context.registry().isSelf(custodian)
                || rulesOf(entry).isHeldBy(context.registry().self());
        LogRequest request =
                new LogRequest(custodian.node(), entry.terms().dataClass().organisation());
        return wouldRespond ? Optional.of(request) : Optional.empty();
    }

    /** Completes even if the custodian does not respond. */
    private CompletableFuture<Void> send(LogRequest request, List<Hash> commitments) throws IOException {
        if (request.custodian().equals(context.registry().self())) {
            responses.put(request, context.store().log().about(Set.copyOf(commitments)));
            return IoFutures.done();
        }
        return context.peers()
                .request(
                        request.custodian(),
                        new PeerRequest.Readings(commitments),
                        CustodianClient.SlowPeerPolicy.SKIP_SLOW)
                .thenAccept(response -> responses.put(request, response))
                .exceptionally(unanswered -> null);
    }

    private Holding holding(Registration entry) {
        List<Custodian> custodians = rulesOf(entry).holders();
        List<Reading> readings = new ArrayList<>();
        List<Custodian> unanswered = new ArrayList<>();
        for (Custodian custodian : custodians) {
            Optional<Bytes> response = requestFor(entry, custodian).map(responses::get);
            response.stream()
                    .flatMap(AttachmentAccessLog::split)
                    .flatMap(AttachmentAccessLog::parse)
                    .filter(reading -> reading.commitment().equals(entry.commitment()))
                    .forEach(readings::add);
            if (response.isEmpty() || !AttachmentAccessLog.isComplete(response.get(), entry.since())) {
                unanswered.add(custodian);
            }
        }
        readings.sort(Comparator.comparing(Reading::at));
        return new Holding(entry, custodians, List.copyOf(readings), List.copyOf(unanswered));
    }
}
