package org.tallystick.projection;

import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.tallystick.api.CallResult;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerBuilder;
import org.tallystick.api.LedgerGovernance;
import org.tallystick.codec.AccountCodec;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.contract.Call;
import org.tallystick.contract.Contract;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.accounts.AccountsContract;
import org.tallystick.contract.attachments.AttachmentsContract;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.Identity;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.ContractCode;
import org.tallystick.model.Genesis;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.Hash;
import org.tallystick.model.Receipt;
import org.tallystick.storage.rocksdb.RocksDbStorage;
import org.tallystick.testkit.node.NoTransport;

/** A ledger of one validator on RocksDB, with two governors and {@link Grants}. */
public final class Town {
    /** Text that means something to HTML, SQL, a script, a label and an event stream. */
    public static final String NASTY =
            "<img src=x onerror=alert(1)></script>'); drop table ledger_position; --\"\\ {to} $& \n\ndata: 😀";

    public static final PrivateKey MUNICIPALITY = key(1);
    public static final PrivateKey FOUNDATION = key(2);
    public static final PrivateKey FAMILY = key(3);

    private Town() {}

    /** The key whose seed has 32 bytes of one value. */
    public static PrivateKey key(int number) {
        byte[] seed = new byte[32];
        Arrays.fill(seed, (byte) number);
        return PrivateKey.fromSeed(seed);
    }

    public static AccountId id(PrivateKey key) {
        return AccountCodec.idOf(key.publicKey());
    }

    public static LedgerBuilder node(Path directory, Contract<?>... more) {
        return node(directory, genesis -> genesis, more);
    }

    /** The same with a change to the genesis. */
    public static LedgerBuilder node(Path directory, UnaryOperator<Genesis.Builder> change, Contract<?>... more) {
        Identity identity = Identity.of(key(10), Optional.of(key(11)));
        List<Governor> governors = Stream.of(
                        new Governor("Municipality", id(MUNICIPALITY), key(12).publicKey()),
                        new Governor("Foundation", id(FOUNDATION), key(13).publicKey()))
                .sorted(Comparator.comparing(Governor::account))
                .toList();
        Genesis.Builder genesis = Genesis.builder("Zuidhorn", BftEngine.NAME, Instant.parse("2026-01-01T00:00:00Z"))
                .validator(identity.validator("Town hall"))
                .governance(new Governance(governors, 2, 2))
                .contract(TokenContract.ID, 1)
                .contract(AccessContract.ID, 1)
                .contract(AccountsContract.ID, 1)
                .contract(AttachmentsContract.ID, 1);
        LedgerBuilder builder = Ledger.builder().governor(id(MUNICIPALITY));
        Stream.concat(Stream.of(new Grants()), Stream.of(more)).forEach(contract -> {
            genesis.contract(contract.ref());
            builder.contract(contract);
        });
        return builder.genesis(change.apply(genesis).build())
                .identity(identity)
                .storage(RocksDbStorage.at(directory.resolve("store")))
                .transport(new NoTransport())
                .engine(new BftEngine());
    }

    public static Grants.Give grant(long order, long cents, String note) {
        return new Grants.Give(
                order, id(FAMILY), Amount.of(cents), Grants.Purpose.SPORT, note, Optional.empty(), List.of(7, 9));
    }

    /** Makes a call as the municipality, which must succeed. */
    public static Receipt call(Ledger ledger, Call<?> call) {
        CallResult<?> result = ledger.account(MUNICIPALITY).call(call).join();
        result.resultOrThrow();
        return result.receiptOrThrow();
    }

    /** The municipality uploads a version, and both governors release it. */
    public static void release(Ledger ledger, Contract<?> contract) {
        ContractCode code = LedgerGovernance.codeOf(contract);
        decide(
                ledger,
                ledger.governance().upload(ledger.account(MUNICIPALITY), code).join());
    }

    /** Both governors decide on calls. */
    public static void decide(Ledger ledger, Call<?>... calls) {
        Hash proposal = call(
                        ledger,
                        new GovernanceContract.Propose(ledger.governance().proposal(calls)))
                .transactionId();
        ledger.account(FOUNDATION)
                .call(new GovernanceContract.Approve(id(MUNICIPALITY), proposal))
                .join()
                .resultOrThrow();
    }

    /** Runs a statement; returns its rows, with spaces between the columns. */
    public static List<String> sql(DataSource source, String sql) throws SQLException {
        try (var connection = source.getConnection();
                var statement = connection.createStatement()) {
            List<String> rows = new ArrayList<>();
            ResultSet found = statement.execute(sql) ? statement.getResultSet() : null;
            while (found != null && found.next()) {
                StringJoiner row = new StringJoiner(" ");
                for (int i = 1; i <= found.getMetaData().getColumnCount(); i++) {
                    row.add(found.getString(i));
                }
                rows.add(row.toString());
            }
            return rows;
        }
    }
}
