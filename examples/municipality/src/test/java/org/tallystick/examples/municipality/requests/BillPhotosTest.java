package org.tallystick.examples.municipality.requests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Arrays;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.tallystick.examples.municipality.demo.Caseworker;

class BillPhotosTest {
    private final byte[] photo = Caseworker.newPhoto().toArray();

    @Test
    void aRuntimeWithoutTheDecoderIsToldItsModule() {
        RequestsPart.requirePhotoDecoder(ModuleLayer.boot());

        assertThatThrownBy(() -> RequestsPart.requirePhotoDecoder(ModuleLayer.empty()))
                .hasMessageContaining("lacks the module java.desktop");
    }

    @Test
    void aWholeJpegIsAnImage() {
        assertThat(BillPhotos.isJpeg(photo)).isTrue();
    }

    @Test
    void theBeginningOfOneIsNot() {
        for (int length : new int[] {0, 3, 200, photo.length - 40}) {
            assertThat(BillPhotos.isJpeg(Arrays.copyOf(photo, length)))
                    .as("%d bytes", length)
                    .isFalse();
        }
    }

    @Test
    void norIsOneThatClaimsAHugeOrTinySize() {
        int frame = IntStream.range(0, photo.length)
                .filter(index -> photo[index] == (byte) 0xff && photo[index + 1] == (byte) 0xc0)
                .findFirst()
                .orElseThrow();
        int height = frame + 5;
        photo[height] = 0x7f;
        assertThat(BillPhotos.isJpeg(photo)).isFalse();
        photo[height] = 0;
        photo[height + 1] = 1;
        assertThat(BillPhotos.isJpeg(photo)).isFalse();
    }
}
