package org.tallystick.application.internal;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.application.DossierContract.Shelf;
import org.tallystick.application.Dossiers;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.application.Dossiers.Index;
import org.tallystick.application.Dossiers.Kind;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Operation;
import org.tallystick.application.internal.json.TypedJson;
import org.tallystick.codec.MalformedException;
import org.tallystick.gateway.WebApplication.OperationRejectedException;
import org.tallystick.model.Bytes;

/** Registry of an application's dossier kinds. Populated before the node starts, and read-only afterwards. */
final class DossierKindRegistry {
    /** The largest JSON that fits an attachment field if every character is escaped again. */
    static final int MAX_CONTENT_BYTES = 32_000;

    private final Map<String, Kind<?>> kinds = new TreeMap<>();

    void add(Kind<?> kind) {
        String name = kind.type().getSimpleName();
        if (kind.indexes().stream().map(Index::name).distinct().count()
                < kind.indexes().size()) {
            throw new IllegalArgumentException("two indexes of " + name + " have the same name");
        }
        if (kinds.putIfAbsent(name, kind) != null) {
            throw new IllegalArgumentException("a kind of dossier with the name " + name + " is already registered");
        }
    }

    @SuppressWarnings("unchecked")
    <T extends Record> Kind<T> of(Class<?> type) {
        Kind<?> kind = kinds.get(type.getSimpleName());
        if (kind == null || kind.type() != type) {
            throw new IllegalArgumentException(
                    type.getName() + " is not a registered kind of dossier; pass it to Definition.keep");
        }
        return (Kind<T>) kind;
    }

    /** Throws unless the index was registered with its kind; a lookup would otherwise find nothing. */
    void requireRegistered(Index<?> index) {
        if (of(index.type()).indexes().stream().noneMatch(kept -> kept.name().equals(index.name()))) {
            throw new IllegalArgumentException("the index " + index.name() + " is not part of its kind; use Kind.with");
        }
    }

    /** Whether a shelf can hold a kind that is assignable to the given type. */
    boolean canBeOn(Shelf shelf, Class<?> type) {
        return kinds.values().stream().anyMatch(kind -> shelfOf(kind) == shelf && type.isAssignableFrom(kind.type()));
    }

    Stream<Class<?>> typesOn(Shelf shelf) {
        return kinds.values().stream().filter(kind -> shelfOf(kind) == shelf).map(Kind::type);
    }

    static Shelf shelfOf(Kind<?> kind) {
        return kind.isShared() ? Shelf.SHARED : Shelf.of(kind.isListed(), kind.isGuarded());
    }

    /**
     * Decodes a sheet. Returns empty for an unknown kind, or a kind on the wrong shelf: otherwise the service key alone could
     * file a guarded kind on a shelf that needs no order.
     *
     * @throws MalformedException if the content does not fit its kind
     */
    Optional<Record> valueOf(Sheet sheet, Shelf shelf) throws MalformedException {
        Kind<?> kind = kinds.get(sheet.kind());
        if (kind == null || shelfOf(kind) != shelf) {
            return Optional.empty();
        }
        try {
            return Optional.of(TypedJson.readStored(kind.type(), sheet.content()));
        } catch (OperationRejectedException e) {
            throw new MalformedException(sheet.kind() + " rejects it with " + e.getMessage());
        }
    }

    static Sheet sheetOf(Edit<?> edit) {
        String content = TypedJson.write(edit.value());
        Operation.require(
                Bytes.utf8(content).size() <= MAX_CONTENT_BYTES && edit.file().size() <= Dossiers.MAX_FILE_BYTES,
                "TooLarge");
        return new Sheet(
                edit.value().getClass().getSimpleName(), content, edit.file().size() > 0);
    }

    /** Whether a value's kind has opted in to {@code ShowChange}. */
    boolean showsChanges(Record value) {
        return of(value.getClass()).changeView().isPresent();
    }

    /** Returns the value as its kind lets staff see it. May block. */
    Record redact(Version<Record> version) {
        return of(version.value().getClass())
                .changeView()
                .map(view -> view.apply(version))
                .orElse(version.value());
    }

    /** The first searchable text of a value. */
    Optional<String> titleOf(Record value) {
        return of(value.getClass()).searchable().apply(value).stream().findFirst();
    }

    /** Returns a fingerprint that changes whenever the index must be rebuilt. */
    String fingerprint() {
        return kinds.values().stream()
                .map(kind -> kind.type().getSimpleName()
                        + shelfOf(kind)
                        + kind.indexes().stream().map(Index::name).sorted().toList())
                .collect(Collectors.joining(" "));
    }
}
