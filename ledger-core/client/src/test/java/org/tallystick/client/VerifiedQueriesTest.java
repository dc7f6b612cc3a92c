package org.tallystick.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.tallystick.fixtures.Town.FAMILY;
import static org.tallystick.fixtures.Town.MUNICIPALITY;

import java.io.IOException;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.api.ProofResult;
import org.tallystick.api.QueryResult;
import org.tallystick.api.RevertedException;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Query;
import org.tallystick.contract.Reason;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateMap;
import org.tallystick.fixtures.Grants;
import org.tallystick.fixtures.Town;
import org.tallystick.internal.client.remote.WireCodec;
import org.tallystick.model.AccountId;

/** Verified queries of an application's contracts: readers, scopes, reverts, nested queries and releases. */
@SuppressWarnings("SameNameButDifferent") // the versions of a contract have records with the same names
class VerifiedQueriesTest extends RemoteFixture {
    /** The version that the client has. */
    public static final class FirstShop extends RecordContract {
        public record Stock(long count) implements Call<Void> {}

        public record Count() implements Query<Long> {}

        public record Price() implements Query<Long> {}

        public FirstShop() {
            super("shop", 1);
            StateMap<Long, Long> rows = table("rows", Long.class, Long.class);
            voidCall(Stock.class, (stock, context) -> {
                rows.put(context, 1L, stock.count());
                rows.put(context, 2L, stock.count());
            });
            query(Count.class, (count, state) -> rows.get(state, 1L).orElse(0L));
            query(Price.class, (price, state) -> 10L);
        }
    }

    /** Reads the same count from another key, and has another price. */
    public static final class SecondShop extends RecordContract {
        public record Stock(long count) implements Call<Void> {}

        public record Count() implements Query<Long> {}

        public record Price() implements Query<Long> {}

        public SecondShop() {
            super("shop", 2);
            StateMap<Long, Long> rows = table("rows", Long.class, Long.class);
            voidCall(Stock.class, (stock, context) -> {
                rows.put(context, 1L, stock.count());
                rows.put(context, 2L, stock.count());
            });
            query(Count.class, (count, state) -> rows.get(state, 2L).orElse(0L));
            query(Price.class, (price, state) -> 12L);
        }
    }

    /** Other code under the first version number. */
    public static final class EditedShop extends RecordContract {
        public record Stock(long count) implements Call<Void> {}

        public record Count() implements Query<Long> {}

        public record Price() implements Query<Long> {}

        public EditedShop() {
            super("shop", 1);
            StateMap<Long, Long> rows = table("rows", Long.class, Long.class);
            voidCall(Stock.class, (stock, context) -> {
                rows.put(context, 1L, stock.count());
                rows.put(context, 2L, stock.count());
            });
            query(Count.class, (count, state) -> rows.get(state, 1L).orElse(0L));
            query(Price.class, (price, state) -> 11L);
        }
    }

    /** A contract that the client cannot instantiate. */
    public static final class Rate extends RecordContract {
        public record Settings(int percent) {}

        public record Percent() implements Query<Integer> {}

        public Rate(Settings settings) {
            super("rate", 1, settings);
            query(Percent.class, (query, state) -> settings.percent());
        }
    }

    /** Queries other contracts, and shows its rows only to the account that wrote them. */
    public static final class Diary extends RecordContract {
        public record Write(long number) implements Call<Void> {}

        public record Own() implements Query<Long> {}

        public record Scan(int rows) implements Query<Long> {}

        public record Readers() implements Query<List<Boolean>> {}

        public record Granted() implements Query<Boolean> {}

        public record Taxed() implements Query<Integer> {}

        public record NoDiary(AccountId reader) implements Reason {}

        public Diary() {
            super("diary", 1);
            StateMap<AccountId, Long> pages = table("pages", AccountId.class, Long.class);
            StateMap<Long, Long> absent = unorderedTable("absent", Long.class, Long.class);
            voidCall(Write.class, (write, context) -> pages.put(context, context.sender(), write.number()));
            query(Own.class, (own, state) -> {
                AccountId reader = state.reader().orElseThrow();
                return pages.get(state, reader).orElseThrow(() -> new ContractRevert(new NoDiary(reader)));
            });
            query(Scan.class, (scan, state) -> {
                long sum = 0;
                for (long row = 0; row < scan.rows(); row++) {
                    sum += absent.get(state, row).orElse(1L);
                }
                return sum + pages.entries(state).first(10).size();
            });
            query(
                    Readers.class,
                    (readers, state) -> List.of(
                            state.query(new Grants.WhoAsks()).isPresent(),
                            state.queryWithoutReader(new Grants.WhoAsks()).isPresent()));
            query(
                    Granted.class,
                    (granted, state) -> state.query(new Grants.Find(1)).isPresent());
            query(Taxed.class, (taxed, state) -> state.query(new Rate.Percent()));
        }
    }

    private void openWith(RecordContract... contracts) {
        first.publicScope("");
        open(Town.node(directory, contracts).contract(new SecondShop()));
        Town.call(node, grant(1));
    }

    private RemoteLedger unverified(URI gateway) {
        return keep(builder(gateway).unverifiedReads().connect());
    }

