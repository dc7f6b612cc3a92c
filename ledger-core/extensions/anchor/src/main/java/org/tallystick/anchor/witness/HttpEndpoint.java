package org.tallystick.anchor.witness;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.time.Duration;
import org.tallystick.internal.common.http.BoundedHttp;

/** Sends POST requests to a potentially malicious witness, within the limits of {@link BoundedHttp}. */
final class HttpEndpoint implements Endpoint {
    private final URI address;
    private final String contentType;
    private final BoundedHttp http;

    /**
     * Creates an endpoint without connecting to it.
     *
     * @param address of the scheme http or https; its user and password are sent by basic authentication
     */
    HttpEndpoint(URI address, String contentType, int maxResponseBytes, Duration timeout) {
        if (!BoundedHttp.isSupported(address)) {
            throw new IllegalArgumentException("the address of a witness must begin with https://HOST or http://HOST");
        }
        this.address = address;
        this.contentType = contentType;
        this.http = new BoundedHttp("witness", maxResponseBytes, timeout);
    }

    @Override
    public byte[] post(byte[] request) throws IOException {
        BoundedHttp.Response response = http.post(address, contentType, request);
        if (response.status() != HttpURLConnection.HTTP_OK) {
            throw new IOException(this + " did not respond: HTTP status " + response.status());
        }
        return response.body().toArray();
    }

    @Override
    public String toString() {
        return BoundedHttp.hostOf(address);
    }
}
