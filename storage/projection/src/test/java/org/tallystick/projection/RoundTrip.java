package org.tallystick.projection;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import javax.sql.DataSource;
import org.tallystick.api.Projection.Comparison;
import org.tallystick.api.Projection.Filter;
import org.tallystick.api.Projection.Row;
import org.tallystick.api.Projection.RowPage;
import org.tallystick.api.Projection.Selection;
import org.tallystick.codec.JsonText;
import org.tallystick.internal.common.schema.Binding;
import org.tallystick.internal.common.schema.ValueCodec;
import org.tallystick.internal.common.schema.ValueJson;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Decimal;
import org.tallystick.model.Hash;
import org.tallystick.schema.ContractSchema;
import org.tallystick.schema.FieldType;
import org.tallystick.schema.RecordType;
import org.tallystick.schema.RecordValue;
import org.tallystick.schema.decoder.SchemaDecoder;

/** Writes random rows of a table, then compares what filters and orders give with a model in memory. */
final class RoundTrip {
    private static final int ROWS = 40;
    private static final int QUERIES = 24;
    private static final String SHARED = "value.shared";

    private final Random random;
    private final RandomSchemas generator;
    private final ContractId contract;

    /** The fields of each row by path, by the row's key in hexadecimal. */
    private final Map<String, Map<String, Leaf>> model = new TreeMap<>();

    private SqlSession sql;
    private SqlTable table;

    private record Leaf(FieldType type, Object value) {
        String text() {
            Object json = ValueJson.write(type, value);
            return type.isCollection() ? JsonText.compact(json) : json.toString();
        }

        int compare(Leaf other) {
            if (value instanceof Instant time) {
                return time.compareTo((Instant) other.value);
            } else if (value instanceof Duration duration) {
                return duration.compareTo((Duration) other.value);
            } else if (value instanceof Number || value instanceof Amount || value instanceof Decimal) {
                return new BigDecimal(text()).compareTo(new BigDecimal(other.text()));
            }
            return Arrays.compareUnsigned(
                    text().getBytes(StandardCharsets.UTF_8), other.text().getBytes(StandardCharsets.UTF_8));
        }
    }

    RoundTrip(long seed) {
        this.random = new Random(seed);
        this.generator = new RandomSchemas(random);
        this.contract = new ContractId("seed" + seed);
    }

    /** A table of random types. */
    void check(DataSource source, boolean wide) throws Exception {
        check(source, generator.key(), generator.variant(wide ? generator.wide() : generator.record(3)));
    }

    /** A table with a field of each of some types. */
    void checkTypes(DataSource source, FieldType.Basic... types) throws Exception {
        Map<String, FieldType> fields = new TreeMap<>();
        Arrays.stream(types).forEach(type -> fields.put(type.toString(), type));
        check(source, generator.record(fields), generator.record(fields));
    }

    /** A table with a text as its key, and a set, a map and a text without a declared limit in its values. */
    void checkCollectionsAndDefaultLimits(DataSource source) throws Exception {
        FieldType text = new FieldType.Text(FieldType.MAX_LENGTH);
        Map<String, FieldType> fields = new TreeMap<>(Map.of(
                "tags", new FieldType.SetOf(text, 3),
                "counts", new FieldType.MapOf(text, FieldType.Basic.LONG, 4),
                "shared", text));
        check(source, text, generator.record(fields));
    }

    /** A table whose records share a field, each with another of some types. */
    void checkSharedField(DataSource source, FieldType... types) throws Exception {
        List<RecordType> versions = Arrays.stream(types)
                .map(type -> generator.record(Map.of("shared", type)))
                .sorted(Comparator.comparing(RecordType::name))
                .toList();
        check(source, FieldType.Basic.LONG, new FieldType.Variant(versions));
    }

    /** A table with a field for each of some names. */
    void checkNames(DataSource source, Collection<String> names) throws Exception {
        List<String> all = List.copyOf(names);
        for (int from = 0; from < all.size(); from += RecordType.MAX_FIELDS) {
            Map<String, FieldType> fields = new TreeMap<>();
            all.subList(from, Math.min(all.size(), from + RecordType.MAX_FIELDS))
                    .forEach(name -> fields.put(name, FieldType.Basic.INT));
            new RoundTrip(random.nextInt(1 << 30)).check(source, FieldType.Basic.LONG, generator.record(fields));
        }
    }

