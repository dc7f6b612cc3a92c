package org.tallystick.gateway.internal.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.NetUtil;
import java.lang.ref.WeakReference;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.gateway.internal.response.HttpProblem;
import org.tallystick.model.Bytes;

/** A forwarded request between two channels without sockets. The client's takes a piece only when the test says so. */
class ForwardedExchangeTest implements ForwardedExchange.ExchangeListener {
    private final List<String> received = new ArrayList<>();
    private final List<ChannelPromise> writes = new ArrayList<>();
    private final EmbeddedChannel upstream = new EmbeddedChannel();
    private final EmbeddedChannel client = new EmbeddedChannel(new ChannelOutboundHandlerAdapter() {
        @Override
        public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
            writes.add(promise);
        }
    });

    @Override
    public boolean mayStayOpen() {
        return true;
    }

    @Override
    public void onProgress() {}

    @Override
    public void onWritten(boolean staysOpen) {
        received.add(staysOpen ? "written" : "written last");
    }

    @Override
    public void sendProblem(HttpProblem problem) {
        received.add(problem.reason());
    }

    @Override
    public void abort() {
        received.add("abort");
    }

    private FullHttpRequest begin(HttpRequest head) {
        upstream.pipeline().addLast(UpstreamPool.LAST_HANDLER, new ChannelInboundHandlerAdapter());
        InetAddress address = NetUtil.createInetAddressFromIpAddressString("192.0.2.1");
        new ForwardedExchange(client, head, this)
                .start(
                        CompletableFuture.completedFuture(upstream),
                        () -> Forwarder.requestFor("/ledgers/a/?q=\u00e9", head, Bytes.utf8("{}"), address),
                        channel -> received.add("reusable"));
        client.runPendingTasks();
        return upstream.readOutbound();
    }

    private static HttpRequest head(HttpMethod method) {
        return new DefaultHttpRequest(HttpVersion.HTTP_1_1, method, "/");
    }

    private static HttpResponse ok() {
        return new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK);
    }

    @Test
    void theRequestKeepsItsHostAndGetsAFramingAndAClientThatItDidNotChoose() {
        HttpRequest head = head(HttpMethod.POST);
        head.headers()
                .set("host", "a.example")
                .set("transfer-encoding", "chunked")
                .set("expect", "100-continue");
        head.headers()
                .add("x-forwarded-for", "10.0.0.1")
                .add("x-forwarded-for", "10.0.0.2")
                .set("content-length", 99);

        FullHttpRequest sent = begin(head);

        assertThat(sent.uri()).isEqualTo("/ledgers/a/?q=%e9");
        assertThat(sent.headers().entries())
                .extracting(header -> header.getKey() + ": " + header.getValue())
                .containsExactlyInAnyOrder(
                        "host: a.example", "content-length: 2", "x-forwarded-for: 192.0.2.1", "ledger-forwarded: 1");
    }

    @Test
    void itReadsOnOnlyWhenTheClientHasTakenAllPieces() {
        begin(head(HttpMethod.GET));
        upstream.writeInbound(
                ok(), new DefaultHttpContent(Unpooled.EMPTY_BUFFER), new DefaultHttpContent(Unpooled.EMPTY_BUFFER));

        writes.get(1).setSuccess();
        assertThat(upstream.config().isAutoRead()).isFalse();
        writes.get(2).setSuccess();
        assertThat(upstream.config().isAutoRead()).isTrue();

        upstream.writeInbound(LastHttpContent.EMPTY_LAST_CONTENT);
        writes.get(3).setSuccess();
        assertThat(received).containsExactly("reusable", "written");
    }

    @Test
    void aClientOfHttp10GetsAStreamWithoutChunks() {
        begin(head(HttpMethod.GET).setProtocolVersion(HttpVersion.HTTP_1_0));
        HttpResponse stream = ok();
        HttpUtil.setTransferEncodingChunked(stream, true);

        upstream.writeInbound(stream);

        assertThat(stream.headers().names()).containsExactly("connection");
    }

    @ParameterizedTest
    @CsvSource({"GET, false, BUSY", "GET, true, abort", "POST, false, abort"})
    void aLostResponseIsAnErrorOnlyIfNothingCanHaveHappened(String method, boolean hasStarted, String expected) {
        begin(head(HttpMethod.valueOf(method)));
        if (hasStarted) {
            upstream.writeInbound(ok());
        }

        upstream.close();

        assertThat(received).containsExactly(expected);
    }

    private WeakReference<Bytes> beginWithBody(ForwardedExchange exchange, CompletableFuture<Channel> connection) {
        Bytes body = Bytes.utf8("{}");
        exchange.start(
                connection,
                () -> Forwarder.requestFor("/", head(HttpMethod.POST), body, InetAddress.getLoopbackAddress()),
                channel -> received.add("reusable"));
        return new WeakReference<>(body);
    }

    @Test
    void aClientThatHangsUpLeavesNoBodyWaitingForAConnection() {
        CompletableFuture<Channel> connection = new CompletableFuture<>();
        ForwardedExchange exchange = new ForwardedExchange(client, head(HttpMethod.POST), this);
        WeakReference<Bytes> body = beginWithBody(exchange, connection);

        exchange.cancel();
        System.gc();

        assertThat(body.get()).isNull();
        connection.complete(upstream);
        client.runPendingTasks();
        assertThat(received).containsExactly("reusable");
    }
}
