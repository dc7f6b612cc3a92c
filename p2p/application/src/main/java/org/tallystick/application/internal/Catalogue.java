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
import org.tallystick.application.Operation;
import org.tallystick.codec.MalformedException;
import org.tallystick.gateway.WebApplication.OperationRejectedException;
import org.tallystick.model.Bytes;

/** The kinds of dossier that an application keeps. Filled before the node starts, and only read afterwards. */
final class Catalogue {
    /** With this much JSON, each character escaped once more, a field of an attachment is full. */
    static final int MAX_CONTENT_BYTES = 32_000;

    private final Map<String, Kind<?>> kinds = new TreeMap<>();

    void add(Kind<?> kind) {
        String name = kind.type().getSimpleName();
        if (kind.indexes().stream().map(Index::name).distinct().count()
                < kind.indexes().size()) {
            throw new IllegalArgumentException("two indexes of " + name + " have the same name");
        }
        if (kinds.putIfAbsent(name, kind) != null) {
            throw new IllegalArgumentException("a kind of dossier with the name " + name + " is kept already");
        }
    }

    @SuppressWarnings("unchecked")
    <T extends Record> Kind<T> of(Class<?> type) {
        Kind<?> kind = kinds.get(type.getSimpleName());
        if (kind == null || kind.type() != type) {
            throw new IllegalArgumentException(type.getName() + " is no kind of dossier; give it to Definition.keep");
        }
        return (Kind<T>) kind;
    }

    /** Throws unless an index was registered with its kind; a lookup would else find nothing. */
    void requireKept(Index<?> index) {
        if (of(index.type()).indexes().stream().noneMatch(kept -> kept.name().equals(index.name()))) {
            throw new IllegalArgumentException("the index " + index.name() + " is not part of its kind; use Kind.with");
        }
    }

    /** Whether a shelf can have a kind that is, or implements, a type. */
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
     * The value of a sheet. Empty for an unknown kind, and for a kind on another shelf than its own: else the service's key alone
     * could file a guarded kind where no order is needed.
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
            throw new MalformedException(sheet.kind() + " refuses it with " + e.getMessage());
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

    /** The first searchable text of a value. */
    Optional<String> titleOf(Record value) {
        return of(value.getClass()).searchable().apply(value).stream().findFirst();
    }

    /** Differs whenever an index must be built again. */
    String outline() {
        return kinds.values().stream()
                .map(kind -> kind.type().getSimpleName()
                        + shelfOf(kind)
                        + kind.indexes().stream().map(Index::name).sorted().toList())
                .collect(Collectors.joining(" "));
    }
}
