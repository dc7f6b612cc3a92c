package org.tallystick.examples.municipality.statements;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.application.Clerk;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.application.Operation;
import org.tallystick.contracts.agreement.WorkRecords.AcknowledgeWork;

class LineKindsTest {
    private final List<String> asked = new ArrayList<>();

    private void acknowledgeWhileFilingFails(String reason) {
        Clerk clerk = (Clerk) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Clerk.class}, (proxy, method, arguments) -> {
                    asked.add(method.getName());
                    Operation.require(!method.getName().equals("file"), reason);
                    return null;
                });
        Edit<?> copy = Edit.create(new Timesheets(List.of()));
        LineKinds.fileAllAndCall(List.of(copy, copy), clerk, new AcknowledgeWork(List.of()));
    }

    @Test
    void aCopyThatAnotherHasJustFiledDoesNotHoldUpTheCall() {
        acknowledgeWhileFilingFails("Overtaken");
        assertThat(asked).containsExactly("file", "file", "call");
    }

    @Test
    void withoutACopyThereIsNoCall() {
        assertThatThrownBy(() -> acknowledgeWhileFilingFails("TooLarge")).hasMessage("TooLarge");
        assertThat(asked).containsExactly("file");
    }
}
