package org.tallystick.internal.code.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Constructor;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.contract.RecordContract;

/** Trap 9: nothing that outlives a call can change, so a restart changes nothing. */
class ImmutabilityCheckTest {
    @Test
    void constantsTablesEnumsAndSwitchesPass() throws Exception {
        assertThat(problems("Ordinary", "sample.Ordinary")).isEmpty();
    }

    @Test
    @Tag("slow")
    void theClassFilesAloneDoNotShowWhatAnObjectHolds() {
        assertThat(CodeCheck.problems(Samples.code("Holders"))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            InField         | InField.seen holds an object of java.util.ArrayList, which can change between calls: use List.of
            InHelper        | Counter.calls can change between calls: make it final
            InRecord        | Box.held holds an array
            InLibraryRecord | InLibraryRecord.entry holds an object of java.lang.StringBuilder
            InView          | Counter.calls can change
            InFixedSize     | InFixedSize.list holds
            InIterator      | InIterator.next holds
            InEntry         | InEntry.entry holds
            InWriter        | InWriter.out holds an object of org.tallystick.codec.CanonicalWriter
            InLambda        | a lambda in sample.Holders$InLambda holds an array
            InJdkFunction   | InJdkFunction.isKnown holds a function of the JDK
            InComparator    | Order.calls can change
            InReversed      | Order.calls can change
            InSettings      | Settings.rates holds an object of java.util.ArrayList
            InStatic        | InStatic.SEEN holds an object of java.util.ArrayList
            InEnum          | Singleton.seen holds an object of java.util.ArrayList
            """)
    void mutableStateIsDetectedWhereverItIsHeld(String contract, String problem) throws Exception {
        assertThat(problems("Holders", "sample.Holders$" + contract))
                .singleElement()
                .asString()
                .contains(problem);
    }

    private static List<String> problems(String sample, String mainClass) throws ReflectiveOperationException {
        ClassLoader loader = Samples.loader();
        List<Class<?>> classes = new ArrayList<>();
        for (String name : Samples.code(sample).classes().keySet()) {
            if (name.startsWith(mainClass)) {
                classes.add(Class.forName(name, true, loader));
            }
        }
        Constructor<?> constructor = loader.loadClass(mainClass).getDeclaredConstructor();
        constructor.setAccessible(true);
        RecordContract contract = (RecordContract) constructor.newInstance();
        contract.codec();
        return ImmutabilityCheck.problems(contract, classes);
    }
}
