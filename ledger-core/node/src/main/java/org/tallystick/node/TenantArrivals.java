package org.tallystick.node;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.model.LedgerException;
import org.tallystick.node.internal.tenant.HostConnection;
import org.tallystick.node.internal.tenant.HostConnection.Answer;
import org.tallystick.node.internal.tenant.HostConnection.Request;
import org.tallystick.node.internal.tenant.HostConnection.Verdict;
import org.tallystick.node.internal.tenant.HostLink;
import org.tallystick.node.internal.tenant.PodSet;
import org.tallystick.node.internal.tenant.TenantRecord;
import org.tallystick.node.internal.tenant.TenantRecord.Stage;
import org.tallystick.node.internal.tenant.TenantRegister;

/**
 * Answers the requests of {@link TenantMoves}.
 *
 * <p>A hand-over holds the tenant's lock from its first answer until the record is written, and files come only after that answer.
 * So a refusal is final: no earlier attempt is still under way, and no later one comes once the sender has taken the tenant back.
 */
final class TenantArrivals implements HostLink.Handler {
    private static final Logger LOG = LoggerFactory.getLogger(TenantArrivals.class);

    /** What an arrival leaves free on the disk for the other tenants. */
    private static final long RESERVE_BYTES = 64 << 20;

    /** More than any tenant has, and small enough to be added up. */
    private static final long MAX_BYTES = 1L << 50;

    private final Tenants tenants;
    private final Supplier<Optional<PodSet>> pods;
    private final AtomicLong promised = new AtomicLong(); // the bytes of the arrivals that are under way

    TenantArrivals(Tenants tenants, Supplier<Optional<PodSet>> pods) {
        this.tenants = tenants;
        this.pods = pods;
    }

    private TenantRegister register() {
        return tenants.register();
    }

    @Override
    public Answer answer(Request request, HostConnection connection) {
        try {
            return switch (request.kind()) {
                case CLAIM ->
                    new Answer(Verdict.ACCEPTED, register().claim(request.tenant(), request.declaredLosses()), "");
                case OFFER -> consider(request);
                case HAND_OVER -> takeOver(request, connection);
            };
        } catch (LedgerException e) { // never a refusal: the record that could not be read may say otherwise
            return Answer.of(Verdict.LATER, e.getMessage());
        } catch (IOException | RuntimeException e) {
            return Answer.of(Verdict.LATER, register().self() + " has failed: " + e);
        }
    }

    private Answer consider(Request offer) {
        // While pods disagree on their number, they would send a tenant back and forth.
        if (pods.get().filter(set -> !set.isHomeOf(offer.tenant().name())).isPresent()) {
            return Answer.of(Verdict.LATER, register().self() + " does not count this tenant among its own");
        }
        Optional<String> obstacle = obstacleTo(offer, promised.get());
        return obstacle.isPresent()
                ? Answer.of(Verdict.REFUSED, obstacle.get())
                : new Answer(Verdict.ACCEPTED, knownGeneration(offer.tenant()), "");
    }

    private long knownGeneration(TenantRecord tenant) {
        return register().of(tenant.chain()).map(TenantRecord::generation).orElse(0L);
    }

    private Optional<String> obstacleTo(Request request, long promisedToOthers) {
        Path directory = tenants.files().of(request.tenant().name());
        Optional<String> inRegister = register().obstacleTo(request.tenant());
        if (inRegister.isPresent()) {
            return inRegister;
        } else if (register().named(request.tenant().name()).isEmpty()
                && tenants.files().isTaken(request.tenant().name())) {
            return Optional.of(register().self() + " has other files in " + directory);
        } else if (directory.getParent().toFile().getUsableSpace() - RESERVE_BYTES - promisedToOthers
                < request.bytes()) {
            return Optional.of(register().self() + " has no room for " + request.bytes() + " bytes");
        }
        return Optional.empty();
    }

    private Answer takeOver(Request request, HostConnection connection) throws IOException {
        TenantRecord sent = request.tenant();
        if (sent.generation() == 0 || request.bytes() < 0 || request.bytes() > MAX_BYTES) {
            // Generation 0 would pass for one that has been here, and the sender would remove its only copy.
            return Answer.of(Verdict.LATER, "a hand-over has a generation from 1, and the size of its files");
        }
        TenantSlot slot = tenants.slot(sent.name());
        if (!slot.lock.tryLock()) {
            return Answer.of(Verdict.LATER, register().self() + " is busy with this tenant");
        }
        long promisedToOthers = promised.getAndAdd(request.bytes());
        try {
            if (knownGeneration(sent) >= sent.generation()) {
                return Answer.of(Verdict.ACCEPTED, ""); // an earlier answer was lost
            }
            if (register()
                    .of(sent.chain())
                    .filter(known -> known.stage().hasFiles())
                    .isEmpty()) {
                tenants.files().discardDraft(sent); // of a killed attempt; after a refusal no erasure would reach it
            }
            Optional<String> obstacle = obstacleTo(request, promisedToOthers);
            if (obstacle.isPresent()) {
                return Answer.of(Verdict.REFUSED, obstacle.get());
            }
            removeEarlierCopy(slot);
            receive(request, connection);
            tenants.admit(sent.in(Stage.HERE, sent.generation(), register().self()));
            LOG.info("The tenant {} has arrived from the host {}.", sent.name(), connection.peerId());
            open(slot);
            return Answer.of(Verdict.ACCEPTED, "");
        } finally {
            promised.addAndGet(-request.bytes());
            slot.lock.unlock();
        }
    }

    /** A tenant that comes back shows that it had arrived elsewhere, although the answer was lost. */
    private void removeEarlierCopy(TenantSlot slot) throws IOException {
        Optional<TenantRecord> earlier = register().named(slot.name);
        if (earlier.isPresent()) {
            register().put(earlier.get().in(Stage.MOVED));
            tenants.settle(slot);
        }
    }

    private void receive(Request request, HostConnection connection) throws IOException {
        try {
            connection.receive(request, tenants.files().newDraft(request.tenant()));
        } catch (IOException | RuntimeException e) {
            LOG.warn("the tenant {} has not arrived: {}", request.tenant().name(), e.toString());
            tenants.files().discardDraft(request.tenant());
            throw e;
        }
    }

    /** The tenant is this host's now, whether it opens or not. */
    private void open(TenantSlot slot) {
        try {
            tenants.reporting(slot, tenants::settle);
        } catch (IOException | RuntimeException e) {
            LOG.debug("its status has the problem", e);
        }
    }
}
