package org.tallystick.testkit.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("architecture")
class PackageCyclesTest {
    @TempDir
    private Path sources;

    @Test
    void reportsEachStepOfALongCycleOnce() throws IOException {
        write("A", "package a; import b.B; import java.util.List;");
        write("B", "package b; import c.C;");
        write("C", "package c; import a.A;");
        write("D", "package d; import a.A;");

        assertThat(PackageCycles.in(sources)).containsExactly("A.java uses b.B\nB.java uses c.C\nC.java uses a.A");
    }

    @Test
    void allowsSeveralPathsToOnePackage() throws IOException {
        write("A", "package a; import b.B; import c.C; import a.A.Nested;");
        write("B", "package b; import c.C;");
        write("C", "package c;");

        assertThat(PackageCycles.in(sources)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "import a.child.B;",
                "import a.child.B.Nested;",
                "import a.child.*;",
                "import static a.child.B.CONSTANT;",
                "class A { int i = a.child.B.CONSTANT; }",
                "class A { a.child\n    .B field; }",
                "class A { char quote = '\"'; String url = \"http://x\"; a.child.B field; String end = \"\"; }"
            })
    void findsACycleBetweenAPackageAndItsChild(String code) throws IOException {
        write("A", "package a; " + code);
        write("B", "package a.child; import a.A;");

        assertThat(PackageCycles.in(sources)).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/** {@link b.B} */", "// b.B", "\"\\\" b.B\"", "\"\"\"\n\" b.B\n\"\"\""})
    void ignoresCommentsAndStrings(String code) throws IOException {
        write("A", "package a; " + code);
        write("B", "package b; import a.A;");

        assertThat(PackageCycles.in(sources)).isEmpty();
    }

    private void write(String name, String source) throws IOException {
        Files.writeString(sources.resolve(name + ".java"), source);
    }
}
