package org.tallystick.node;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.tallystick.model.LedgerException;
import org.tallystick.node.internal.tenant.HostConnection;
import org.tallystick.node.internal.tenant.HostConnection.Request;
import org.tallystick.node.internal.tenant.HostConnection.Response;
import org.tallystick.node.internal.tenant.HostConnection.Verdict;
import org.tallystick.node.internal.tenant.HostLink;
import org.tallystick.node.internal.tenant.TenantRecord;
import org.tallystick.node.internal.tenant.TenantRecord.Stage;
import org.tallystick.node.internal.tenant.TenantRegistry;
import org.tallystick.support.ThrottledLogger;

/**
 * Receiving side of tenant migration: handles the requests of {@link TenantMigrationSender}.
 *
 * <p>A migration holds the tenant's lock from its first response until the record is written, and files are sent only after
 * that response. A rejection is therefore final: no earlier attempt is still in flight, and none follows once the sender has
 * reclaimed the tenant.
 */
final class TenantMigrationReceiver implements HostLink.Handler {
    private static final ThrottledLogger LOG = ThrottledLogger.of(TenantMigrationReceiver.class);

    /** Disk space that an incoming migration must leave free for other tenants. */
    private static final long RESERVE_BYTES = 64 << 20;

    /** Larger than any tenant, but small enough to sum without overflow. */
    private static final long MAX_BYTES = 1L << 50;

    private final Tenants tenants;
    private final AtomicLong inFlightBytes = new AtomicLong(); // total size of incoming migrations

    TenantMigrationReceiver(Tenants tenants) {
        this.tenants = tenants;
    }

    private TenantRegistry register() {
        return tenants.registry();
    }

    @Override
    public Response handle(Request request, HostConnection connection) {
        try {
            return switch (request.kind()) {
                case OFFER -> evaluateOffer(request);
                case HAND_OVER -> takeOver(request, connection);
            };
        } catch (LedgerException e) { // never reject: the unreadable record may show an acceptance
            return Response.of(Verdict.LATER, e.getMessage());
        } catch (IOException | RuntimeException e) {
            return Response.of(Verdict.LATER, register().self() + " has failed: " + e);
        }
    }

    private Response evaluateOffer(Request offer) {
        Optional<String> obstacle = rejectionReason(offer, inFlightBytes.get());
        return obstacle.isPresent()
                ? Response.of(Verdict.REFUSED, obstacle.get())
                : new Response(Verdict.ACCEPTED, knownGeneration(offer.tenant()), "");
    }

    private long knownGeneration(TenantRecord tenant) {
        return register().of(tenant.chain()).map(TenantRecord::generation).orElse(0L);
    }

    private Optional<String> rejectionReason(Request request, long otherInFlightBytes) {
        Path directory = tenants.files().of(request.tenant().name());
        Optional<String> inRegister = register().rejectionReason(request.tenant());
        if (inRegister.isPresent()) {
            return inRegister;
        } else if (register().named(request.tenant().name()).isEmpty()
                && tenants.files().isTaken(request.tenant().name())) {
            return Optional.of(register().self() + " has other files in " + directory);
        } else if (directory.getParent().toFile().getUsableSpace() - RESERVE_BYTES - otherInFlightBytes
                < request.bytes()) {
            return Optional.of(register().self() + " has no space for " + request.bytes() + " bytes");
        }
        return Optional.empty();
    }

    private Response takeOver(Request request, HostConnection connection) throws IOException {
        TenantRecord sent = request.tenant();
        if (sent.generation() == 0 || request.bytes() < 0 || request.bytes() > MAX_BYTES) {
            // Generation 0 would look like a completed migration, and the sender would delete its only copy.
            return Response.of(
                    Verdict.LATER, "a migration request needs a generation of at least 1 and the size of its files");
        }
        TenantSlot slot = tenants.slot(sent.name());
        if (!slot.lock.tryLock()) {
            return Response.of(Verdict.LATER, register().self() + " is busy with this tenant");
        }
        long otherInFlightBytes = inFlightBytes.getAndAdd(request.bytes());
        try {
            if (knownGeneration(sent) >= sent.generation()) {
                return Response.of(Verdict.ACCEPTED, ""); // an earlier response was lost
            }
            if (register()
                    .of(sent.chain())
                    .filter(known -> known.stage().hasFiles())
                    .isEmpty()) {
                // left by a killed attempt; after a rejection no erasure would reach it
                tenants.files().discardStagingDirectory(sent);
            }
            Optional<String> obstacle = rejectionReason(request, otherInFlightBytes);
            if (obstacle.isPresent()) {
                return Response.of(Verdict.REFUSED, obstacle.get());
            }
            removeEarlierCopy(slot);
            receive(request, connection);
            tenants.admit(sent.in(Stage.HERE, sent.generation(), register().self()));
            LOG.about(sent.name()).info("Received tenant {} from host {}.", sent.name(), connection.peerId());
            open(slot);
            return Response.of(Verdict.ACCEPTED, "");
        } finally {
            inFlightBytes.addAndGet(-request.bytes());
            slot.lock.unlock();
        }
    }

    /** A returning tenant proves that its outbound migration succeeded, even though the response was lost. */
    private void removeEarlierCopy(TenantSlot slot) throws IOException {
        Optional<TenantRecord> earlier = register().named(slot.name);
        if (earlier.isPresent()) {
            register().put(earlier.get().in(Stage.MOVED));
            tenants.reconcile(slot);
        }
    }

    private void receive(Request request, HostConnection connection) throws IOException {
        try {
            connection.receive(request, tenants.files().newStagingDirectory(request.tenant()));
        } catch (IOException | RuntimeException e) {
            LOG.warn("failed to receive tenant {}: {}", request.tenant().name(), e.toString());
            tenants.files().discardStagingDirectory(request.tenant());
            throw e;
        }
    }

    /** This host now owns the tenant, even if it fails to open. */
    private void open(TenantSlot slot) {
        try {
            tenants.runAndRecordOutcome(slot, tenants::reconcile);
        } catch (IOException | RuntimeException e) {
            LOG.debug("failed to open the tenant; see its status", e);
        }
    }
}
