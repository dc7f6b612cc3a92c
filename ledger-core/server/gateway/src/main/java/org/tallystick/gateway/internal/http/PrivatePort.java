package org.tallystick.gateway.internal.http;

import io.netty.handler.codec.http.HttpRequest;
import java.net.URI;
import java.util.List;
import org.tallystick.api.Ledger;
import org.tallystick.api.Metrics.Series;
import org.tallystick.crypto.SignatureProvider;
import org.tallystick.gateway.internal.routes.StaticFiles;
import org.tallystick.gateway.internal.shares.CacheShares;
import org.tallystick.internal.client.remote.WebOrigins;
import org.tallystick.spi.transport.TransportException;
import org.tallystick.support.ThrottledLogger;

/** A dedicated port that serves one ledger's gateway at its root. Thread-safe. */
public final class PrivatePort implements RunningGateway, SiteRouter {
    private static final ThrottledLogger LOG = ThrottledLogger.of(PrivatePort.class);

    private final PortServer port;
    private final GatewayServer gateway;

    private PrivatePort(Ledger ledger, PortSettings portSettings, GatewaySettings settings) {
        PortResources commons = new PortResources(
                portSettings.limits(),
                new StaticFiles(settings.application()),
                CacheShares.ofDedicatedPort(),
                SignatureProvider.PORTABLE.verifier());
        this.gateway = new GatewayServer(ledger, "", settings, commons);
        this.port = new PortServer(GatewayServer.threadNameOf(ledger), portSettings);
    }

    /**
     * Starts a gateway for a node.
     *
     * @throws TransportException if it cannot listen; no threads are leaked
     */
    public static RunningGateway start(Ledger ledger, PortSettings portSettings, GatewaySettings settings) {
        PrivatePort started = new PrivatePort(ledger, portSettings, settings);
        try {
            started.port.listen(started);
        } catch (RuntimeException e) {
            started.gateway.close();
            throw e;
        }
        LOG.info("the gateway is at {}", started.uri());
        return started;
    }

    @Override
    public GatewaySite front() {
        return gateway.site();
    }

    @Override
    public SiteChoice route(HttpRequest head) {
        return SiteChoice.of(gateway.site(), port.addresses().resolve(head));
    }

    @Override
    public URI audience() {
        return WebOrigins.withInstance(uri(), port.addresses().instanceId());
    }

    @Override
    public URI uri() {
        return port.addresses().first().orElseThrow();
    }

    @Override
    public List<String> warnings() {
        return port.warnings();
    }

    @Override
    public List<Series> metrics() {
        return port.metrics();
    }

    @Override
    public void close() {
        port.close();
        gateway.close();
    }
}
