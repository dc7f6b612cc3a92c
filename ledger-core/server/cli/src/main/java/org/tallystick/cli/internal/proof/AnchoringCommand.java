package org.tallystick.cli.internal.proof;

import static org.tallystick.codec.JsonText.object;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import org.tallystick.anchor.contract.Anchors;
import org.tallystick.anchor.contract.Anchors.Anchor;
import org.tallystick.anchor.contract.Anchors.Entry;
import org.tallystick.anchor.service.AnchorService;
import org.tallystick.anchor.witness.WitnessTrust;
import org.tallystick.api.Ledger;
import org.tallystick.cli.internal.command.Remote;
import org.tallystick.cli.internal.command.RunningNode;
import org.tallystick.cli.internal.console.AtomicFileWriter;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.cli.internal.console.Reply;
import org.tallystick.contract.Call;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.internal.code.CodePackager;
import org.tallystick.model.AccountId;
import org.tallystick.model.ContractCode;
import org.tallystick.model.SafeText;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Shows a node's anchoring status, and builds the governance calls that enable anchoring. */
@Command(name = "status", description = "Show this node's keys for checkpoints, and its last anchor.")
public final class AnchoringCommand implements Remote {
    @Option(names = "--now", description = "Request an anchor immediately, even on an idle ledger.")
    private boolean now;

    @Option(
            names = "--export",
            paramLabel = "DIRECTORY",
            description = "Write the last checkpoint and its receipts there, for other programs.")
    private Path export;

    @Override
    public Reply run(RunningNode node) throws IOException {
        Ledger ledger = node.ledger();
        AnchorService service = serviceOf(node);
        if (now) {
            service.anchorNow();
            return Reply.ok("Anchor requested. tallystick anchor status shows its receipts once they arrive.");
        }
        Optional<Anchor> last = isContractActive(node)
                ? ledger.query(new Anchors.LastAnchorOf(service.account())).join()
                : Optional.empty();
        List<Entry> receipts = last.map(anchor -> receiptsOf(anchor, ledger)).orElse(List.of());
        List<String> keys = service.verifierKeys(ledger.chainId()).stream()
                .map(Object::toString)
                .toList();
        List<String> warnings = service.warnings();

        StringJoiner text = new StringJoiner("\n").add("Account: " + service.account());
        keys.forEach(key -> text.add("Verifier key: " + key));
        text.add(last.map(anchor -> "Last anchor: the first " + anchor.size() + " blocks, started at " + anchor.at())
                .orElse("There is no anchor yet."));
        receipts.forEach(receipt ->
                text.add("  witnessed by " + SafeText.line(receipt.stamp().witness()) + " at "
                        + receipt.stamp().time()));
        warnings.forEach(text::add);
        if (export != null) {
            text.add("Written: " + String.join(", ", export(last, receipts)));
        }
        return Reply.of(warnings.isEmpty() ? Exit.OK : Exit.ATTENTION, text.toString())
                .with("account", service.account())
                .with("keys", keys)
                .with("size", last.map(Anchor::size).orElse(null))
                .with(
                        "receipts",
                        receipts.stream()
                                .map(Entry::stamp)
                                .map(stamp -> object(
                                        "witness",
                                        stamp.witness(),
                                        "time",
                                        stamp.time().toString()))
                                .toList())
                .with("warnings", warnings);
    }

    /** Returns the contract's code, unless a version is already active. */
    public static Optional<ContractCode> missingCode(RunningNode node) {
        return isContractActive(node) ? Optional.empty() : Optional.of(CodePackager.of(new Anchors()));
    }

    /** Returns the calls that add the service account to the node account's organisation and grant its role. */
    public static List<Call<?>> mandate(RunningNode node) {
        Ledger ledger = node.ledger();
        AnchorService service = serviceOf(node);
        List<Call<?>> calls = new ArrayList<>();
        if (ledger.genesis().lists(MembersContract.ID)
                && organisationOf(service.account(), ledger).isEmpty()) {
            String organisation = organisationOf(node.settings().client(ledger).id(), ledger)
                    .orElseThrow(() ->
                            Exit.REJECTED.because("this node's account belongs to no organisation; have the account "
                                    + service.account() + " admitted first"));
            calls.add(new MembersContract.AdmitAccount(organisation, service.account()));
        }
        calls.add(service.mandate());
        return calls;
    }

    private static Optional<String> organisationOf(AccountId account, Ledger ledger) {
        return ledger.query(new MembersContract.OrganisationOf(account)).join();
    }

    private static AnchorService serviceOf(RunningNode node) {
        return node.ledger()
                .service(AnchorService.class)
                .orElseThrow(() -> Exit.USAGE.because(
                        "this node does not anchor; set anchor.authorities or anchor.ethereum, and restart it"));
    }

    private static boolean isContractActive(RunningNode node) {
        return node.ledger().state().schemas().containsKey(new Anchors().id().name());
    }

    private static List<Entry> receiptsOf(Anchor anchor, Ledger ledger) {
        return ledger.query(new Anchors.Covering(anchor.size() - 1, Optional.empty())).join().stream()
                .limit(anchor.receipts())
                .map(number -> ledger.query(new Anchors.EntryOf(number)).join().orElseThrow())
                .toList();
    }

    private List<String> export(Optional<Anchor> last, List<Entry> receipts) throws IOException {
        if (receipts.isEmpty()) {
            throw Exit.NOT_READY.because("nothing was written, as the last anchor has no receipt yet");
        }
        Anchor anchor = last.orElseThrow();
        Files.createDirectories(export);
        List<String> names = new ArrayList<>(List.of(anchor.size() + ".checkpoint"));
        AtomicFileWriter.write(export.resolve(names.get(0)), anchor.note().toArray());
        for (Entry receipt : receipts) {
            boolean isToken = receipt.stamp().kind().equals(WitnessTrust.RFC_3161);
            String name = anchor.size() + "-" + receipt.number() + (isToken ? ".tst" : ".receipt");
            AtomicFileWriter.write(
                    export.resolve(name), receipt.stamp().evidence().toArray());
            names.add(name);
        }
        return names;
    }
}
