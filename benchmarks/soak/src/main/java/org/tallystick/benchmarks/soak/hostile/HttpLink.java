package org.tallystick.benchmarks.soak.hostile;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;

/** A low-overhead HTTP connection for honest clients, from any loopback address. */
final class HttpLink implements AutoCloseable {
    private static final int TIMEOUT_MILLIS = 10_000;
    private static final String LENGTH = "content-length: ";

    private final Socket socket = new Socket();
    private final URI gateway;
    private final InputStream in;

    record Reply(int status, String body) {}

    HttpLink(URI gateway, String from) throws IOException {
        this.gateway = gateway;
        try {
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.bind(new InetSocketAddress(InetAddress.getByName(from), 0));
            socket.connect(addressOf(gateway), TIMEOUT_MILLIS);
            in = new BufferedInputStream(socket.getInputStream());
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    static InetSocketAddress addressOf(URI gateway) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), gateway.getPort());
    }

    /**
     * Formats an HTTP request.
     *
     * @param target for example {@code GET /v1/status}
     * @param headers complete header lines
     */
    static String request(URI gateway, String target, String headers, String json) {
        return target + " HTTP/1.1\r\nHost: " + gateway.getAuthority() + "\r\n" + headers
                + "Content-Type: application/json\r\nContent-Length: " + json.length() + "\r\n\r\n" + json;
    }

    Reply exchange(String target, String headers, String json) throws IOException {
        socket.getOutputStream().write(request(gateway, target, headers, json).getBytes(StandardCharsets.UTF_8));
        int status = Integer.parseInt(readLine().split(" ")[1]);
        int length = 0;
        for (String line = readLine(); !line.isEmpty(); line = readLine()) {
            if (line.startsWith(LENGTH)) {
                length = Integer.parseInt(line.substring(LENGTH.length()));
            }
        }
        byte[] body = in.readNBytes(length);
        if (body.length < length) {
            throw new EOFException("truncated response");
        }
        return new Reply(status, new String(body, StandardCharsets.UTF_8));
    }

    private String readLine() throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new EOFException("the gateway has closed the connection");
            }
            line.append((char) next);
        }
        return line.toString().strip();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
