package org.tallystick.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.tallystick.fixtures.Town.FAMILY;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.Call;
import org.tallystick.contract.Query;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.StateReader;
import org.tallystick.fixtures.Town;
import org.tallystick.model.Bytes;

/** A verified query gives what the node gives, also where a node runs substitutes for the JDK's classes. */
class ReplayedQueriesTest extends RemoteFixture {
    public static final class Sales extends RecordContract {
        public record Sell(long number, String product) implements Call<Void> {}

        public record Total(String product, long count) {}

        public record Totals() implements Query<List<Total>> {}

        public record FirstProduct() implements Query<String> {}

        public record Shout() implements Query<String> {}

        private final StateMap<Long, String> sales = table("sales", Long.class, String.class);

        @SuppressWarnings("StringCaseLocaleUsage") // a node substitutes the root locale
        public Sales() {
            super("sales", 1);
            voidCall(Sell.class, (sell, context) -> sales.put(context, sell.number(), sell.product()));
            query(
                    Totals.class,
                    (query, state) -> products(state).stream()
                            .collect(Collectors.groupingBy(product -> product, Collectors.counting()))
                            .entrySet()
                            .stream()
                            .map(total -> new Total(total.getKey(), total.getValue()))
                            .toList());
            query(FirstProduct.class, (query, state) -> {
                Map<String, Long> counts = new HashMap<>();
                products(state).forEach(product -> counts.merge(product, 1L, Long::sum));
                return counts.keySet().iterator().next();
            });
            query(Shout.class, (query, state) -> products(state).get(1).toUpperCase());
        }

        private List<String> products(StateReader state) {
            List<String> products = new ArrayList<>();
            for (long number = 0; number < 3; number++) {
                sales.get(state, number).ifPresent(products::add);
            }
            return products;
        }
    }

    public static final class Absent extends RecordContract {
        public record Ask() implements Query<Long> {}

        public Absent() {
            super("absent", 1);
            query(Ask.class, (query, state) -> 1L);
        }
    }

    @BeforeEach
    void sell() {
        first.publicScope("");
        open(Town.node(directory, new Sales()));
        List<String> products = List.of("lamp", "wire", "desk");
        for (int i = 0; i < products.size(); i++) {
            node.account(FAMILY).call(new Sales.Sell(i, products.get(i))).join();
        }
    }

    @Test
    void aGroupedAnswerIsInTheNodesOrder() {
        List<Sales.Total> expected = node.query(new Sales.Totals()).join();

        assertThat(keep(builder(first.uri()).unverifiedReads().connect())
                        .query(new Sales.Totals())
                        .join())
                .isEqualTo(expected);
        assertThat(connect(first.uri()).query(new Sales.Totals()).join()).isEqualTo(expected);
    }

    @Test
    void aGatewayCannotConfirmWhatOnlyPlainJavaComputes() throws IOException {
        Sales.FirstProduct query = new Sales.FirstProduct();
        assertThat(node.query(query).join()).isEqualTo("lamp");
        FaultyProxy liar = proxy(first);
        liar.on("query-proofs", request -> {
            String hex = request.forward().toHex();
            int at = hex.lastIndexOf(Bytes.utf8("lamp").toHex());
            request.respond(
                    200, Bytes.fromHex(hex.substring(0, at) + Bytes.utf8("wire").toHex() + hex.substring(at + 8)));
        });

        assertThat(connect(liar.uri(), first.uri()).query(query).join()).isEqualTo("lamp");
    }

    @Test
    void theClientsLocaleDoesNotMatter() {
        Locale before = Locale.getDefault();
        Locale.setDefault(Locale.forLanguageTag("tr"));
        try {
            assertThat(node.query(new Sales.Shout()).join()).isEqualTo("WIRE");
            assertThat(connect(first.uri()).query(new Sales.Shout()).join()).isEqualTo("WIRE");
        } finally {
            Locale.setDefault(before);
        }
    }

    @Test
    void aContractThatTheLedgerLacksFailsAsWithoutVerification() {
        Throwable unverified =
                catchThrowable(() -> keep(builder(first.uri()).unverifiedReads().connect())
                        .query(new Absent.Ask())
                        .join());

        assertThat(catchThrowable(
                        () -> connect(first.uri()).query(new Absent.Ask()).join()))
                .hasMessage(unverified.getMessage());
    }
}
