package org.tallystick.examples.cluster;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.tallystick.api.GenesisFile;
import org.tallystick.api.Ledger;
import org.tallystick.api.bootstrap.LedgerBuilder;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.crypto.Identity;
import org.tallystick.model.Genesis;
import org.tallystick.model.Validator;
import org.tallystick.p2p.NettyTransport;
import org.tallystick.storage.rocksdb.RocksDbStorage;

/** One organisation's embedded validator, with its keys, genesis and store in one directory. */
public final class InitialMember {
    private final String name;
    private final Path directory;
    private final Identity identity;

    /** Opens the organisation's keys, or generates them on first use. */
    public InitialMember(String name, Path directory, char[] passphrase) throws IOException {
        this.name = name;
        this.directory = Files.createDirectories(directory);
        this.identity = Identity.openOrCreate(directory.resolve("keys.p12"), passphrase);
    }

    /** The public keys, which the genesis lists. The private ones never leave the directory. */
    public Validator validator() {
        return identity.validator(name);
    }

    /** Returns the path of the genesis file, whose content is identical for all organisations. */
    public Path genesisFile() {
        return directory.resolve("genesis.json");
    }

    /**
     * Opens the node.
     *
     * @param address where it listens for the other nodes
     * @param others addresses of other nodes; two or three suffice, as peer discovery finds the rest
     */
    public Ledger open(InetSocketAddress address, List<InetSocketAddress> others) {
        Genesis genesis = GenesisFile.load(genesisFile());
        return new LedgerBuilder()
                .genesis(genesis)
                .identity(identity)
                .storage(RocksDbStorage.at(directory.resolve("store")))
                .transport(NettyTransport.listen(address).bootstrap(others))
                .engine(new BftEngine())
                .open();
    }
}
