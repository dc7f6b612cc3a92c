package org.tallystick.ballot.server;

import java.net.URI;
import java.util.List;
import org.tallystick.ballot.Relay;
import org.tallystick.ballot.Trustee;
import org.tallystick.ballot.contract.Poll;
import org.tallystick.contract.Contract;
import org.tallystick.node.InstallContext;
import org.tallystick.node.NodeExtension;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;
import org.tallystick.support.Experimental;

/** Runs a {@link Trustee} and a {@link Relay} in a node whose settings enable them. Both sign with the node's account. */
@SuppressWarnings("exports") // the node is an optional dependency
@Experimental
public final class BallotExtension implements NodeExtension {
    /** A boolean. */
    public static final Setting TRUSTEE =
            Setting.of("trustee", "false", "Whether the node is a trustee of the polls that its organisation approves");
    /** A boolean. */
    public static final Setting RELAY = Setting.of(
            "relay",
            "false",
            "Whether the gateway shows all polls to the public, and the account submits their ballots");
    /** A list of up to 15 URLs. */
    public static final Setting OTHER_RELAYS = Setting.of(
            "other-relays",
            "",
            "https://HOST of other gateways that relay, which a voter's page tries next",
            Setting.Trait.LIST);

    private static final String SEEDS = "seeds";

    @Override
    public List<Setting> settings() {
        return List.of(TRUSTEE, RELAY, OTHER_RELAYS);
    }

    @Override
    public List<Contract<?>> contracts(NodeSettings settings) {
        return settings.flag(TRUSTEE) || settings.flag(RELAY) ? List.of(new Poll()) : List.of();
    }

    @Override
    public void install(InstallContext node) {
        NodeSettings settings = node.settings();
        if (settings.flag(TRUSTEE)) {
            node.service(new Trustee(settings::client, settings.file(SEEDS)));
        }
        List<URI> others = settings.urls(OTHER_RELAYS);
        if (settings.flag(RELAY)) {
            Relay relay = settings.read(OTHER_RELAYS, text -> new Relay(settings::client, others));
            RelayRoutes routes = settings.read(OTHER_RELAYS, text -> new RelayRoutes(relay));
            if (!node.hasGateway()) {
                throw settings.wrong(Setting.GATEWAY_LISTEN, "a relay needs a gateway, or no voter can reach it");
            }
            node.service(relay);
            node.routes(routes);
        }
    }
}
