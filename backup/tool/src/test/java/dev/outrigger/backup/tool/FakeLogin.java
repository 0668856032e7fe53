package dev.outrigger.backup.tool;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;

/** Answers on loopback as the portal of single sign-on, as its service for tokens, and as STS. Accepts only the token {@code current}. */
final class FakeLogin implements AutoCloseable {

    private static final String TOKEN = """
            {"accessToken": "current", "expiresIn": 3600}""";
    private static final String KEYS = """
            {"roleCredentials": {"accessKeyId": "of-sso", "secretAccessKey": "s", "sessionToken": "t", "expiration": 4102444800000}}""";
    private static final String ROLE = """
            <AssumeRoleResponse><AssumeRoleResult><Credentials>
            <AccessKeyId>of-role</AccessKeyId><SecretAccessKey>s</SecretAccessKey><SessionToken>t</SessionToken>
            <Expiration>2100-01-01T00:00:00Z</Expiration>
            </Credentials></AssumeRoleResult></AssumeRoleResponse>""";

    private final HttpServer server;

    FakeLogin() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/token", exchange -> send(exchange, true, TOKEN));
        server.createContext(
                "/federation/credentials",
                exchange -> send(exchange, has(exchange, "x-amz-sso_bearer_token", "current"), KEYS));
        server.createContext("/", exchange -> send(exchange, has(exchange, "Authorization", "=of-sso/"), ROLE));
        server.start();
    }

    String endpoint() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    private static boolean has(HttpExchange exchange, String header, String text) {
        return String.valueOf(exchange.getRequestHeaders().getFirst(header)).contains(text);
    }

    private static void send(HttpExchange exchange, boolean allowed, String answer) throws IOException {
        try (exchange) {
            exchange.getRequestBody().readAllBytes();
            byte[] body = (allowed ? answer : "{}").getBytes(UTF_8);
            exchange.sendResponseHeaders(allowed ? 200 : 401, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
