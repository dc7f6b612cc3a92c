package org.tallystick.examples.municipality.demo;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.tallystick.api.GenesisFile;
import org.tallystick.api.Ledger;
import org.tallystick.application.DossierContract;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.Call;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.accounts.AccountsContract;
import org.tallystick.contract.approvals.ApprovalsContract;
import org.tallystick.contract.attachments.AttachmentsContract;
import org.tallystick.crypto.KeyFile;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.TownApplication;
import org.tallystick.model.AccountId;
import org.tallystick.model.Genesis;
import org.tallystick.model.Parameters;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.cluster.LocalCluster;

/** Gives the made-up organisations what {@code docs/run-a-town.md} has real ones make. Every step can be repeated. */
final class Founding {
    /** In the order in which they vote, so that the other three decide without the municipality. */
    static final List<String> GOVERNORS =
            List.of(MadeUpTown.FOUNDATION, MadeUpTown.NEIGHBOUR, MadeUpTown.AUDITOR, MadeUpTown.TOWN);

    private static final String PASSPHRASE = "made-up town";

    private Founding() {}

    /** Founds the ledger, or resumes the one that the directory has. */
    static LocalCluster cluster(Path directory, Instant now) {
        TownApplication application = new TownApplication();
        LocalCluster.Builder cluster = LocalCluster.in(directory)
                .network("kerfstede")
                .names(MadeUpTown.ORGANISATIONS.toArray(String[]::new))
                .governors(GOVERNORS.toArray(String[]::new))
                .builtInContracts(AccountsContract.ID, ApprovalsContract.ID, AttachmentsContract.ID)
                .genesis(Genesis.Builder::closedNetwork)
                .genesis(genesis -> genesis.timestamp(now))
                .genesis(application::amendGenesis)
                .genesis(genesis -> genesis.parameters(
                        Parameters.DEFAULT.toBuilder().timeZone(Town.ZONE).build()));
        application.contracts().forEach(cluster::contract);
        return cluster.found();
    }

    /** Writes an organisation's keys, genesis and settings. Its gateway keeps its port, if that is free. */
    static void install(LocalCluster cluster, String name, Path home) {
        try {
            writeFiles(cluster, name, home);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write the files in " + home, e);
        }
    }

    private static void writeFiles(LocalCluster cluster, String name, Path home) throws IOException {
        int index = MadeUpTown.ORGANISATIONS.indexOf(name);
        Map<String, String> settings = new HashMap<>(ofNode(cluster, index));
        if (name.equals(MadeUpTown.TOWN) || name.equals(MadeUpTown.AUDITOR)) {
            String before = MadeUpNode.read(home).getProperty("gateway.listen");
            int port = before == null
                    ? cluster.reservePort()
                    : cluster.reservePort(URI.create("//" + before).getPort());
            settings.putAll(ofApplication(name, port));
            settings.putAll(name.equals(MadeUpTown.TOWN) ? ofTown() : ofAuditor());
        } else {
            settings.put("projection", "false");
            settings.put(
                    "hold-for", name.equals(MadeUpTown.NEIGHBOUR) ? MadeUpTown.TOWN + "," + MadeUpTown.AUDITOR : "");
        }
        MadeUpNode.set(home, settings);
        GenesisFile.save(home.resolve("genesis.json"), cluster.genesis());
        if (!Files.exists(home.resolve("node.p12"))) {
            Files.writeString(home.resolve("passphrase"), PASSPHRASE);
            cluster.exportIdentity(index, home.resolve("node.p12"), PASSPHRASE.toCharArray());
        }
        if (name.equals(MadeUpTown.TOWN) && !Files.exists(home.resolve("account.p12"))) {
            PrivateKey governor = cluster.governorKey(GOVERNORS.indexOf(name));
            KeyFile.create(home.resolve("account.p12"), NodeSettings.ACCOUNT_KEY, governor, PASSPHRASE.toCharArray());
        }
    }

    private static Map<String, String> ofNode(LocalCluster cluster, int index) {
        String peers = IntStream.range(0, cluster.size())
                .filter(peer -> peer != index)
                .mapToObj(peer -> "127.0.0.1:" + cluster.address(peer).getPort())
                .collect(Collectors.joining(","));
        AccountId governor = AccountCodec.idOf(
                cluster.governorKey(GOVERNORS.indexOf(cluster.name(index))).publicKey());
        return Map.of(
                "listen",
                "127.0.0.1:" + cluster.address(index).getPort(),
                "peers",
                peers,
                "governor",
                governor.hash().toHex(),
                "keeper",
                String.valueOf(
                        cluster.name(index).equals(MadeUpTown.TOWN)), // one is enough, and key files are slow to open
                "accept-decided-code",
                "true");
    }

    private static Map<String, String> ofApplication(String name, int port) {
        return Map.of(
                "application",
                TownApplication.NAME,
                "application.organisation",
                name,
                "application.second-holder",
                MadeUpTown.NEIGHBOUR,
                "application.town.name",
                "Kerfstede",
                "application.sign-in.provider",
                "made-up",
                "gateway.listen",
                "127.0.0.1:" + port,
                "gateway.work-millis",
                "10000"); // all made-up people share one address
    }

    private static Map<String, String> ofTown() {
        return Map.of(
                "application.auditor",
                MadeUpTown.AUDITOR,
                "application.town.address",
                "Marktplein 1, 9999 AA Kerfstede",
                "application.town.help",
                "tel. 14\u00a00000, Marktplein\u00a01",
                "application.town.objections",
                "Postbus 1, 9999 ZZ Kerfstede",
                "application.town.iban",
                MadeUpTown.IBAN,
                "application.sign-in.made-up-persons",
                persons(MadeUpTown.OFFICERS, Town.OFFICER));
    }

    private static Map<String, String> ofAuditor() {
        return Map.of(
                "hold-for", MadeUpTown.TOWN,
                "application.audits", MadeUpTown.TOWN,
                "application.sign-in.made-up-persons", persons(List.of(MadeUpTown.AUDITOR_NAME), Town.AUDITOR));
    }

    private static String persons(List<String> names, String role) {
        return names.stream().map(name -> name + "=" + role).collect(Collectors.joining("; "));
    }

    /** Has the governors decide what {@code tallystick propose mandate} would propose for an organisation, unless they have. */
    static void giveMandate(LocalCluster cluster, Ledger ledger, String name, NodeSettings settings) {
        if (!hasMandate(ledger, name)) {
            List<Call<?>> calls = settings.application()
                    .orElseThrow()
                    .mandate(settings.applicationValues().orElseThrow(), ledger);
            cluster.decideThrough(ledger, calls.toArray(Call<?>[]::new));
        }
    }

    private static boolean hasMandate(Ledger ledger, String name) {
        return ledger.query(new AccessContract.HoldersOf(DossierContract.CLERK, Optional.empty())).join().stream()
                .anyMatch(held -> held.holder().scope().equals(name));
    }
}
