package org.tallystick.application.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tallystick.application.DossierContract.Shelf;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.application.Dossiers.Index;
import org.tallystick.application.Dossiers.Kind;
import org.tallystick.application.internal.json.TypedJson;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.PersonalCodec;

class DossierKindRegistryTest {
    record Payee(String iban) {}

    private final DossierKindRegistry catalogue = new DossierKindRegistry();
    private final Sheet sheet = DossierKindRegistry.sheetOf(Edit.create(new Payee("NL01")));

    @BeforeEach
    void keep() {
        catalogue.add(Kind.of(Payee.class).guarded());
    }

    @Test
    void aSharedKindHasItsOwnShelfAndIsNeitherListedNorGuarded() {
        Kind<Payee> shared = Kind.of(Payee.class).shared();

        assertThat(DossierKindRegistry.shelfOf(shared.searchedBy(payee -> List.of())))
                .isEqualTo(Shelf.SHARED);
        assertThatThrownBy(shared::listed).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(shared::guarded).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void aGuardedKindOnAShelfWithoutGuardDoesNotExist() throws MalformedException {
        assertThat(catalogue.valueOf(sheet, Shelf.PRIVATE_GUARDED)).contains(new Payee("NL01"));
        assertThat(catalogue.valueOf(sheet, Shelf.PRIVATE)).isEmpty();
    }

    @Test
    void anAuthorsMistakesAreNamed() {
        assertThatThrownBy(() -> catalogue.add(Kind.of(Payee.class))).hasMessageContaining("already registered");
        assertThatThrownBy(() -> catalogue.of(Sheet.class)).hasMessageContaining("Definition.keep");
        assertThatThrownBy(() -> catalogue.requireRegistered(Index.of(Payee.class, "iban", payee -> List.of())))
                .hasMessageContaining("Kind.with");
    }

    @Test
    void aFurtherIndexChangesTheOutline() {
        DossierKindRegistry later = new DossierKindRegistry();
        later.add(Kind.of(Payee.class).guarded().with(Index.of(Payee.class, "iban", payee -> List.of())));
        assertThat(later.fingerprint()).isNotEqualTo(catalogue.fingerprint());
    }

    @Test
    void theLargestContentFitsAnAttachmentAndNoLargerIsTaken() throws MalformedException {
        int quotes = (DossierKindRegistry.MAX_CONTENT_BYTES - 12) / 2;
        Sheet largest = DossierKindRegistry.sheetOf(Edit.create(new Payee("\"".repeat(quotes))));
        assertThat(TypedJson.write(largest.content()).length()).isLessThan(PersonalCodec.MAX_JSON);
        assertThatThrownBy(() -> DossierKindRegistry.sheetOf(Edit.create(new Payee("\"".repeat(quotes + 1)))))
                .hasMessage("TooLarge");
    }
}
