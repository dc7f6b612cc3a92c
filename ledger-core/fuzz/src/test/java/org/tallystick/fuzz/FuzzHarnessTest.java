package org.tallystick.fuzz;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.model.Bytes;
import org.tallystick.support.ThrottledLogger;

class FuzzHarnessTest {
    private static Optional<String> run(FuzzCase only, String hex) throws Exception {
        return new FuzzHarness(List.of(only)).run(FuzzCase.withChoices(Bytes.fromHex(hex), 0));
    }

    private static FuzzCase checking(FuzzCase.Check check) {
        return FuzzCase.of("sample", List.of(), check);
    }

    @Test
    void theDocumentedErrorIsARejection() throws Exception {
        FuzzCase number = checking(input -> CanonicalReader.of(input).u16("number"));
        assertThat(run(number, "0102")).isEmpty();
        assertThat(run(number, "01")).contains("sample: number needs 2 bytes, but only 1 are left");
    }

    @Test
    void anotherExceptionIsAFinding() {
        assertThatThrownBy(() -> run(checking(input -> input.get(1)), "01"))
                .isInstanceOf(IndexOutOfBoundsException.class);
    }

    @Test
    void anExceptionThatIsOnlyLoggedIsAFinding() {
        RuntimeException swallowed = new IllegalStateException();
        FuzzCase logging =
                checking(input -> ThrottledLogger.of(FuzzHarnessTest.class).warn("it failed", swallowed));
        assertThatThrownBy(() -> run(logging, "01"))
                .isInstanceOf(AssertionError.class)
                .hasCause(swallowed);
    }

    @Test
    void aLengthThatAllocatesIsAFinding() {
        FuzzCase trusting = checking(input -> {
            CanonicalReader in = CanonicalReader.of(input);
            in.raw(
                    "content",
                    ByteBuffer.allocate(in.u32("length", Integer.MAX_VALUE)).capacity());
        });
        assertThatThrownBy(() -> run(trusting, "00400000")).hasMessageContaining("an input of 4 bytes allocates");
    }

    @Test
    void aSecondEncodingOfAValueIsAFinding() throws Exception {
        FuzzCase flag = FuzzCase.canonical(
                "flag", List.of(true), value -> Bytes.fromHex(value ? "01" : "00"), input -> input.get(0) != 0);
        assertThat(run(flag, "01")).isEmpty();
        assertThatThrownBy(() -> run(flag, "02")).hasMessage("02 is accepted, but encodes to 01");
    }
}
