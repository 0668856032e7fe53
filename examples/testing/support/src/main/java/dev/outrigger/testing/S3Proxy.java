package dev.outrigger.testing;

import java.net.URI;
import java.util.Properties;

/**
 * An S3 server on loopback that keeps its objects in memory. Only running tests have it on their class path, and nothing is compiled against
 * it, so it is called by reflection.
 */
public final class S3Proxy implements AutoCloseable {

    public static final String BUCKET = "backups";
    public static final String ACCESS_KEY = "outrigger";
    public static final String SECRET_KEY = "not-a-secret";

    private static final String PACKAGE = "org.gaul.s3proxy.";

    private final Object server;

    private S3Proxy(Object server) {
        this.server = server;
    }

    /** Starts a server that checks signatures. */
    public static S3Proxy start() {
        return start("AWS_V4");
    }

    /** Starts a server that does not check signatures, so that a proxy can change requests. */
    public static S3Proxy startWithoutAuthentication() {
        return start("NONE");
    }

    private static S3Proxy start(String authenticationType) {
        try {
            Object builder =
                    Class.forName(PACKAGE + "S3Proxy").getMethod("builder").invoke(null);
            Class<?> type = builder.getClass();
            Class<?> storage = Class.forName(PACKAGE + "blobstore.BlobStore");
            Class<?> authentication = Class.forName(PACKAGE + "auth.AuthenticationType");
            Object memory = Class.forName(PACKAGE + "BlobStores")
                    .getMethod("create", String.class, Properties.class)
                    .invoke(null, "transient", new Properties());
            storage.getMethod("createContainer", String.class).invoke(memory, BUCKET);
            type.getMethod("endpoint", URI.class).invoke(builder, URI.create("http://127.0.0.1:0"));
            type.getMethod("blobStore", storage).invoke(builder, memory);
            type.getMethod("jettyMaxThreads", int.class).invoke(builder, 48);
            type.getMethod("awsAuthentication", authentication, String.class, String.class)
                    .invoke(builder, authentication.getField(authenticationType).get(null), ACCESS_KEY, SECRET_KEY);
            Object server = type.getMethod("build").invoke(builder);
            server.getClass().getMethod("start").invoke(server);
            return new S3Proxy(server);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    public int port() {
        try {
            return (int) server.getClass().getMethod("getPort").invoke(server);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    public URI endpoint() {
        return URI.create("http://127.0.0.1:" + port());
    }

    @Override
    public void close() {
        try {
            server.getClass().getMethod("stop").invoke(server);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
