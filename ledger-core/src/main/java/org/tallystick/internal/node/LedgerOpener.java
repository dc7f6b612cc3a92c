package org.tallystick.internal.node;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Health;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerClient;
import org.tallystick.api.LedgerService;
import org.tallystick.api.Projection;
import org.tallystick.api.Retention;
import org.tallystick.api.StoreCorruption;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.internal.common.runtime.SystemRuntime;
import org.tallystick.model.LedgerException;
import org.tallystick.spi.attachments.AttachmentLink;
import org.tallystick.spi.attachments.AttachmentProvider;
import org.tallystick.spi.attachments.CustodianService;
import org.tallystick.spi.attachments.CustodianSetup;
import org.tallystick.support.LogScope;

/** Opens a ledger: its first node, then its services. On failure, closes what it has opened. */
public final class LedgerOpener {
    private LedgerOpener() {}

    /**
     * Opens a node. Blocks until it is reachable, but not until peers connect.
     *
     * @param corruptionListeners listeners for changes to the known irreparable corruption
     * @param onHealthChange listeners for health changes
     * @param custodian the setup for storing attachments, if the node is a custodian
     * @param autoRestart whether to restart a node whose store fails or is corrupt
     * @param inStandby whether the node stays out of its network until the application activates it
     * @param accountDecorator wraps each account client that the ledger returns
     * @throws LedgerException if the components do not match the genesis, or a custodian lacks the attachments module
     * @throws RuntimeException as documented by the storage and the transport
     */
    public static Ledger open(
            NodeConfig config,
            Retention retention,
            List<Consumer<StoreCorruption>> corruptionListeners,
            List<Consumer<Health>> onHealthChange,
            List<LedgerService> services,
            Optional<CustodianSetup> custodian,
            boolean autoRestart,
            boolean inStandby,
            BiFunction<LedgerClient, AccountClient, AccountClient> accountDecorator) {
        Optional<AttachmentProvider> provider = custodian.map(setup -> AttachmentModule.provider());
        LedgerContext.Options options = new LedgerContext.Options(
                retention,
                corruptionListeners,
                services.stream().anyMatch(LedgerService::readsStateChanges),
                services.stream().anyMatch(Projection.class::isInstance),
                custodian.isPresent(),
                autoRestart,
                inStandby);
        LogScope logScope = newLogScope(config);
        LedgerParts parts = logScope.call(() -> new LedgerParts(config, options));
        parts.start(onHealthChange);
        Ledger ledger = new LedgerNode(parts, accountDecorator);
        try {
            for (LedgerService service : services) {
                logScope.run(() -> service.start(ledger));
                parts.context.services.add(service);
            }
            custodian.ifPresent(
                    setup -> logScope.run(() -> startAttachments(provider.orElseThrow(), setup, parts, ledger)));
            return ledger;
        } catch (RuntimeException | Error e) {
            parts.close();
            throw e;
        }
    }

    /** A host opens a tenant in a scope with its name. A ledger that another ledger's callback opens inherits nothing. */
    private static LogScope newLogScope(NodeConfig config) {
        Map<String, String> labels = new HashMap<>();
        LogScope.current()
                .map(LogScope::labels)
                .filter(outer -> !outer.containsKey(LogScope.LEDGER))
                .ifPresent(labels::putAll);
        labels.put(LogScope.LEDGER, GenesisCodec.chainId(config.genesis()).toHex());
        return SystemRuntime.newLogScope(labels);
    }

    private static void startAttachments(
            AttachmentProvider provider, CustodianSetup setup, LedgerParts parts, Ledger ledger) {
        LedgerContext context = parts.context;
        AttachmentLink link =
                new NodeAttachmentLink(parts, ledger, context.runtime, context.services.find(Projection.class));
        CustodianService opened = provider.open(setup, link, context.runtime, context.config.verifier());
        context.attachments.start(opened, context.services, ledger);
    }
}
