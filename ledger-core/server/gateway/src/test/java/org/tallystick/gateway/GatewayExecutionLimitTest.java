package org.tallystick.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.tallystick.contract.Query;
import org.tallystick.contract.RecordContract;

/** A reader cannot keep a thread or fill the heap by the arguments of a query. */
class GatewayExecutionLimitTest extends GatewayFixture {
    public static final class Greedy extends RecordContract {
        public record Sum(long rounds, int cells) implements Query<Long> {}

        public Greedy() {
            super("greedy", 1);
            query(Sum.class, (query, state) -> {
                long sum = new long[query.cells()].length;
                for (long i = 0; i < query.rounds(); i++) {
                    sum += i;
                }
                return sum;
            });
        }
    }

    public static final class Careless extends RecordContract {
        public record Salary() implements Query<Long> {}

        public Careless() {
            super("careless", 1);
            query(Salary.class, (query, state) -> {
                throw new IllegalArgumentException("Saartje earns too much");
            });
        }
    }

    @Test
    void anExceptionOfAQueryIsNeitherShownToTheClientNorBlamedOnIt() {
        open(new Careless());

        var response = post("/v1/contracts/careless/queries/Salary", "{}");

        assertThat(response.statusCode()).isEqualTo(500);
        assertThat(response.body()).doesNotContain("Saartje");
    }

    private String sum(long rounds, int cells) {
        return post("/v1/contracts/greedy/queries/Sum", "{\"rounds\": \"" + rounds + "\", \"cells\": " + cells + "}")
                .body();
    }

    @Test
    void aQueryThatLoopsOrAllocatesReportsTheLimitAndTheLine() {
        open(new Greedy());

        assertThat(sum(Long.MAX_VALUE, 0))
                .contains("out-of-resources", "20,000,000 steps", "GatewayExecutionLimitTest.java:");
        assertThat(sum(0, Integer.MAX_VALUE)).contains("out-of-resources", "allocates more than");
        assertThat(sum(100, 0)).contains("4950");
    }
}
