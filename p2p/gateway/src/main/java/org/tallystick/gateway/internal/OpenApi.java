package org.tallystick.gateway.internal;

import static org.tallystick.internal.codec.JsonText.object;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.net.URI;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.tallystick.api.Ledger;
import org.tallystick.gateway.internal.Documents.Draft;
import org.tallystick.gateway.internal.Documents.Prepared;
import org.tallystick.gateway.internal.Documents.Problem;
import org.tallystick.gateway.internal.Documents.QueryAnswer;
import org.tallystick.gateway.internal.Documents.RowDocument;
import org.tallystick.gateway.internal.Documents.RowList;
import org.tallystick.gateway.internal.Documents.Submission;
import org.tallystick.schema.ContractSchema;
import org.tallystick.schema.FieldType;
import org.tallystick.schema.RecordType;
import org.tallystick.schema.SchemaDecoder;
import org.tallystick.schema.ValueJson;

/**
 * Makes an OpenAPI 3.1 document from the routes, the records of {@link Documents} and the contracts' schemas. Used once.
 *
 * <p>Generated clients must compile whatever a contract's author has named things. So the name of each type of a contract ends in a
 * word that says its kind, such as {@code Record}, which keeps it apart from the types of languages and generators; and
 * {@link GeneratedNames} keeps it apart from the others here.
 */
final class OpenApi {
    private static final String JSON = "application/json";
    private static final Map<String, String> HELP = Map.of(
            "where",
            "FIELD:COMPARISON:VALUE, such as value.amount:ge:100; comparisons are eq, ne, lt, le, gt, ge",
            "order",
            "A field, with - before it for the reverse order; - alone reverses the order of keys or events",
            "after",
            "The member next of the page before",
            "since",
            "The epoch of the reader's checkpoint, at which the proof begins; default: 0",
            "from",
            "A height, or the id of the last message that was handled; default: the next block",
            "wait",
            "false for an answer that ends after the messages that there are now; default: true");

    private final Map<String, Object> schemas = new TreeMap<>();
    private final Map<String, Map<String, Object>> paths = new TreeMap<>();
    private final GeneratedNames typeNames = GeneratedNames.ofTypes();
    private final GeneratedNames operationNames = GeneratedNames.ofOperations();
    private final Map<TypeKey, Map<String, Object>> references = new HashMap<>();

    /** A type of a contract, and the kind of schema that it is described as. */
    private record TypeKey(String contract, FieldType type, String kind) {}

    Map<String, Object> describe(List<Route> routes, Ledger ledger, URI address) {
        schema(RowDocument.class); // of the streams
        for (Route route : routes) {
            if (!isOfContracts(route)) {
                add(
                        route,
                        String.join("/", route.path()),
                        operationNames.take(route.id(), ""),
                        route.method().equals("POST") ? schema(Submission.class) : null,
                        route.answer() instanceof Class<?> type
                                ? content(JSON, schema(type))
                                : content(
                                        (String) route.answer(),
                                        route.answer().equals(Route.BYTES)
                                                ? object("type", "string", "format", "binary")
                                                : schema(String.class)));
            }
        }
        schemas.keySet().forEach(typeNames::tryToTake); // the gateway's own names never get a number
        for (SchemaDecoder contract : ledger.state().schemas().values()) {
            routes.stream().filter(OpenApi::isOfContracts).forEach(route -> expand(route, contract.schema()));
        }
        Object statement = object("type", "http", "scheme", "bearer", "bearerFormat", "ACCOUNT.UNTIL.KEY.SIGNATURE");
        return object(
                "openapi",
                "3.1.0",
                "info",
                object("title", "Tallystick: " + ledger.genesis().network(), "version", "1"),
                "servers",
                List.of(object("url", address.toString().replaceFirst("/$", ""))),
                "paths",
                paths,
                "components",
                object("schemas", schemas, "securitySchemes", object("statement", statement)));
    }

    private static boolean isOfContracts(Route route) {
        return route.path().contains("{name}");
    }

