package org.tallystick.examples.cluster;

import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.tallystick.api.AccountClient;
import org.tallystick.api.GenesisFile;
import org.tallystick.api.Ledger;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.contract.Call;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.model.Amount;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;

/**
 * Example: four organisations create a network and keep using it while one node is offline. The nodes run in one process, on
 * ephemeral ports of 127.0.0.1. In production, each organisation runs its {@link InitialMember} on a separate machine, on a
 * port known to the others.
 */
public final class FourNodes implements AutoCloseable {
    private static final List<String> NAMES = List.of("amersfoort", "bergen", "culemborg", "delft");

    private final List<Ledger> nodes = new ArrayList<>();

    /** Opens the four nodes in a directory, creating their ledger on first use. */
    FourNodes(Path directory, char[] passphrase) throws Exception {
        List<InitialMember> organisations = new ArrayList<>();
        for (String name : NAMES) {
            organisations.add(new InitialMember(name, directory.resolve(name), passphrase));
        }
        if (!Files.exists(organisations.get(0).genesisFile())) {
            Genesis genesis = genesis(organisations);
            for (InitialMember organisation : organisations) {
                GenesisFile.save(organisation.genesisFile(), genesis);
            }
        }
        List<InetSocketAddress> addresses = new ArrayList<>();
        for (InitialMember organisation : organisations) {
            InetSocketAddress any = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
            Ledger node = organisation.open(any, List.copyOf(addresses));
            nodes.add(node);
            String port = node.operations().listenAddress().replaceFirst(".*:", "");
            addresses.add(new InetSocketAddress(any.getAddress(), Integer.parseInt(port)));
        }
    }

    private static Genesis genesis(List<InitialMember> organisations) {
        Genesis.Builder genesis = Genesis.builder("four-nodes", BftEngine.NAME, Instant.now())
                .contract(TokenContract.ID, TokenContract.VERSION);
        organisations.forEach(organisation -> genesis.validator(organisation.validator()));
        return genesis.build();
    }

    /** Transfers tokens before and after one node has stopped, and returns the receiver's balance on the last node. */
    Amount transfer() throws Exception {
        PrivateKey key = PrivateKey.generate(new SecureRandom());
        PrivateKey receiver = PrivateKey.generate(new SecureRandom());
        AccountClient issuer = nodes.get(1).account(key);
        AccountClient account = nodes.get(3).account(receiver);
        Hash euro = TokenContract.assetId(issuer.id(), "EUR");
        call(issuer, new TokenContract.Issue("EUR", issuer.id(), Amount.of(100)));
        call(issuer, new TokenContract.Transfer(euro, account.id(), Amount.of(30)));
        nodes.get(0).close(); // four validators tolerate one failure
        call(issuer, new TokenContract.Transfer(euro, account.id(), Amount.of(12)));
        call(
                account,
                new TokenContract.Transfer(
                        euro, issuer.id(), Amount.of(2))); // ensures that the last node has the earlier transfers
        return nodes.get(3)
                .query(new TokenContract.BalanceOf(euro, account.id()))
                .get();
    }

    /** Returns when the call is final and on the disk of the caller's node. */
    private static void call(AccountClient account, Call<?> call) throws Exception {
        account.call(call).get();
    }

    @Override
    public void close() {
        nodes.forEach(Ledger::close);
    }

    /**
     * Runs the example.
     *
     * @param args a directory, whose keys the environment variable {@code TALLYSTICK_PASSPHRASE} opens; without it, a
     *     temporary one is used and left behind
     */
    public static void main(String[] args) throws Exception {
        Path directory = args.length > 0 ? Path.of(args[0]) : Files.createTempDirectory("tallystick-four-nodes-");
        String passphrase = args.length > 0
                ? System.getenv("TALLYSTICK_PASSPHRASE")
                : UUID.randomUUID().toString();
        PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        try (FourNodes cluster = new FourNodes(directory, passphrase.toCharArray())) {
            out.println("The receiver has " + cluster.transfer() + " EUR, with three nodes of four.");
        }
    }
}
