package org.tallystick.gateway.internal.routes;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DocCommentsTest {
    @Test
    void commentsAndIndentationGoAndEveryLineKeepsItsNumber() {
        String module = "/** One. */\nconst a = 1;\n  /**\n   * Two.\n   */\n  const b = 2;\n";

        assertThat(DocComments.removedFrom(module)).isEqualTo("\nconst a = 1;\n\n\n\nconst b = 2;\n");
    }

    @Test
    void lineCommentsGoAndAddressesStay() {
        String code = "const base = 'https://example.org';\n";

        assertThat(DocComments.removedFrom("// One.\n  // Two.\n" + code)).isEqualTo("\n\n" + code);
        assertThat(DocComments.removedFrom("go(); // A remark.\n" + code)).isEqualTo("go();\n" + code);
    }

    @Test
    void spacesAndCastsGoButLiteralsAndImportsStay() {
        String imports = "import {\nfirst, second } from './a.js';\n";

        assertThat(DocComments.compacted(imports
                        + "const a = /** @type {Page} */ (b) ? 'c, \\' = d' : e - -1;\n"
                        + "say(x, `f = ${g}`, h);\nsplit(y, /, /, z);\n"))
                .isEqualTo(imports + "const a=(b)?'c, \\' = d':e - -1;\nsay(x,`f = ${g}`, h);\nsplit(y,/, /, z);\n");
    }

    @Test
    void aStyleSheetLosesOnlyCommentsThatFillALine() {
        String rule = "/* One. */ a { color: red; } /* Two. */\n";

        assertThat(DocComments.removedFromSheet("/* Links */\n" + rule)).isEqualTo("\n" + rule);
    }

    @Test
    void codeBetweenACastAndTheNextCommentStays() {
        String cast = "  /** @type {Page} */ (found).draw();\n";

        assertThat(DocComments.removedFrom(cast + "/** Next. */\n")).isEqualTo(cast.stripLeading() + "\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "say('a; // b');\n", "const glob = '/** x */';\n", "/** never ends\nconst a = 1;\n"})
    void everythingElseStays(String module) {
        assertThat(DocComments.removedFrom(module)).isEqualTo(module);
    }
}