    /** A path of its own for each call, query, table and event, so that generated clients have their types. */
    private void expand(Route route, ContractSchema contract) {
        String owner = contract.contract().name();
        String path =
                String.join("/", route.path()).replace("{contract}", owner).replace("{name}", "");
        if (route.id().equals("list")) {
            Map<String, Map<String, Object>> lists = new TreeMap<>();
            contract.tables()
                    .forEach(table -> lists.put(
                            table.name(),
                            object("key", value(owner, table.key()), "value", value(owner, table.value()))));
            contract.events().forEach(event -> lists.put(event.name(), object("value", value(owner, event))));
            lists.forEach((name, typed) -> {
                String list = stem(owner, typed.containsKey("key") ? name : name + "Events");
                Object rows =
                        object("type", "array", "items", record(typeNames.take(list, "Row"), RowDocument.class, typed));
                add(
                        route,
                        path + name,
                        operationNames.take("list" + list, ""),
                        null,
                        content(JSON, record(typeNames.take(list, "Page"), RowList.class, object("rows", rows))));
            });
            return;
        }
        boolean calls = route.id().equals("prepare");
        for (ContractSchema.Operation operation : calls ? contract.calls() : contract.queries()) {
            String name = stem(owner, operation.type().name());
            Object request = value(owner, operation.type());
            add(
                    route,
                    path + operation.type().name(),
                    operationNames.take(route.id() + name, ""),
                    calls ? record(typeNames.take(name, "Draft"), Draft.class, object("call", request)) : request,
                    content(
                            JSON,
                            calls
                                    ? schema(Prepared.class)
                                    : record(
                                            typeNames.take(name, "Answer"),
                                            QueryAnswer.class,
                                            object("value", value(owner, operation.answer())))));
        }
    }

    private void add(Route route, String path, String id, Object request, Object answer) {
        List<Object> parameters = new ArrayList<>();
        Pattern.compile("\\{(\\w+)}")
                .matcher(path)
                .results()
                .forEach(name -> parameters.add(
                        object("name", name.group(1), "in", "path", "required", true, "schema", schema(String.class))));
        for (String name : route.query()) {
            Object type = name.equals("where")
                    ? object("type", "array", "items", schema(String.class))
                    : schema(name.equals("limit") ? int.class : String.class);
            parameters.add(object("name", name, "in", "query", "description", HELP.get(name), "schema", type));
        }
        boolean open = route.scope().equals(Route.PUBLIC);
        Object responses = object(
                "200",
                object("description", "The answer", "content", answer),
                "202",
                id.equals("submit") ? object("description", "The outcome is not known yet", "content", answer) : null,
                "503",
                open ? object("description", "The node is not well", "content", answer) : null,
                "default",
                object(
                        "description",
                        "A problem",
                        "content",
                        content("application/problem+json", schema(Problem.class))));
        paths.computeIfAbsent(path, unused -> new TreeMap<>())
                .put(
                        route.method().toLowerCase(Locale.ROOT),
                        object(
                                "operationId",
                                id,
                                "summary",
                                route.summary(),
                                "security",
                                open ? List.of() : List.of(object("statement", List.of())),
                                "parameters",
                                parameters,
                                "requestBody",
                                request == null ? null : object("required", true, "content", content(JSON, request)),
                                "responses",
                                responses));
    }

    private Map<String, Object> schema(Type type) {
        if (type instanceof ParameterizedType generic) {
            Map<String, Object> of = schema(generic.getActualTypeArguments()[0]);
            return generic.getRawType() == List.class ? object("type", "array", "items", of) : of;
        }
        Class<?> plain = (Class<?>) type;
        if (RecordJson.isObject(plain)) {
            return record(plain.getSimpleName(), plain, Map.of());
        } else if (plain.isEnum()) {
            return object("type", "string", "enum", Arrays.asList(plain.getEnumConstants()));
        }
        return switch (plain.getSimpleName()) {
            case "Object" -> object();
            case "boolean" -> basic(FieldType.Basic.BOOLEAN);
            case "int", "Integer" -> basic(FieldType.Basic.INT);
            case "long", "Long" -> basic(FieldType.Basic.LONG);
            case "Hash", "AccountId" -> basic(FieldType.Basic.HASH);
            case "TransactionSignature" -> basic(FieldType.Basic.SIGNATURE);
            default -> object("type", "string");
        };
    }

    private Map<String, Object> record(String name, Class<?> type, Map<String, Object> typed) {
        Map<String, Object> properties = new LinkedHashMap<>();
        List<String> required = new ArrayList<>();
        for (RecordComponent one : type.getRecordComponents()) {
            properties.put(one.getName(), typed.getOrDefault(one.getName(), schema(one.getGenericType())));
            if (one.getType() != Optional.class) {
                required.add(one.getName());
            }
        }
        return define(name, objectSchema(properties, required));
    }

    private Map<String, Object> value(String owner, FieldType type) {
        if (type instanceof RecordType record) {
            return GeneratedNames.canBeFields(members(record, false))
                    ? named(new TypeKey(owner, record, "Record"), record.name(), () -> fields(owner, record, false))
                    : untyped(List.of(record), false);
        } else if (type instanceof FieldType.Variant variant) {
            return variant(owner, variant);
        } else if (type instanceof FieldType.Maybe maybe) {
            return value(owner, maybe.of());
        } else if (type instanceof FieldType.Sequence list) {
            Object item = value(owner, list.of());
            return object(
                    "type",
                    "array",
                    "maxItems",
                    list.maxItems(),
                    "items",
                    list.of() instanceof FieldType.Maybe
                            ? object("oneOf", List.of(item, object("type", "null")))
                            : item);
        } else if (type instanceof FieldType.Choice choice) {
            return named(new TypeKey(owner, choice, "Choice"), choice.name(), () -> choice(choice));
        } else if (type instanceof FieldType.Text text) {
            return object("type", "string", "maxLength", text.maxBytes());
        }
        return type instanceof FieldType.Basic basic ? basic(basic) : text("[0-9a-f]*");
    }

