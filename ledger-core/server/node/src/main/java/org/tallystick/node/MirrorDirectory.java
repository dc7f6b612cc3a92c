package org.tallystick.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.tallystick.api.bootstrap.LedgerBuilder;
import org.tallystick.codec.AccountCodec;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;
import org.tallystick.node.internal.tenant.TenantFiles;
import org.tallystick.spi.storage.AttachmentStore;
import org.tallystick.spi.storage.KeyVault;
import org.tallystick.storage.attachments.FileAttachmentStore;
import org.tallystick.support.AtomicFiles;
import org.tallystick.support.internal.LocalPaths;

/**
 * One node's part of the directory {@link Setting#ATTACHMENT_MIRROR}. It is named after the ledger and the node, so tenants and
 * other nodes can share that directory.
 *
 * @param files the directory of the attachments
 * @param vault the file with their root key
 */
record MirrorDirectory(Path files, Path vault) {
    private static final int ID_DIGITS = 16;

    /** Replaces a tenant's record of its mirror while the mirror is being deleted. */
    private static final String DISCARDING = "mirror-discarding";

    /** The length of the part of a file's name that identifies its attachment. */
    private static final int DATA_NAME_LENGTH = "data-".length() + 2 * Hash.SIZE;

    private static Optional<Path> configured(NodeSettings settings) {
        return settings.text(Setting.ATTACHMENT_MIRROR).isEmpty()
                ? Optional.empty()
                : Optional.of(settings.path(Setting.ATTACHMENT_MIRROR).normalize());
    }

    /** Throws if the mirror would be lost with the node's or the host's directory. */
    static void requireApart(NodeSettings settings) {
        for (NodeSettings owner : List.of(settings, settings.organisation())) {
            Path home = owner.path(Setting.DIRECTORY);
            if (configured(settings)
                    .filter(mirror -> LocalPaths.isInside(mirror, home))
                    .isPresent()) {
                throw settings.wrong(
                        Setting.ATTACHMENT_MIRROR,
                        "it is inside " + home + " and would be lost with it; choose a directory on another disk");
            }
        }
    }

    private static Optional<MirrorDirectory> of(NodeSettings settings, Hash chainId) {
        return configured(settings).map(mirror -> {
            Hash node =
                    AccountCodec.idOf(settings.identity().nodeKey().publicKey()).hash();
            String name =
                    chainId.toHex().substring(0, ID_DIGITS) + "-" + node.toHex().substring(0, ID_DIGITS);
            return new MirrorDirectory(mirror.resolve(name), mirror.resolve(name + ".vault"));
        });
    }

    /** Gives a node its mirror, if one is configured. */
    static void addTo(LedgerBuilder node, NodeSettings settings, Hash chainId, Function<Path, KeyVault> vaults) {
        of(settings, chainId)
                .ifPresent(mirror ->
                        node.attachmentMirror(FileAttachmentStore.at(mirror.files), vaults.apply(mirror.vault)));
    }

    /** Fails if a tenant has a mirror that is unreachable: its copies would be left behind. */
    static void requirePresent(TenantSettings tenant, Hash chainId) throws IOException {
        if (Files.exists(ownFiles(tenant).resolve(AttachmentStore.MIRROR))) {
            reachable(tenant, chainId);
        }
    }

    /** As {@link #requirePresent}, and also fails if the mirror has an attachment that the tenant would leave without. */
    static void requireRedundant(TenantSettings tenant, Hash chainId) throws IOException {
        if (Files.exists(ownFiles(tenant).resolve(AttachmentStore.MIRROR))) {
            Optional<MirrorDirectory> mirror = reachable(tenant, chainId);
            if (mirror.isPresent() && !attachmentsIn(ownFiles(tenant)).containsAll(attachmentsIn(mirror.get().files))) {
                throw new LedgerException("the mirror of " + tenant.name() + " has attachments that the tenant lacks;"
                        + " let it run until it has copied or erased them, and try again");
            }
        }
    }

    private static Set<String> attachmentsIn(Path directory) throws IOException {
        return AtomicFiles.namesIn(directory).stream()
                .filter(name -> name.startsWith("data-") && name.length() > DATA_NAME_LENGTH)
                .map(name -> name.substring(0, DATA_NAME_LENGTH))
                .collect(Collectors.toSet());
    }

    /** Empty if the operator has marked the tenant's missing files as lost. */
    private static Optional<MirrorDirectory> reachable(TenantSettings tenant, Hash chainId) {
        Optional<MirrorDirectory> mirror = of(tenant, chainId).filter(found -> Files.exists(found.vault));
        if (mirror.isEmpty() && Files.notExists(tenant.directory().resolve(TenantFiles.LOST))) {
            throw new LedgerException("the attachment-mirror of " + tenant.name() + " is absent; mount its volume. If"
                    + " its files are permanently lost, create the empty file "
                    + tenant.directory().resolve(TenantFiles.LOST));
        }
        return mirror;
    }

    private static Optional<MirrorDirectory> of(TenantSettings tenant, Hash chainId) {
        try (NodeSettings settings = tenant.load()) {
            return of(settings, chainId);
        }
    }

    /**
     * Destroys the mirror of a closed tenant that is leaving this host. If the tenant opens again, here or elsewhere, it fills a
     * new one. Can be repeated after a crash.
     */
    static void discard(TenantSettings tenant, Hash chainId) throws IOException {
        Path record = ownFiles(tenant).resolve(AttachmentStore.MIRROR);
        Path discarding = ownFiles(tenant).resolve(DISCARDING);
        if (Files.exists(record)) {
            if (reachable(tenant, chainId).isEmpty()) {
                AtomicFiles.replaceText(ownFiles(tenant).resolve(AttachmentStore.COPY_LOST), "");
            }
            AtomicFiles.rename(record, discarding);
        }
        if (Files.exists(discarding)) {
            Optional<MirrorDirectory> mirror = of(tenant, chainId);
            if (mirror.isPresent()) {
                TenantFiles.overwrite(mirror.get().vault);
                AtomicFiles.deleteTree(mirror.get().files);
                AtomicFiles.deleteTree(mirror.get().vault);
            }
            AtomicFiles.deleteTree(discarding);
        }
    }

    private static Path ownFiles(TenantSettings tenant) {
        return tenant.directory().resolve(TenantFiles.ATTACHMENTS);
    }
}