    @Test
    void aQuerySeesTheReaderAndRevertsAsOnANode() {
        openWith(new Diary(), new FirstShop());
        node.account(FAMILY).call(new Diary.Write(7)).join();
        RemoteLedger owner = keep(builder(first.uri()).signIn(FAMILY).connect());
        RemoteLedger other = keep(builder(first.uri()).signIn(MUNICIPALITY).connect());
        Throwable embedded =
                catchThrowable(node.state().asReader(Town.id(MUNICIPALITY)).query(new Diary.Own())::join);

        assertThat(owner.query(new Diary.Own()).join()).isEqualTo(7);
        assertThat(owner.query(new Diary.Readers()).join()).containsExactly(true, false);
        assertThatThrownBy(other.query(new Diary.Own())::join)
                .hasMessage(embedded.getMessage())
                .cause()
                .isInstanceOfSatisfying(
                        RevertedException.class,
                        reverted -> assertThat(reverted.reason()).contains(new Diary.NoDiary(Town.id(MUNICIPALITY))));
    }

    @Test
    void aForgedRevertIsRefused() throws IOException {
        openWith(new FirstShop());
        FaultyProxy liar = proxy(first);
        ProofResult proof = node.prove(new Grants.Find(1)).join();
        liar.on(
                "query-proofs",
                request -> request.forge(out -> {
                    WireCodec.write(proof, out);
                    WireCodec.write(new QueryResult.Reverted("REVERTED", "a lie"), out);
                }));

        assertThat(refusalOf(connect(liar.uri()).query(new Grants.Find(1))::join)
                        .reason())
                .isEqualTo("INVALID_RESPONSE");
        assertThat(connect(liar.uri(), first.uri()).query(new Grants.Find(1)).join())
                .contains(grant(1));
    }

    @Test
    void aProofBeyondTheReadersScopeIsWithheldWithoutAdvisingAWiderOne() {
        first.publicScope("client").publicScope("contracts/diary").publicScope("contracts/grants/WhoAsks");
        open(Town.node(directory, new Diary()));
        Town.call(node, grant(1));
        RemoteLedger client = keep(builder(first.uri()).signIn(FAMILY).connect());

        for (Query<?> query : List.of(new Grants.WhoAsks(), new Diary.Granted())) {
            assertThat(refusalOf(client.query(query)::join))
                    .hasMessageContainingAll("may not read", "unverifiedReads()")
                    .message()
                    .doesNotContain("scope", "role", "admit", "trustGateways");
            assertThat(unverified(first.uri()).query(query).join()).isNotNull();
        }
        assertThat(client.query(new Diary.Scan(3)).join()).isEqualTo(3);
    }

    @Test
    void aReadSetBeyondAProofNamesTheOptOut() {
        openWith(new Diary(), new FirstShop());

        assertThat(refusalOf(connect(first.uri()).query(new Diary.Scan(1_001))::join))
                .hasMessageContainingAll("at most 1000", "unverifiedReads()");
        assertThat(unverified(first.uri()).query(new Diary.Scan(1_001)).join()).isEqualTo(1_001);
    }

    @Test
    void aNestedQueryNeedsItsContract() {
        Rate rate = new Rate(new Rate.Settings(21));
        openWith(new Diary(), rate, new FirstShop());

        assertThat(refusalOf(connect(first.uri()).query(new Diary.Taxed())::join))
                .hasMessageContainingAll("RemoteLedger.Builder.contract", "unverifiedReads()");
        assertThat(keep(builder(first.uri()).contract(rate).connect())
                        .query(new Diary.Taxed())
                        .join())
                .isEqualTo(21);
    }

    @Test
    void aQuerySurvivesAReleaseUnlessItsAnswerChanges() {
        openWith(new FirstShop());
        Town.call(node, new FirstShop.Stock(5));
        RemoteLedger client = connect(first.uri());
        assertThat(client.query(new FirstShop.Price()).join()).isEqualTo(10);
        Town.release(node, new SecondShop());
        for (long order = 2; node.state().schemas().get("shop").schema().version() < 2; order++) {
            Town.call(node, grant(order));
        }

        assertThat(refusalOf(client.query(new FirstShop.Price())::join))
                .hasMessageContainingAll(
                        "client has version 1", "ledger has version 2", "upgrade the class", "unverifiedReads()");
        assertThat(client.query(new FirstShop.Count()).join()).isEqualTo(5);
        assertThat(client.query(new SecondShop.Price()).join()).isEqualTo(12);
        assertThat(unverified(first.uri()).query(new FirstShop.Price()).join()).isEqualTo(12);
    }

    @Test
    void otherCodeUnderTheSameVersionGivesNoOtherAnswer() throws IOException {
        openWith(new FirstShop());
        FaultyProxy old = proxy(first);
        old.on("query-proofs", request -> {
            request.forwardsWithResult = false;
            request.pass();
        });

        for (URI gateway : List.of(first.uri(), old.uri())) {
            assertThat(refusalOf(connect(gateway).query(new EditedShop.Price())::join))
                    .hasMessageContainingAll("upgrade the class", "unverifiedReads()");
        }
    }
}
