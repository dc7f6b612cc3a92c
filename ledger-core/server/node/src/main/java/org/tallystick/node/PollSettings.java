package org.tallystick.node;

import java.net.URI;
import java.util.List;
import org.tallystick.api.bootstrap.LedgerBuilder;
import org.tallystick.ballot.Relay;
import org.tallystick.ballot.Trustee;
import org.tallystick.ballot.contract.Poll;
import org.tallystick.contract.Contract;

/** Builds the secret ballot services from their settings. */
record PollSettings(NodeSettings settings) {
    private static final String SEEDS = "seeds";

    /** Adds the contract these services require, if not already in the list. */
    void addContractTo(List<Contract<?>> contracts) {
        boolean isNeeded = settings.flag(Setting.TRUSTEE) || settings.flag(Setting.RELAY);
        if (isNeeded && contracts.stream().noneMatch(Poll.class::isInstance)) {
            contracts.add(new Poll());
        }
    }

    void addServicesTo(LedgerBuilder node) {
        if (settings.flag(Setting.TRUSTEE)) {
            node.service(new Trustee(settings::client, settings.file(SEEDS)));
        }
        List<URI> others = settings.each(Setting.OTHER_RELAYS, AnchorSettings::address);
        if (settings.flag(Setting.RELAY)) {
            Relay relay = settings.read(Setting.OTHER_RELAYS, text -> new Relay(settings::client, others));
            if (settings.text(Setting.GATEWAY_LISTEN).isEmpty()) {
                throw settings.wrong(Setting.GATEWAY_LISTEN, "a relay needs a gateway, or no voter can reach it");
            }
            node.service(relay);
        }
    }
}
