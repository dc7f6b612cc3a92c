package org.tallystick.examples.municipality.demo.cli;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import org.tallystick.examples.municipality.demo.DemoMail;

/** Serves a {@link WelcomePage} on a free loopback port. Its links contain demo codes, so no gateway serves it. */
final class WelcomeServer implements AutoCloseable {
    private final HttpServer server;
    private final WelcomePage page;
    private final DemoMail mail;

    WelcomeServer(WelcomePage page, DemoMail mail) throws IOException {
        this.page = page;
        this.mail = mail;
        server = HttpServer.create(new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), 0), 0);
        server.createContext("/", this::respond);
        server.start();
    }

    URI uri() {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/");
    }

    private void respond(HttpExchange exchange) throws IOException {
        try (exchange) {
            boolean isMail = exchange.getRequestURI().getPath().equals(WelcomePage.MAIL_PATH);
            byte[] html = (isMail ? page.mailbox(mail.all()) : page.welcome()).getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("content-type", "text/html; charset=utf-8");
            exchange.getResponseHeaders().set("cache-control", "no-store");
            exchange.sendResponseHeaders(HttpURLConnection.HTTP_OK, html.length);
            exchange.getResponseBody().write(html);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
