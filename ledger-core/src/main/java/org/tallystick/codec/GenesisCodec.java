package org.tallystick.codec;

import java.util.List;
import java.util.Optional;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.ContractRef;
import org.tallystick.model.Economy;
import org.tallystick.model.Genesis;
import org.tallystick.model.Genesis.GenesisAccount;
import org.tallystick.model.Governance;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.model.Parameters;
import org.tallystick.model.ValidatorSet;

/** The canonical binary encoding of a genesis; its hash is the chain id. */
public final class GenesisCodec {
    private static final int VERSION = 1;
    /** Format version that appends the governors. */
    private static final int GOVERNED = 2;
    /** Format version with a flag for governors, which appends the economy. */
    private static final int WITH_ECONOMY = 3;

    private static final int MAX_TEXT = 64;
    private static final Bytes HASH_TAG = Bytes.utf8("tallystick/chain");

    private GenesisCodec() {}

    /** The chain id: SHA-256 of the ASCII text {@code tallystick/chain} and the encoded genesis. */
    public static Hash chainId(Genesis genesis) {
        CanonicalWriter out = new CanonicalWriter(2048).raw(HASH_TAG);
        write(genesis, out);
        return Sha256.hash(out.toArray());
    }

    /** Encodes a genesis. Contract code is represented only by its hash. */
    public static Bytes encode(Genesis genesis) {
        return new CanonicalWriter(2048).part(out -> write(genesis, out)).toBytes();
    }

    /** Decodes a genesis, rejecting trailing bytes. The result has {@linkplain Genesis#withoutClasses no classes}. */
    public static Genesis decode(Bytes encoded) throws MalformedException {
        return CanonicalReader.whole(encoded, "genesis", GenesisCodec::read);
    }

    private static void write(Genesis genesis, CanonicalWriter out) {
        int withoutEconomy = genesis.governance().isPresent() ? GOVERNED : VERSION;
        out.u16(genesis.economy().isPresent() ? WITH_ECONOMY : withoutEconomy)
                .text(genesis.network())
                .u64(genesis.timestamp())
                .text(genesis.engine());
        ConfigCodec.write(genesis.validators(), out);
        out.u8(genesis.openNetwork() ? 1 : 0).u32(genesis.nodes().size());
        genesis.nodes().forEach(node -> out.publicKey(node.key()));
        ConfigCodec.write(genesis.parameters(), out);
        out.u32(genesis.contracts().size());
        for (ContractRef contract : genesis.contracts()) {
            out.text(contract.id().name()).u32(contract.version()).bytes32(contract.schema());
            out.u8(contract.codeHash().isPresent() ? 1 : 0);
            contract.codeHash().ifPresent(out::hash);
        }
        out.u32(genesis.accounts().size());
        for (GenesisAccount account : genesis.accounts()) {
            out.hash(account.id().hash());
            AccountCodec.write(account.record(), out);
        }
        if (genesis.economy().isPresent()) {
            out.u8(genesis.governance().isPresent() ? 1 : 0);
        }
        genesis.governance().ifPresent(governance -> GovernanceCodec.write(governance, out));
        genesis.economy().ifPresent(economy -> EconomyCodec.write(economy, out));
    }

    private static Genesis read(CanonicalReader in) throws MalformedException {
        int version = in.u16("genesis version");
        if (version < VERSION || version > WITH_ECONOMY) {
            throw new MalformedException(
                    "genesis version " + version + " is not supported; the current version is " + WITH_ECONOMY);
        }
        String network = in.text("network", MAX_TEXT);
        long timestamp = in.u64("timestamp");
        String engine = in.text("engine", MAX_TEXT);
        ValidatorSet validators = ConfigCodec.readValidators(in);
        boolean open = flag(in, "open network");
        List<NodeId> nodes =
                in.list(in.u32("number of nodes", Genesis.MAX_NODES), reader -> new NodeId(reader.publicKey("node")));
        Parameters parameters = ConfigCodec.readParameters(in);
        List<ContractRef> contracts =
                in.list(in.u32("number of contracts", Genesis.MAX_CONTRACTS), GenesisCodec::readContract);
        List<GenesisAccount> accounts = in.list(
                in.u32("number of accounts", Genesis.MAX_ACCOUNTS),
                reader -> new GenesisAccount(new AccountId(reader.hash("account")), AccountCodec.read(reader)));
        boolean governed = version == WITH_ECONOMY ? flag(in, "whether there are governors") : version == GOVERNED;
        Optional<Governance> governance = governed ? Optional.of(GovernanceCodec.read(in)) : Optional.empty();
        Optional<Economy> economy = version == WITH_ECONOMY ? Optional.of(EconomyCodec.read(in)) : Optional.empty();
        return new Genesis(
                network,
                timestamp,
                engine,
                validators,
                open,
                nodes,
                parameters,
                contracts,
                accounts,
                governance,
                economy);
    }

    private static ContractRef readContract(CanonicalReader in) throws MalformedException {
        ContractId id = new ContractId(in.text("contract", MAX_TEXT));
        int version = in.u32("version of a contract", Integer.MAX_VALUE);
        Bytes schema = in.bytes32("schema of a contract", ContractRef.MAX_SCHEMA);
        boolean hasCode = flag(in, "whether a contract has code");
        Optional<Hash> code = hasCode ? Optional.of(in.hash("code of a contract")) : Optional.empty();
        return new ContractRef(id, version, schema, code, Optional.empty());
    }

    private static boolean flag(CanonicalReader in, String what) throws MalformedException {
        int value = in.u8(what);
        if (value > 1) {
            throw new MalformedException(what + " must be 0 or 1, not " + value);
        }
        return value == 1;
    }
}