    private void check(DataSource source, FieldType key, FieldType value) throws Exception {
        ContractSchema.Table definition = new ContractSchema.Table("rows", key, value, false);
        ContractSchema schema = new ContractSchema(
                contract,
                1,
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(definition),
                List.of(),
                new TreeMap<>());
        try (Connection connection = source.getConnection();
                SqlSession session = new SqlSession(connection, "random_", 120_000)) {
            sql = session;
            Map<String, SqlTable> tables = SqlCatalog.prepare(sql, List.of(new SchemaDecoder(schema)));
            table = tables.get(contract.name() + "/rows");
            write(tables, key, value);
            List<Map.Entry<String, Leaf>> samples = new ArrayList<>();
            if (model.values().stream().allMatch(row -> row.containsKey(SHARED))) {
                checkOrder(SHARED, FieldType.Basic.LONG, false);
                checkOrder(SHARED, FieldType.Basic.LONG, true);
            }
            model.values().forEach(row -> samples.addAll(new TreeMap<>(row).entrySet()));
            for (int i = 0; i < QUERIES; i++) {
                Map.Entry<String, Leaf> sample = generator.pick(samples);
                Comparison comparison = i % 2 == 0 ? Comparison.EQ : generator.pick(List.of(Comparison.values()));
                checkFilter(sample.getKey(), comparison, sample.getValue());
                if (i % 4 == 0) {
                    checkOrder(sample.getKey(), sample.getValue().type(), random.nextBoolean());
                }
            }
        }
    }

    private void write(Map<String, SqlTable> tables, FieldType keyType, FieldType valueType) throws Exception {
        sql.begin();
        RejectedRows rejected = new RejectedRows(sql);
        RowWriter rows = new RowWriter(sql, tables, rejected, () -> false);
        ValueCodec<Object> values = codec(valueType);
        for (int i = 0; i < ROWS; i++) {
            Object key = generator.value(keyType);
            Object value = generator.value(valueType);
            Bytes rowKey = Bytes.fromHex("01" + encode(keyType, key).toHex());
            Map<String, Leaf> leaves = new HashMap<>();
            collect("key", keyType, key, leaves);
            collect("value", valueType, values.decode(values.encode(value)), leaves); // sorts sets and maps
            if (model.putIfAbsent(rowKey.toHex(), leaves) == null) {
                Row row =
                        new Row(rowKey, values.encode(value), 1, Optional.empty(), Optional.empty(), Optional.empty());
                rows.put(table, new SqlTable.Source(contract.name(), "rows"), row);
            }
        }
        rows.flush();
        assertThat(rejected.counts()).as("rejected rows of %s", contract).isEmpty();
        sql.commit();
    }

    private static Bytes encode(FieldType type, Object value) {
        return codec(type).encode(value);
    }

    @SuppressWarnings("unchecked")
    private static ValueCodec<Object> codec(FieldType type) {
        return (ValueCodec<Object>) ValueCodec.of(type, Binding.GENERIC, "value");
    }

    private static void collect(String path, FieldType type, Object value, Map<String, Leaf> leaves) {
        if (type instanceof FieldType.Maybe maybe) {
            ((Optional<?>) value).ifPresent(present -> collect(path, maybe.of(), present, leaves));
        } else if (value instanceof RecordValue record) {
            if (type instanceof FieldType.Variant) {
                leaves.put(
                        path + "._type",
                        new Leaf(new FieldType.Text(64), record.type().name()));
            }
            for (int i = 0; i < record.values().size(); i++) {
                RecordType.Field field = record.type().fields().get(i);
                collect(path + "." + field.name(), field.type(), record.values().get(i), leaves);
            }
        } else {
            leaves.put(path, new Leaf(type, value));
        }
    }

    private void checkFilter(String path, Comparison comparison, Leaf sample) throws SQLException {
        List<String> expected = model.keySet().stream()
                .filter(key -> model.get(key).containsKey(path))
                .filter(key -> holds(comparison, model.get(key).get(path).compare(sample)))
                .toList();
        Filter filter = new Filter(path, comparison, sample.text());
        assertThat(allPages(List.of(filter), Optional.empty(), false))
                .as("%s in %s", filter, contract)
                .isEqualTo(expected);
    }

    private static boolean holds(Comparison comparison, int sign) {
        return switch (comparison) {
            case EQ -> sign == 0;
            case NE -> sign != 0;
            case LT -> sign < 0;
            case LE -> sign <= 0;
            case GT -> sign > 0;
            case GE -> sign >= 0;
        };
    }

    private void checkOrder(String path, FieldType type, boolean descending) throws SQLException {
        boolean hasColumn = table.columnOf(table.fieldsAt(path).get(0)).isPresent();
        if (!hasColumn || type.isCollection() || (type.maxSize() > 1_100 && !type.hasDefaultLimit())) {
            return;
        }
        List<String> expected = new ArrayList<>(model.keySet());
        expected.sort(Comparator.comparing(key -> model.get(key).get(path), Comparator.nullsLast(Leaf::compare)));
        if (descending) {
            Collections.reverse(expected);
        }
        assertThat(allPages(List.of(), Optional.of(path), descending))
                .as("ordered by %s in %s", path, contract)
                .isEqualTo(expected);
    }

    private List<String> allPages(List<Filter> where, Optional<String> order, boolean descending) throws SQLException {
        List<String> keys = new ArrayList<>();
        Optional<String> after = Optional.empty();
        do {
            Selection selection = new Selection(contract, "rows", where, order, descending, after, 9);
            RowPage page = new SqlSelect(sql, table, selection).read(1, Hash.ZERO);
            sql.rollback();
            page.rows().forEach(row -> keys.add(row.key().toHex()));
            after = page.next();
        } while (after.isPresent() && keys.size() <= ROWS);
        return keys;
    }
}
