package org.tallystick.gateway.internal.routes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ModuleBundleTest {
    private static String bundle(Map<String, String> sources) {
        return ModuleBundle.of("/page.js", "/common.js"::equals, sources::get);
    }

    @Test
    void eachModuleIsIncludedOnceInItsOwnScopeAfterThoseThatItImports() {
        Map<String, String> sources = Map.of(
                "/page.js",
                "import { draw } from './js/screen.js';\nimport { SIZE } from './js/sizes.js';\n\ndraw(SIZE);\n",
                "/js/screen.js",
                """
                import {
                el as element,
                fill,
                } from '../common.js';
                import { SIZE } from './sizes.js';
                export async function draw() {}
                """,
                "/js/sizes.js",
                "export const SIZE = `$1`;\nexport class Box {}\n");

        assertThat(bundle(sources)).isEqualTo("""
            import * as $2 from './common.js';
            // /js/sizes.js
            const $3 = (() => {
            const SIZE = `$1`;
            class Box {}
            return {SIZE,Box};
            })();
            // /js/screen.js
            const $1 = (() => {
            const {el:element,fill,} = $2;
            const {SIZE} = $3;
            async function draw() {}
            return {draw};
            })();
            {
            const {draw} = $1;
            const {SIZE} = $3;
            draw(SIZE);
            }
            """);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "export let count = 0;",
                "export default 1;",
                "export { el } from './common.js';",
                "import * as common from './common.js';",
                "const common = import('./common.js');",
                "const url = import.meta.url;",
                "import { own } from './screen.js';"
            })
    void aModuleWhoseMeaningWouldChangeIsRejected(String line) {
        Map<String, String> sources =
                Map.of("/page.js", "import { own } from './screen.js';\n", "/screen.js", line + "\n");

        assertThatIllegalStateException()
                .isThrownBy(() -> bundle(sources))
                .withMessageStartingWith("/screen.js cannot be bundled");
    }
}
