package org.tallystick.gateway.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpRequestDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GatewayRequestTest {
    /** Browsers escape what is not ASCII; curl sends the bytes of a query as they are. */
    @ParameterizedTest
    @ValueSource(strings = {"Caf%C3%A9+%C3%A0", "Café+à"})
    void aParameterIsUtf8WhetherEscapedOrNot(String text) {
        EmbeddedChannel channel = new EmbeddedChannel(new HttpRequestDecoder());
        channel.writeInbound(
                Unpooled.copiedBuffer("GET /?where=" + text + " HTTP/1.1\r\n\r\n", StandardCharsets.UTF_8));
        HttpRequest head = channel.readInbound();
        channel.finishAndReleaseAll();

        assertThat(new GatewayRequest(head, List.of(), null).find("where")).contains("Café à");
    }
}
