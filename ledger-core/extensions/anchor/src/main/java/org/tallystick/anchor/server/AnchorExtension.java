package org.tallystick.anchor.server;

import java.util.List;
import org.tallystick.anchor.contract.Anchors;
import org.tallystick.anchor.witness.Witnesses;
import org.tallystick.contract.Contract;
import org.tallystick.node.InstallContext;
import org.tallystick.node.NodeExtension;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;
import org.tallystick.node.Setting.Trait;
import org.tallystick.support.Experimental;

/** Adds {@link AnchorRoutes} to every gateway, and the anchor service to a node whose settings name a witness. */
@SuppressWarnings("exports") // the node is an optional dependency
@Experimental
public final class AnchorExtension implements NodeExtension {
    /** A list of URLs. */
    public static final Setting AUTHORITIES = Setting.of(
            "anchor.authorities", "", "Addresses of RFC 3161 authorities that witness this node's anchors", Trait.LIST);
    /** A path. */
    public static final Setting ROOTS = Setting.of(
            "anchor.roots",
            "authorities.pem",
            "The file with the root certificates of those authorities",
            Trait.HOST_FILE);
    /** A list of URLs. */
    public static final Setting ETHEREUM = Setting.of(
            "anchor.ethereum",
            "",
            "JSON-RPC addresses of nodes of an Ethereum chain that witnesses the anchors",
            Trait.LIST);
    /** An integer, at least 1. */
    public static final Setting ETHEREUM_CHAIN = Setting.of("anchor.ethereum-chain", "", "The id of that chain");
    /** A path. */
    public static final Setting ETHEREUM_KEY = Setting.of(
            "anchor.ethereum-key", "ethereum.key", "The key file of the Ethereum account that pays for anchors");
    /** An integer, at least 1. */
    public static final Setting ETHEREUM_MAX_GWEI = Setting.of(
            "anchor.ethereum-max-gwei",
            Long.toString(Witnesses.DEFAULT_MAX_COST_GWEI),
            "Maximum cost of one Ethereum anchor, in gwei");
    /** An integer, from 1 to 527,040. */
    public static final Setting MINUTES = Setting.of("anchor.minutes", "60", "Interval in minutes between anchors");
    /** An integer, from 1 to 366. */
    public static final Setting RENEW_DAYS = Setting.of(
            "anchor.renew-days", "30", "Days before a certificate expires at which its time-stamps are renewed");
    /** A path or a key URI. */
    public static final Setting KEY = Setting.of(
            "anchor.key",
            "anchor.p12",
            "The key file or HSM or Vault URI of the key that signs checkpoints and their calls");
    /** A path. */
    public static final Setting ML_DSA_KEY = Setting.of(
            "anchor.ml-dsa-key", "", "The file with a key that signs checkpoints with ML-DSA too; none if empty");

    @Override
    public List<Setting> settings() {
        return List.of(
                AUTHORITIES,
                ROOTS,
                ETHEREUM,
                ETHEREUM_CHAIN,
                ETHEREUM_KEY,
                ETHEREUM_MAX_GWEI,
                MINUTES,
                RENEW_DAYS,
                KEY,
                ML_DSA_KEY);
    }

    @Override
    public List<Contract<?>> contracts(NodeSettings settings) {
        return new AnchorSettings(settings).hasWitness() ? List.of(new Anchors()) : List.of();
    }

    @Override
    public void install(InstallContext node) {
        node.routes(new AnchorRoutes());
        new AnchorSettings(node.settings()).services().forEach(node::service);
    }
}
