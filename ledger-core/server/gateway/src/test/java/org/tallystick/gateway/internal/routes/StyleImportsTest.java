package org.tallystick.gateway.internal.routes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StyleImportsTest {
    private static final Map<String, String> SHEETS = Map.of(
            "a.css", "a {}",
            "till/b.css", "b {}",
            "till/picture.css", "b { background: URL(logo.svg) }",
            "nested.css", "@import 'a.css';\n");

    private static String resolved(String sheet) {
        return StyleImports.resolvedIn(sheet, path -> Optional.ofNullable(SHEETS.get(path)));
    }

    @Test
    void importedSheetsKeepTheirOrder() {
        assertThat(resolved("/* All. */\n@import 'till/b.css';\n@import 'a.css';\nmain {}"))
                .isEqualTo("/* All. */\nb {}\na {}\nmain {}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"'missing.css'", "'till/picture.css'", "'nested.css'", "'a.css' print", "'../a.css'"})
    void oneImportThatMustStayKeepsAllOthers(String imported) {
        String sheet = "@import 'a.css';\n@import " + imported + ";\n";

        assertThat(resolved(sheet)).isEqualTo(sheet);
    }

    @Test
    void anImportInACommentIsNone() {
        String sheet = "/*\n@import 'a.css';\n*/\n";

        assertThat(resolved(sheet)).isEqualTo(sheet);
    }
}