    /** One of several records. With only one, {@code _type} need not be sent, so it is not among the fields. */
    private Map<String, Object> variant(String owner, FieldType.Variant variant) {
        List<RecordType> options = variant.options();
        if (options.size() == 1) {
            return value(owner, options.get(0));
        } else if (options.isEmpty()
                || !options.stream().allMatch(option -> GeneratedNames.canBeFields(members(option, true)))) {
            return untyped(options, true);
        }
        List<Map<String, Object>> described = options.stream()
                .map(option ->
                        named(new TypeKey(owner, option, "Option"), option.name(), () -> fields(owner, option, true)))
                .toList();
        String name = options.get(0).name() + "Or" + options.get(1).name();
        return named(new TypeKey(owner, variant, "Variant"), name, () -> object("oneOf", described));
    }

    private static List<String> members(RecordType record, boolean tagged) {
        Stream<String> fields = record.fields().stream().map(RecordType.Field::name);
        return Stream.concat(tagged ? Stream.of(ValueJson.TYPE) : Stream.empty(), fields)
                .toList();
    }

    private Map<String, Object> fields(String owner, RecordType record, boolean tagged) {
        Map<String, Object> properties = new LinkedHashMap<>();
        List<String> required = new ArrayList<>();
        if (tagged) {
            properties.put(ValueJson.TYPE, object("type", "string", "enum", List.of(record.name())));
            required.add(ValueJson.TYPE);
        }
        for (RecordType.Field field : record.fields()) {
            properties.put(field.name(), value(owner, field.type()));
            if (!(field.type() instanceof FieldType.Maybe)) {
                required.add(field.name());
            }
        }
        return objectSchema(properties, required);
    }

    /** For records whose members would clash in a generated class: clients pass a map or plain object instead. */
    private static Map<String, Object> untyped(List<RecordType> records, boolean tagged) {
        List<String> forms = records.stream()
                .map(record -> record.name() + " with " + String.join(", ", members(record, tagged)))
                .toList();
        return object("type", "object", "description", "A plain object: " + String.join("; or ", forms));
    }

    private static Map<String, Object> choice(FieldType.Choice choice) {
        GeneratedNames constants = GeneratedNames.ofTypes();
        List<String> plain = choice.values().stream()
                .map(value -> value.toUpperCase(Locale.ROOT))
                .toList();
        List<String> distinct =
                plain.stream().map(name -> constants.take(name, "")).toList();
        return object(
                "type", "string", "enum", choice.values(), "x-enum-varnames", distinct.equals(plain) ? null : distinct);
    }

    /** A reference to the schema of a contract's type, which is defined at its first use. */
    private Map<String, Object> named(TypeKey key, String name, Supplier<Map<String, Object>> schema) {
        if (!references.containsKey(key)) {
            references.put(key, define(typeNames.take(stem(key.contract(), name), key.kind()), schema.get()));
        }
        return references.get(key);
    }

    private static String stem(String contract, String name) {
        return GeneratedNames.joined(contract + " " + name);
    }

    private static Map<String, Object> basic(FieldType.Basic type) {
        return switch (type) {
            case NOTHING -> object();
            case BOOLEAN -> object("type", "boolean");
            case INT -> object("type", "integer", "format", "int32");
            case LONG -> text("-?[0-9]+");
            case AMOUNT -> text("[0-9]+");
            case INSTANT ->
                object("type", "string", "description", "RFC 3339; Unix milliseconds outside the years 1 to 9999");
            case HASH, ACCOUNT -> text("[0-9a-f]{64}");
            case KEY -> text("ed25519:[0-9a-f]{64}");
            case SIGNATURE -> text("ed25519:[0-9a-f]{64}:[0-9a-f]{128}");
        };
    }

    private static Map<String, Object> objectSchema(Map<String, Object> properties, List<String> required) {
        return object("type", "object", "properties", properties, "required", required.isEmpty() ? null : required);
    }

    private Map<String, Object> define(String name, Map<String, Object> schema) {
        schemas.put(name, schema);
        return object("$ref", "#/components/schemas/" + name);
    }

    private static Map<String, Object> text(String pattern) {
        return object("type", "string", "pattern", "^" + pattern + "$");
    }

    private static Object content(String type, Object schema) {
        return object(type, object("schema", schema));
    }
}
