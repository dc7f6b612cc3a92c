package org.tallystick.examples.documents;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.tallystick.anchor.contract.Anchors;
import org.tallystick.anchor.contract.Notary;
import org.tallystick.anchor.notary.NotarizedFile;
import org.tallystick.anchor.notary.NotaryProof;
import org.tallystick.anchor.notary.NotaryVerdict;
import org.tallystick.anchor.service.AnchorService;
import org.tallystick.anchor.witness.WitnessTrust;
import org.tallystick.anchor.witness.Witnesses;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Ledger;
import org.tallystick.api.bootstrap.LedgerBuilder;
import org.tallystick.ballot.Trustee;
import org.tallystick.ballot.contract.Poll;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.StateMap;
import org.tallystick.crypto.Signer;
import org.tallystick.examples.quickstart.Guestbook;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.node.LedgerTemplate;
import org.tallystick.node.NodeHost;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;
import org.tallystick.proof.LightClient;
import org.tallystick.proof.Proof;

/** The code of the feature pages that no example has; it is here to be compiled. */
@SuppressWarnings("UnusedVariable")
final class FeatureSnippets {
    private FeatureSnippets() {}

    static void notarize(
            Ledger ledger, AccountClient account, Path lease, Path file, Bytes bytes, LightClient lightClient)
            throws Exception {
        NotaryProof prepared = NotaryProof.prepare(List.of(NotarizedFile.of(lease)), Optional.empty());
        account.call(new Notary.Notarize(prepared.root())).get();
        Proof ofLedger = ledger.prove(prepared.request()).get().resultOrThrow();
        Files.write(file, prepared.withLedgerProof(ofLedger.toBytes()).toBytes().toArray());

        // The verifier:
        if (NotaryProof.verify(bytes, lightClient) instanceof NotaryVerdict.Proven proven
                && proven.find(NotarizedFile.of(lease)).isPresent()) {
            Instant existedAt = proven.entry().time();
        }
    }

    static void anchor(LedgerBuilder builder, Signer key, Path directory, URI address) throws Exception {
        WitnessTrust trust = WitnessTrust.NONE.withAuthorities(Files.readString(Path.of("tsa-root.pem")));
        AnchorService anchors = AnchorService.builder(key, directory)
                .witness(Witnesses.timeStampAuthority("tsa", address, trust, Clock.systemUTC()))
                .every(Duration.ofHours(1))
                .build();
        Ledger ledger = builder.contract(new Anchors()).service(anchors).open();
    }

    static void requireApproval(CallContext context, StateMap<String, Boolean> rights, String right)
            throws ContractRevert {
        context.approvals().requireApproval();
        context.requireRole("payer", "delft", Amount.ZERO);
        context.approvals().recordAction("block", rights.stateKey(right)); // in the call that blocks
        context.approvals().requireNotSuperseded("block", rights.stateKey(right)); // in the call that unblocks
    }

    static void trustee(LedgerBuilder builder, Signer key, Path directory) throws Exception {
        Trustee trustee = new Trustee(node -> node.account(key), directory.resolve("seeds"));
        Ledger ledger = builder.contract(new Poll()).service(trustee).open();
    }

    static void tenants() throws Exception {
        try (NodeSettings settings = new NodeSettings("", Map.of(Setting.DIRECTORY, "ledger"));
                NodeHost host =
                        NodeHost.builder(settings).contract(new Guestbook()).open()) {
            LedgerTemplate towns = LedgerTemplate.load(Path.of("towns.json"));
            host.createTenant("pair", towns, List.of("assen", "breda"), Map.of("quota-mb", "2000"));
            Ledger pair = host.ledger("pair").orElseThrow();
            settings.client(pair).call(new Guestbook.Write("Hello")).join();
        }
    }
}
