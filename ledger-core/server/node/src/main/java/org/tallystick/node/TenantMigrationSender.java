package org.tallystick.node;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.tallystick.model.LedgerException;
import org.tallystick.node.internal.tenant.HostConnection;
import org.tallystick.node.internal.tenant.HostConnection.Kind;
import org.tallystick.node.internal.tenant.HostConnection.Request;
import org.tallystick.node.internal.tenant.HostConnection.Response;
import org.tallystick.node.internal.tenant.HostConnection.Verdict;
import org.tallystick.node.internal.tenant.HostLink;
import org.tallystick.node.internal.tenant.HostRef;
import org.tallystick.node.internal.tenant.TenantArchive;
import org.tallystick.node.internal.tenant.TenantFiles;
import org.tallystick.node.internal.tenant.TenantRecord;
import org.tallystick.node.internal.tenant.TenantRecord.Stage;
import org.tallystick.node.internal.tenant.TenantRegistry;
import org.tallystick.support.AtomicFiles;
import org.tallystick.support.ThrottledLogger;

/**
 * Sending side of tenant migration; {@link TenantMigrationReceiver} handles the requests. Callers hold the tenant's lock.
 *
 * <p>A tenant never votes on two hosts: its record is set to {@code LEAVING}, with a single receiver, before any data is sent.
 * From then on, only that receiver's response can reopen or delete it here.
 */
record TenantMigrationSender(Tenants tenants, HostLink link) {
    private static final ThrottledLogger LOG = ThrottledLogger.of(TenantMigrationSender.class);

    private TenantRegistry register() {
        return tenants.registry();
    }

    private HostConnection connect(String address) throws IOException {
        HostConnection other = link.connect(NetworkSettings.address(address));
        if (other.peerId().equals(register().self().id())) {
            other.close();
            throw new LedgerException(address + " is this host, or runs on a copy of its directory");
        }
        return other;
    }

    private static Response requireAccepted(Response response) {
        if (response.verdict() != Verdict.ACCEPTED) {
            throw new LedgerException(response.reason());
        }
        return response;
    }

    /** Migrates a local tenant. It keeps running unless the other host accepts the offer. */
    void move(TenantSlot slot, TenantRecord tenant, String address) throws IOException {
        if (slot.open().isEmpty()) {
            tenants.files().complete(tenant);
        }
        tenants.files().requireAllVolumes(tenant);
        MirrorDirectory.requireRedundant(tenants.settingsOf(slot.name), tenant.chain());
        long bytes = TenantArchive.of(tenants.files().of(slot.name)).bytes();
        TenantRecord leaving;
        try (HostConnection other = connect(address)) {
            Response response = requireAccepted(other.request(new Request(Kind.OFFER, tenant, bytes)));
            long generation = Math.max(tenant.generation(), response.generation()) + 1;
            leaving = tenant.in(Stage.LEAVING, generation, new HostRef(other.peerId(), address));
        }
        register().put(leaving);
        handOver(slot, leaving);
    }

    /** The watermark does not bound the receiver's votes, so it must not let the tenant vote without its journal. */
    private void deleteWatermark(TenantRecord leaving) throws IOException {
        AtomicFiles.deleteTree(watermarkFile(leaving));
        AtomicFiles.deleteTree(tenants.files().of(leaving.name()).resolve(TenantFiles.MOVED_WATERMARK));
    }

    private Path watermarkFile(TenantRecord tenant) {
        try (NodeSettings settings = tenants.settingsOf(tenant.name()).load()) {
            return new NodeWatermarks(settings).fileOf(tenant.chain());
        }
    }

    /** Resumes an outbound migration until the receiver accepts or rejects it. Idempotent. */
    void handOver(TenantSlot slot, TenantRecord leaving) throws IOException {
        tenants.reconcile(slot); // closes it
        tenants.files().requireAllVolumes(leaving);
        String lossCode = leaving.holder().lossCode(leaving.chain(), leaving.generation());
        if (declaredLosses(slot.name).contains(lossCode)) {
            tenants.files().deleteVoteJournal(leaving); // the receiver may have voted since
            deleteWatermark(leaving);
            tenants.files().declareCopyLost(leaving);
            reclaim(slot, leaving);
            return;
        }
        // Before the transfer, since the receiver may use the same directory.
        MirrorDirectory.discard(tenants.settingsOf(slot.name), leaving.chain());
        Response response;
        try {
            response = send(leaving);
        } catch (IOException e) {
            throw new IOException(
                    reasonOf(e) + "; it stays closed until " + leaving.holder()
                            + " responds. Only if that host is permanently lost, add the tenant's setting declare-loss="
                            + lossCode,
                    e);
        }
        if (response.verdict() == Verdict.REFUSED) {
            reclaim(slot, leaving);
        }
        requireAccepted(response);
        register().put(leaving.in(Stage.MOVED));
        LOG.about(slot.name).info("The tenant {} has moved to {}.", slot.name, leaving.holder());
        tenants.reconcile(slot);
    }

    private static String reasonOf(IOException fault) {
        return Objects.requireNonNullElse(fault.getMessage(), "the connection was closed");
    }

    private Set<String> declaredLosses(String name) {
        String codes = tenants.settingsOf(name).ownValues().getOrDefault(Setting.DECLARE_LOSS.key(), "");
        return Set.copyOf(List.of(codes.split("[,\\s]+")));
    }

    private Response send(TenantRecord leaving) throws IOException {
        TenantArchive archive = TenantArchive.of(tenants.files().of(leaving.name()));
        archive.include(TenantFiles.MOVED_WATERMARK, watermarkFile(leaving));
        try (HostConnection other =
                link.connect(NetworkSettings.address(leaving.holder().address()))) {
            if (!other.peerId().equals(leaving.holder().id())) {
                throw new IOException("its address now leads to the host " + other.peerId());
            }
            Response first = other.request(new Request(Kind.HAND_OVER, leaving, archive.bytes()));
            return first.verdict() == Verdict.SEND ? other.send(archive) : first;
        }
    }

    private void reclaim(TenantSlot slot, TenantRecord leaving) throws IOException {
        register().put(leaving.in(Stage.HERE, leaving.generation(), register().self()));
        tenants.reconcile(slot);
    }
}
