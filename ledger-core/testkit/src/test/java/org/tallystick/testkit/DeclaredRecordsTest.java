package org.tallystick.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.Attachment;
import org.tallystick.contract.Blob;
import org.tallystick.contract.Call;
import org.tallystick.contract.Event;
import org.tallystick.contract.Label;
import org.tallystick.contract.Personal;
import org.tallystick.contract.Reason;
import org.tallystick.contract.RecordContract;
import org.tallystick.internal.code.CodePackager;
import org.tallystick.internal.code.InvalidCodeException;
import org.tallystick.model.Bytes;
import org.tallystick.schema.ContractSchema;
import org.tallystick.schema.RecordType;

/** The schema must describe everything a contract can write; otherwise the contract is rejected before release. */
class DeclaredRecordsTest {
    record Outside(long cents) implements Event {}

    record Refusal() implements Reason {}

    /** Writes in every way that its schema does not describe. */
    public static final class Careless extends RecordContract {
        record Pay(long cents) implements Call<Void> {}

        record Inside() implements Event {}

        static final class Deeper {
            private Deeper() {}

            record Hidden() implements Event {}
        }

        public Careless() {
            super("careless", 1);
            voidCall(Pay.class, (pay, context) -> {
                context.emit(new Inside());
                context.emit(new Outside(pay.cents()));
                context.emit(new Deeper.Hidden());
                Optional.of(pay.cents()).map(Outside::new).ifPresent(context::emit);
                require(pay.cents() > 0, new Refusal());
                context.emit("Paid", Bytes.EMPTY);
                context.put(Bytes.utf8("key"), Bytes.EMPTY);
            });
        }
    }

    @Personal("benefits")
    record File(@Label(in = "en", value = "Surname") String name, Blob scan) {}

    /** Takes an attachment. */
    public static final class Desk extends RecordContract {
        record Apply(Attachment<File> file) implements Call<Void> {}

        public Desk() {
            super("desk", 1);
            voidCall(Apply.class, (apply, context) -> {});
        }
    }

    @Test
    void whatTheSchemaLacksIsRejectedWithItsLine() {
        List<String> problems = catchThrowableOfType(InvalidCodeException.class, () -> CodePackager.of(new Careless()))
                .problems();

        assertThat(problems).allMatch(problem -> problem.matches("DeclaredRecordsTest\\.java:\\d+: .*"));
        assertThat(problems)
                .satisfiesExactly(
                        problem -> assertThat(problem).contains("the event", "$Outside", "directly inside Careless"),
                        problem -> assertThat(problem).contains("$Hidden"),
                        problem -> assertThat(problem).contains("$Outside"),
                        problem -> assertThat(problem).contains("the reason", "$Refusal"),
                        problem -> assertThat(problem).contains("CallContext.emit writes raw bytes"),
                        problem -> assertThat(problem).contains("CallContext.put", "use a table"));
    }

    @Test
    void theSchemaHasThePersonalRecords() throws Exception {
        ContractSchema schema =
                ContractSchema.parse(CodePackager.of(new Desk()).schema().toUtf8());
        ContractSchema.PersonalRecord file =
                schema.personalRecord("Attachment<File>").orElseThrow();

        assertThat(file.retentionClass()).isEqualTo("benefits");
        assertThat(file.type().fields()).map(RecordType.Field::name).containsExactly("name", "scan");
        assertThat(file.blobs()).containsExactly("scan");
        assertThat(schema.label("File.name", "en")).contains("Surname");
    }
}
