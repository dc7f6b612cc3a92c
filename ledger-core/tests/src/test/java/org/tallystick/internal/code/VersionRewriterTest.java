package org.tallystick.internal.code;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.model.ContractCode;

@Tag("slow")
class VersionRewriterTest {
    private static final Compiled CONTRACTS = Compiled.of("""
        class Plain extends RecordContract {
            public Plain() { super("plain", 1); }
        }
        class Configured extends RecordContract {
            record Limits(int version) {}
            public Configured() { this(new Limits(2)); }
            public Configured(Limits limits) { super("configured", limits.version() > 1 ? 2 : 1, limits); }
        }
        abstract class Base extends RecordContract {
            Base(int version) { super("derived", version + 1); }
        }
        class Derived extends Base {
            public Derived() { super(1); }
        }
        class Raw implements Contract<Bytes> {
            public Raw() {}
            public ContractId id() { return new ContractId("raw"); }
            public int version() { return 1; }
            public Bytes decode(Bytes call) { return call; }
            public Bytes execute(Bytes call, CallContext context) { return call; }
        }
        """);

    @ParameterizedTest
    @ValueSource(strings = {"Plain", "Configured", "Derived", "Raw"})
    void nodesLoadTheCodeUnderItsNewNumber(String name) {
        ContractCode original = CONTRACTS.code(name);

        ContractCode rewritten = VersionRewriter.withVersion(original, 70_000);

        assertThat(LoadedCode.codeOf(LoadedCode.load(rewritten)).orElseThrow().version())
                .isEqualTo(70_000);
        assertThat(rewritten.settings()).isEqualTo(original.settings());
        assertThat(VersionRewriter.withVersion(original, 70_000).hash()).isEqualTo(rewritten.hash());
        assertThat(VersionRewriter.withVersion(original, original.version())).isSameAs(original);
    }
}
