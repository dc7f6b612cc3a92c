package org.tallystick.application.internal.signin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.tallystick.api.RevertedException;
import org.tallystick.application.Clerk;
import org.tallystick.application.Dossiers;
import org.tallystick.application.Operation;
import org.tallystick.application.Staff;
import org.tallystick.model.Hash;

class StaffNamesTest {
    @Test
    void aNameIsOneLineWithoutInvisibleCharacters() {
        String turnsDirection = Character.toString(0x202e);
        assertThat(StaffNames.sanitise(" Zoë\r\n de" + turnsDirection + "\tVries\0"))
                .isEqualTo("Zoë de Vries");
    }

    @Test
    void aLongNameIsCutBetweenCharacters() {
        String wide = Character.toString(0x20000);
        assertThat(StaffNames.sanitise(wide.repeat(500))).isEqualTo(wide.repeat(StaffNames.MAX_LENGTH));
    }

    private static <T> T answering(Class<T> type, Supplier<?> answer) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (self, method, given) -> answer.get()));
    }

    private static void keepFailingWith(RuntimeException fault) {
        Clerk clerk = answering(Clerk.class, () -> {
            throw fault;
        });
        StaffNames.store(answering(Dossiers.class, Optional::empty), clerk, Hash.ZERO, new Staff.StaffName("Anna"));
    }

    @Test
    void aSignInContinuesIfAnotherBrowserHasFiledTheNameBeforeTheCheckOrAfterIt() {
        keepFailingWith(Operation.rejection("Overtaken"));
        keepFailingWith(new RevertedException("Overtaken", ""));

        assertThatThrownBy(() -> keepFailingWith(Operation.rejection("TooLarge")))
                .hasMessage("TooLarge");
    }
}
