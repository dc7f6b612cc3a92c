package org.tallystick.node;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.tallystick.api.GenesisFile;
import org.tallystick.api.Ledger;
import org.tallystick.api.bootstrap.LedgerBuilder;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.contract.Contract;
import org.tallystick.gateway.bootstrap.HttpGateway;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.node.internal.LossRemedy;
import org.tallystick.node.internal.tenant.TenantFiles;
import org.tallystick.p2p.NettyTransport;
import org.tallystick.projection.SqlProjection;
import org.tallystick.spi.storage.KeyVault;
import org.tallystick.spi.transport.Transport;
import org.tallystick.storage.attachments.FileKeyVault;

/** Applies a node's settings to a {@link LedgerBuilder}. */
record LedgerBuilderFactory(NodeSettings settings) {
    /** Returns the builder of a node with its own transport and disk. In development mode, creates the network on first use. */
    LedgerBuilder standalone(List<Contract<?>> contracts) {
        NettyTransport transport = settings.transport();
        NodeDisk disk = NodeDisk.of(settings);
        settings.retention(); // validate before creating the network
        if (hasLedger()) {
            NodeGitIgnore.write(settings);
        }
        if (settings.flag(Setting.DEVELOPMENT) && !hasLedger()) {
            settings.createKeys();
            GenesisFactory.saveDevelopmentGenesis(settings, contracts);
        }
        return create(
                contracts, transport, disk, vault -> FileKeyVault.at(vault, settings.secret(Setting.PASSPHRASE_FILE)));
    }

    /** An existing store also counts: if only the genesis file is missing, a new genesis would not match the store. */
    private boolean hasLedger() {
        return Files.exists(settings.path(Setting.GENESIS))
                || Files.exists(settings.storage().directory());
    }

    /** Returns the builder of an existing ledger's node on the given resources, which a host's tenants may share. */
    LedgerBuilder create(
            List<Contract<?>> contracts, Transport transport, NodeDisk disk, Function<Path, KeyVault> vaults) {
        GenesisFile.Content content = settings.genesisContent();
        Genesis genesis = content.genesis();
        new NodeWatermarks(settings).installMoved(genesis);
        LedgerBuilder node = new LedgerBuilder()
                .transport(transport)
                .storage(disk.storage())
                .watermarks(settings.path(Setting.WATERMARKS))
                .retention(settings.retention());
        settings.withConfiguredContracts(contracts).forEach(node::contract);
        configureKeys(node);
        configureTrust(node);
        new NodeTrust(settings).addTo(node, content);
        node.autoRejoin(settings.flag(Setting.AUTO_REJOIN));
        node.signatures(settings.signatureProvider());
        settings.feeLimit(); // fail now on an invalid value, not at the first call
        settings.addressBook();
        if (settings.flag(Setting.KEEPER)) {
            node.keeper(settings::client);
        }
        settings.each(Setting.HOLD_FOR, node::holdFor);
        MirrorDirectory.addTo(node, settings, GenesisCodec.chainId(genesis), vaults);
        settings.each(Setting.DECLARE_LOSS, node::declareLoss);
        settings.read(Setting.AUDIT_HOURS, hours -> node.auditEvery(Duration.ofHours(Integer.parseInt(hours))));
        return node.genesis(genesis)
                .identity(settings.identity())
                .attachments(disk.attachments(), vaults.apply(settings.file(TenantFiles.VAULT)))
                // the caller may still set an unknown engine; otherwise open() reports the mismatch
                .engine(settings.engines().find(genesis.engine()).orElseGet(BftEngine::new));
    }

    private void configureKeys(LedgerBuilder node) {
        settings.organisation().keys().votingDevice().ifPresent(node::additionalValidatorKey);
        node.service(settings.keys().warnings());
        settings.host().ifPresent(shared -> node.service(shared.keys().warnings()));
        settings.governor().ifPresent(account -> node.governor(account).gatekeeper(settings::client));
    }

    /** Sets the code, recoveries and trusting period that the node accepts. */
    private void configureTrust(LedgerBuilder node) {
        settings.each(Setting.ACCEPTED_CODE, text -> node.acceptCode(Hash.fromHex(text)));
        if (settings.flag(Setting.ACCEPT_DECIDED_CODE)) {
            node.acceptDecidedCode();
        }
        if (settings.organisation().flag(Setting.DEVELOPMENT)) {
            node.logContractStackTraces().acceptSingleCopies();
        }
        settings.each(Setting.RECOVERIES, text -> node.acceptRecovery(Hash.fromHex(text)));
        settings.each(Setting.TRUSTING_DAYS, days -> node.trustingPeriod(Duration.ofDays(Integer.parseInt(days))));
    }

    /**
     * Adds the projection, extensions, application and gateway where configured.
     *
     * @param tenants present for a tenant; see {@link InstallContext#tenants()}
     */
    LedgerBuilder addServices(
            LedgerBuilder node,
            Optional<SqlProjection> projection,
            Optional<HttpGateway> gateway,
            Optional<Function<String, Optional<Ledger>>> tenants) {
        node.service(LossRemedy.SETTING);
        projection.ifPresent(node::service);
        settings.extensions().install(new InstallContext(settings, node, gateway, tenants));
        settings.loadedApplication()
                .ifPresent(loaded -> loaded.application()
                        .configure(new NodeApplication.Setup(settings, loaded, node, gateway, projection)));
        gateway.ifPresent(node::service);
        return node;
    }
}
