package org.tallystick.anchor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.codec.MalformedException;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

class HistoryHeadTest {
    @Test
    void itsTextIsReadBack() throws MalformedException {
        for (int size = 1; size < 200; size++) {
            HistoryHead head = new HistoryHead(Hash.ZERO, size, Sha256.hash(Bytes.utf8("root " + size)));

            assertThat(HistoryHead.parse(head.text())).isEqualTo(head);
            assertThat(head.origin()).isEqualTo("tallystick/" + Hash.ZERO.toHex());
        }
    }

    @Test
    void noOtherTextIs() {
        String text = new HistoryHead(Hash.ZERO, 12, Hash.ZERO).text();

        for (String other : List.of(
                text.strip(),
                text + "extension\n",
                text.replace("\n12\n", "\n012\n"),
                text.replace("\n12\n", "\n+12\n"),
                text.replace("\n12\n", "\n0\n"),
                text.replace("\n12\n", "\n99999999999999999999\n"),
                text.replace("A=", "B="),
                text.replace("A=", "A"),
                text.replace("/0", "/A"),
                text.replace("tallystick", "other"))) {
            assertThatThrownBy(() -> HistoryHead.parse(other)).isInstanceOf(MalformedException.class);
        }
    }
}
