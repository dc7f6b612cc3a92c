package org.tallystick.gateway.internal.http;

import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.DefaultHttpHeadersFactory;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpHeadersFactory;
import io.netty.handler.codec.http.TooLongHttpHeaderException;

/**
 * Makes Netty's decoder fail at a message's first field beyond {@link SizeLimits#MAX_HEADER_FIELDS}. Netty limits only the bytes of
 * the fields, and a field of two bytes takes about a hundred on the heap.
 *
 * @param validation supplies the checks of names and values
 */
record BoundedHeadersFactory(DefaultHttpHeadersFactory validation) implements HttpHeadersFactory {
    /** Returns a decoder's configuration in which both headers and trailers are bounded. */
    static HttpDecoderConfig decoderConfig() {
        return new HttpDecoderConfig()
                .setHeadersFactory(new BoundedHeadersFactory(DefaultHttpHeadersFactory.headersFactory()))
                .setTrailersFactory(new BoundedHeadersFactory(DefaultHttpHeadersFactory.trailersFactory()));
    }

    @Override
    public HttpHeaders newHeaders() {
        return new DefaultHttpHeaders(validation.getNameValidator(), validation.getValueValidator()) {
            @Override
            public HttpHeaders add(CharSequence name, Object value) {
                if (size() >= SizeLimits.MAX_HEADER_FIELDS) {
                    throw new TooLongHttpHeaderException("too many header fields");
                }
                return super.add(name, value);
            }
        };
    }

    @Override
    public HttpHeaders newEmptyHeaders() {
        return validation.newEmptyHeaders();
    }
}
