package org.tallystick.gateway.internal.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpRequestDecoder;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RequestParametersTest {
    /** Browsers escape what is not ASCII; curl sends the bytes of a query as they are. */
    @ParameterizedTest
    @ValueSource(strings = {"Caf%C3%A9+%C3%A0", "Café+à"})
    void aParameterIsUtf8WhetherEscapedOrNot(String text) {
        EmbeddedChannel channel = new EmbeddedChannel(new HttpRequestDecoder());
        channel.writeInbound(
                Unpooled.copiedBuffer("GET /?where=" + text + " HTTP/1.1\r\n\r\n", StandardCharsets.UTF_8));
        HttpRequest head = channel.readInbound();
        channel.finishAndReleaseAll();

        assertThat(RequestParameters.parse(head.uri()).find("where")).contains("Café à");
    }

    @Test
    void aNumberMustLieWithinItsBounds() {
        RequestParameters parameters = RequestParameters.parse("/?limit=5&word=five");

        assertThat(parameters.number("limit", 5, 5)).contains(5L);
        assertThat(parameters.number("absent", 1, 2)).isEmpty();
        assertThatThrownBy(() -> parameters.number("limit", 6, 9)).hasMessage("limit must be from 6 to 9, not 5");
        assertThatThrownBy(() -> parameters.number("limit", 1, 4)).hasMessage("limit must be from 1 to 4, not 5");
        assertThatIllegalArgumentException().isThrownBy(() -> parameters.number("word", 1, 9));
    }
}
