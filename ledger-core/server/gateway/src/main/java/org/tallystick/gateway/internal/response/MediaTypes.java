package org.tallystick.gateway.internal.response;

/** The media types of requests and responses. */
public final class MediaTypes {
    public static final String JSON = "application/json";
    public static final String PROBLEM = "application/problem+json";
    public static final String FORM = "multipart/form-data";
    public static final String BINARY = "application/octet-stream";
    public static final String EVENT_STREAM = "text/event-stream";
    public static final String TEXT = "text/plain";

    private MediaTypes() {}
}
