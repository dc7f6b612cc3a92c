package org.tallystick.application.internal.openid;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jose.util.JSONObjectUtils;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** A stub identity provider on loopback, with scripted responses. */
public final class ScriptedProvider implements AutoCloseable {
    public static final String CLIENT = "town";
    public static final String NONCE = "the-nonce";
    static final String DISCOVERY = "/.well-known/openid-configuration";

    public final URI issuer;
    public final Map<String, Object> metadata = new ConcurrentHashMap<>();
    public final List<Received> received = new CopyOnWriteArrayList<>();

    private final Map<String, HttpHandler> handlers = new ConcurrentHashMap<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final HttpServer server;

    public record Received(String path, String authorization, String body) {}

    public ScriptedProvider() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
        issuer = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
        metadata.put("issuer", issuer.toString());
        metadata.put("authorization_endpoint", issuer + "/auth");
        metadata.put("token_endpoint", issuer + "/token");
        metadata.put("userinfo_endpoint", issuer + "/me");
        metadata.put("end_session_endpoint", issuer + "/logout");
        metadata.put("jwks_uri", issuer + "/keys");
        metadata.put("subject_types_supported", List.of("public"));
        on(DISCOVERY, exchange -> send(exchange, 200, JSONObjectUtils.toJSONString(metadata)));
        server.setExecutor(threads);
        server.createContext("/", this::handle);
        server.start();
    }

    private void handle(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        received.add(new Received(path, exchange.getRequestHeaders().getFirst("Authorization"), body));
        handlers.getOrDefault(path, unknown -> send(unknown, 404, "{}")).handle(exchange);
    }

    public void on(String path, HttpHandler handler) {
        handlers.put(path, handler);
    }

    public void respond(String path, int status, String json) {
        on(path, exchange -> send(exchange, status, json));
    }

    /** Publishes only this key, and exchanges every code for a token signed with it. */
    public void issue(ECKey key, JWTClaimsSet.Builder claims) throws JOSEException {
        respond("/keys", 200, new JWKSet(key).toString());
        String token = sign(key, claims).serialize();
        respond(
                "/token",
                200,
                "{\"token_type\":\"Bearer\",\"access_token\":\"access\",\"id_token\":\"" + token + "\"}");
    }

    public List<Received> receivedAt(String path) {
        return received.stream().filter(request -> request.path().equals(path)).toList();
    }

    public static void send(HttpExchange exchange, int status, String json) throws IOException {
        byte[] body = json.getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Content-Type", "application/json");
        exchange.sendResponseHeaders(status, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    public static JWTClaimsSet.Builder goodClaims(URI issuer) {
        return new JWTClaimsSet.Builder()
                .issuer(issuer.toString())
                .audience(CLIENT)
                .subject("subject-1")
                .issueTime(inSeconds(0))
                .expirationTime(inSeconds(3600))
                .claim("auth_time", Instant.now().getEpochSecond())
                .claim("nonce", NONCE)
                .claim("acr", "substantial")
                .claim("name", "Anna de Vries")
                .claim("groups", List.of("welfare"));
    }

    static Date inSeconds(long seconds) {
        return Date.from(Instant.now().plusSeconds(seconds));
    }

    public static ECKey newKey(String id) {
        try {
            return new ECKeyGenerator(Curve.P_256).keyID(id).generate();
        } catch (JOSEException e) {
            throw new IllegalStateException(e);
        }
    }

    static SignedJWT sign(ECKey key, JWTClaimsSet.Builder claims) throws JOSEException {
        JWSHeader header =
                new JWSHeader.Builder(JWSAlgorithm.ES256).keyID(key.getKeyID()).build();
        SignedJWT token = new SignedJWT(header, claims.build());
        token.sign(new ECDSASigner(key));
        return token;
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
