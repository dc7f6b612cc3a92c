package org.tallystick.gateway;

import static org.tallystick.codec.JsonText.object;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.net.URI;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.tallystick.api.Ledger;
import org.tallystick.gateway.Documents.Draft;
import org.tallystick.gateway.Documents.Prepared;
import org.tallystick.gateway.Documents.Problem;
import org.tallystick.gateway.Documents.QueryAnswer;
import org.tallystick.gateway.Documents.RowDocument;
import org.tallystick.gateway.Documents.RowList;
import org.tallystick.gateway.Documents.Submission;
import org.tallystick.schema.ContractSchema;
import org.tallystick.schema.FieldType;
import org.tallystick.schema.RecordType;
import org.tallystick.schema.ValueJson;

/** Makes an OpenAPI 3.1 document from the routes, the records of {@link Documents} and the contracts' schemas. Used once. */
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

    Map<String, Object> describe(List<Route> routes, Ledger ledger, URI address) {
        schema(RowDocument.class); // of the streams
        for (Route route : routes) {
            if (route.path().contains("{name}")) {
                ledger.state().schemas().values().forEach(decoder -> expand(route, decoder.schema()));
            } else {
                add(
                        route,
                        String.join("/", route.path()),
                        route.id(),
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

    /** A path of its own for each call, query, table and event, so that generated clients have their types. */
    private void expand(Route route, ContractSchema contract) {
        String prefix = upper(contract.contract().name());
        String path = String.join("/", route.path())
                .replace("{contract}", contract.contract().name())
                .replace("{name}", "");
        if (route.id().equals("list")) {
            Map<String, Map<String, Object>> lists = new TreeMap<>();
            contract.tables()
                    .forEach(table -> lists.put(
                            table.name(),
                            object("key", value(prefix, table.key()), "value", value(prefix, table.value()))));
            contract.events().forEach(event -> lists.put(event.name(), object("value", value(prefix, event))));
            lists.forEach((name, typed) -> {
                String list = prefix + (typed.containsKey("key") ? upper(name) : name + "Events");
                Object rows = object("type", "array", "items", record(list + "_Row", RowDocument.class, typed));
                add(
                        route,
                        path + name,
                        "list" + list,
                        null,
                        content(JSON, record(list + "_Page", RowList.class, object("rows", rows))));
            });
            return;
        }
        boolean calls = route.id().equals("prepare");
        for (ContractSchema.Operation operation : calls ? contract.calls() : contract.queries()) {
            String name = prefix + operation.type().name();
            Object request = value(prefix, operation.type());
            add(
                    route,
                    path + operation.type().name(),
                    route.id() + name,
                    calls ? record(name + "_Draft", Draft.class, object("call", request)) : request,
                    content(
                            JSON,
                            calls
                                    ? schema(Prepared.class)
                                    : record(
                                            name + "_Answer",
                                            QueryAnswer.class,
                                            object("value", value(prefix, operation.answer())))));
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
        return define(name, properties, required);
    }

    private Map<String, Object> value(String prefix, FieldType type) {
        if (type instanceof RecordType record) {
            Map<String, Object> properties =
                    object(ValueJson.TYPE, object("type", "string", "enum", List.of(record.name())));
            record.fields().forEach(field -> properties.put(field.name(), value(prefix, field.type())));
            return define(
                    prefix + "." + record.name().replaceAll("\\W", "_"),
                    properties,
                    record.fields().stream()
                            .filter(field -> !(field.type() instanceof FieldType.Maybe))
                            .map(RecordType.Field::name)
                            .toList());
        } else if (type instanceof FieldType.Variant variant) {
            List<Map<String, Object>> options = variant.options().stream()
                    .map(option -> value(prefix, option))
                    .toList();
            return options.size() == 1 ? options.get(0) : object("oneOf", options);
        } else if (type instanceof FieldType.Maybe maybe) {
            return value(prefix, maybe.of());
        } else if (type instanceof FieldType.Sequence list) {
            Object item = value(prefix, list.of());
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
            return object("type", "string", "enum", choice.values());
        } else if (type instanceof FieldType.Text text) {
            return object("type", "string", "maxLength", text.maxBytes());
        }
        return type instanceof FieldType.Basic basic ? basic(basic) : text("[0-9a-f]*");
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

    private Map<String, Object> define(String name, Map<String, Object> properties, List<String> required) {
        schemas.put(
                name,
                object("type", "object", "properties", properties, "required", required.isEmpty() ? null : required));
        return object("$ref", "#/components/schemas/" + name);
    }

    private static Map<String, Object> text(String pattern) {
        return object("type", "string", "pattern", "^" + pattern + "$");
    }

    private static Object content(String type, Object schema) {
        return object(type, object("schema", schema));
    }

    private static String upper(String name) {
        return Character.toUpperCase(name.charAt(0)) + name.substring(1);
    }
}
