package org.tallystick.gateway.internal.openapi;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.tallystick.gateway.internal.openapi.OpenApiPaths.TypedOperation;
import org.tallystick.gateway.internal.response.Documents.DepositDocument;
import org.tallystick.gateway.internal.response.Documents.Draft;
import org.tallystick.gateway.internal.response.Documents.KeyChangeDocument;
import org.tallystick.gateway.internal.response.Documents.KeyHistoryDocument;
import org.tallystick.gateway.internal.response.Documents.Prepared;
import org.tallystick.gateway.internal.response.Documents.QueryAnswer;
import org.tallystick.gateway.internal.response.Documents.RowDocument;
import org.tallystick.gateway.internal.response.Documents.RowList;
import org.tallystick.gateway.internal.response.Documents.ValueAsOfDocument;
import org.tallystick.gateway.internal.routes.PathTemplate;
import org.tallystick.gateway.internal.routes.Route;
import org.tallystick.gateway.internal.routes.RouteDescription.ContractMember;
import org.tallystick.schema.ContractSchema;
import org.tallystick.schema.ContractSchema.PersonalRecord;
import org.tallystick.schema.FieldType;
import org.tallystick.schema.RecordType;

/**
 * Gives each call, query, table, event and personal record of one contract a path of its own, so that generated clients have their types. Not
 * thread-safe.
 */
final class ContractOperations {
    private final ContractSchema contract;
    private final SchemaComponents components;
    private final GeneratedNames typeNames;
    private final ContractTypes types;

    /** @param typeNames shared by all contracts of the document */
    ContractOperations(ContractSchema contract, SchemaComponents components, GeneratedNames typeNames) {
        this.contract = contract;
        this.components = components;
        this.typeNames = typeNames;
        this.types = new ContractTypes(contract.contract().name(), components, typeNames);
    }

    /** The operations of a route whose path has the parameters {@code contract} and {@code name}. */
    List<TypedOperation> expand(Route route, ContractMember member) {
        return switch (member) {
            case CALL ->
                contract.calls().stream().map(call -> prepareCall(route, call)).toList();
            case QUERY ->
                contract.queries().stream().map(query -> runQuery(route, query)).toList();
            case TABLE ->
                contract.tables().stream()
                        .map(table -> readHistory(route, table))
                        .toList();
            case TABLE_VALUE ->
                contract.tables().stream().map(table -> readValue(route, table)).toList();
            case TABLE_OR_EVENT -> lists(route);
            case PERSONAL_RECORD ->
                contract.calls().stream()
                        .flatMap(call -> attachmentsIn(call.type()))
                        .distinct()
                        .map(attachment -> deposit(route, attachment))
                        .toList();
        };
    }

    private Stream<RecordType> attachmentsIn(FieldType type) {
        if (type instanceof FieldType.Maybe maybe) {
            return attachmentsIn(maybe.of());
        } else if (type instanceof FieldType.Sequence list) {
            return attachmentsIn(list.of());
        } else if (type instanceof FieldType.Variant variant) {
            return variant.options().stream().flatMap(this::attachmentsIn);
        } else if (type instanceof RecordType record) {
            return contract.personalRecord(record.name()).isPresent()
                    ? Stream.of(record)
                    : record.fields().stream().flatMap(field -> attachmentsIn(field.type()));
        }
        return Stream.empty();
    }

    private TypedOperation deposit(Route route, RecordType attachment) {
        PersonalRecord record = contract.personalRecord(attachment.name()).orElseThrow();
        String name = record.type().name();
        String stem = types.stemOf(name);
        Map<String, Object> request = types.personalSchema(record);
        Map<String, Object> response =
                define(stem, "Deposited", DepositDocument.class, Map.of("attachment", types.schemaOf(attachment)));
        return new TypedOperation(pathOf(route, name), route.id() + stem, Optional.of(request), response);
    }

    private TypedOperation prepareCall(Route route, ContractSchema.Operation call) {
        String name = call.type().name();
        String stem = types.stemOf(name);
        Map<String, Object> draft = define(stem, "Draft", Draft.class, Map.of("call", types.schemaOf(call.type())));
        Map<String, Object> response = components.schemaOf(Prepared.class);
        return new TypedOperation(pathOf(route, name), route.id() + stem, Optional.of(draft), response);
    }

    private TypedOperation runQuery(Route route, ContractSchema.Operation query) {
        String name = query.type().name();
        String stem = types.stemOf(name);
        Map<String, Object> request = types.schemaOf(query.type());
        Map<String, Object> value = types.schemaOf(query.answer());
        Map<String, Object> response = define(stem, "Answer", QueryAnswer.class, Map.of("value", value));
        return new TypedOperation(pathOf(route, name), route.id() + stem, Optional.of(request), response);
    }

    /**
     * A list of table rows or of events of one type.
     *
     * @param rowMembers the schemas of the members {@code key} and {@code value} of its rows
     */
    private record TypedList(String name, String stem, Map<String, Object> rowMembers) {}

    private List<TypedOperation> lists(Route route) {
        Map<String, TypedList> byName = new TreeMap<>();
        for (ContractSchema.Table table : contract.tables()) {
            Map<String, Object> members =
                    Map.of("key", types.schemaOf(table.key()), "value", types.schemaOf(table.value()));
            byName.put(table.name(), new TypedList(table.name(), types.stemOf(table.name()), members));
        }
        for (RecordType event : contract.events()) {
            Map<String, Object> members = Map.of("value", types.schemaOf(event));
            byName.put(event.name(), new TypedList(event.name(), types.stemOf(event.name() + "Events"), members));
        }
        return byName.values().stream().map(list -> readList(route, list)).toList();
    }

    private TypedOperation readList(Route route, TypedList list) {
        Map<String, Object> row = define(list.stem(), "Row", RowDocument.class, list.rowMembers());
        Map<String, Object> page = define(list.stem(), "Page", RowList.class, Map.of("rows", JsonSchemas.arrayOf(row)));
        return new TypedOperation(pathOf(route, list.name()), route.id() + list.stem(), Optional.empty(), page);
    }

    private TypedOperation readHistory(Route route, ContractSchema.Table table) {
        String stem = types.stemOf(table.name());
        Map<String, Object> change =
                define(stem, "Change", KeyChangeDocument.class, Map.of("value", types.schemaOf(table.value())));
        Map<String, Object> page =
                define(stem, "History", KeyHistoryDocument.class, Map.of("changes", JsonSchemas.arrayOf(change)));
        return new TypedOperation(pathOf(route, table.name()), route.id() + stem, Optional.empty(), page);
    }

    private TypedOperation readValue(Route route, ContractSchema.Table table) {
        String stem = types.stemOf(table.name());
        Map<String, Object> response =
                define(stem, "ValueAsOf", ValueAsOfDocument.class, Map.of("value", types.schemaOf(table.value())));
        return new TypedOperation(pathOf(route, table.name()), route.id() + stem, Optional.empty(), response);
    }

    /** Defines a copy of one of the gateway's documents, in which some members have the types of this contract. */
    private Map<String, Object> define(String stem, String kind, Class<?> document, Map<String, Object> typedMembers) {
        return components.defineRecord(typeNames.reserve(stem, kind), document, typedMembers);
    }

    private PathTemplate pathOf(Route route, String name) {
        return route.path().with("contract", contract.contract().name()).with("name", name);
    }
}
