package org.tallystick.benchmarks.cluster.workload;

import static org.tallystick.benchmarks.cluster.workload.YcsbContract.FIELDS;
import static org.tallystick.benchmarks.cluster.workload.YcsbContract.FIELD_BYTES;

import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.Iterator;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.IntToLongFunction;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.tallystick.benchmarks.cluster.workload.YcsbContract.Insert;
import org.tallystick.benchmarks.cluster.workload.YcsbContract.Read;
import org.tallystick.benchmarks.cluster.workload.YcsbContract.Row;
import org.tallystick.benchmarks.cluster.workload.YcsbContract.Update;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.Query;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;

/**
 * YCSB core workloads A, B and C on a {@link YcsbContract}: a write replaces one field and a read fetches all fields. A
 * field's random bytes are derived from its first eight (the seed), so the model stores only the seed.
 */
final class KeyValueWorkload implements Workload {
    private final ContractCodec codec = new YcsbContract().codec();
    private final int records;
    private final Zipf popularity;

    KeyValueWorkload(int records, double skew) {
        this.records = records;
        this.popularity = new Zipf(records, skew);
    }

    @Override
    public ContractCodec codec() {
        return codec;
    }

    @Override
    public Call<?> firstWrite() {
        return new Update(0, 0, field(-1));
    }

    @Override
    public Call<?> write(int sender, RandomGenerator random) {
        return new Update(popularity.next(random), random.nextInt(FIELDS), field(random.nextLong()));
    }

    @Override
    public Query<?> read(RandomGenerator random) {
        return new Read(popularity.next(random));
    }

    @Override
    public Model model() {
        return new TableModel();
    }

    private static Bytes field(long seed) {
        byte[] bytes = new byte[FIELD_BYTES];
        new SplittableRandom(seed).nextBytes(bytes);
        ByteBuffer.wrap(bytes).putLong(seed);
        return Bytes.wrap(bytes);
    }

    private static long seedOf(Bytes field) {
        return field.toBuffer().getLong();
    }

    /** Builds a record whose seeds are determined by its fields' positions in the table. */
    private static Row row(int key, IntToLongFunction seedAt) {
        return new Row(IntStream.range(key * FIELDS, (key + 1) * FIELDS)
                .mapToObj(place -> field(seedAt.applyAsLong(place)))
                .toList());
    }

    /** The state scan reads every record. */
    private final class TableModel implements Model {
        private final BitSet inserted = new BitSet();
        private final long[] seeds = new long[records * FIELDS];

        @Override
        public int scanSize() {
            return records;
        }

        @Override
        public Query<?> scanQuery(int index) {
            return new Read(index);
        }

        @Override
        public void restore(int index, Object response) {
            ((Optional<?>) response).ifPresent(row -> insert(index, (Row) row));
        }

        @Override
        public Iterator<Call<?>> missing() {
            return Batches.missing(
                    inserted,
                    records,
                    YcsbContract.MAX_INSERTED,
                    (first, end) -> new Insert(
                            first,
                            IntStream.range(first, end)
                                    .mapToObj(key -> row(key, place -> place))
                                    .toList()));
        }

        @Override
        public boolean execute(AccountId sender, Call<?> call) {
            if (call instanceof Update update) {
                seeds[update.key() * FIELDS + update.field()] = seedOf(update.value());
                return true;
            }
            Insert insert = (Insert) call;
            for (int i = 0; i < insert.rows().size(); i++) {
                insert(insert.first() + i, insert.rows().get(i));
            }
            return true;
        }

        private void insert(int key, Row row) {
            if (!inserted.get(key)) {
                inserted.set(key);
                for (int field = 0; field < FIELDS; field++) {
                    seeds[key * FIELDS + field] = seedOf(row.fields().get(field));
                }
            }
        }

        @Override
        public Object expectedResult(Query<?> query) {
            int key = ((Read) query).key();
            return inserted.get(key) ? Optional.of(row(key, place -> seeds[place])) : Optional.empty();
        }
    }
}
