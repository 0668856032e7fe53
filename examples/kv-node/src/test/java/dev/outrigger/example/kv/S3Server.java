package dev.outrigger.example.kv;

import dev.outrigger.testing.S3Proxy;
import java.net.URI;
import java.util.List;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;

/** An {@link S3Proxy}, with the options that let a node use it. */
final class S3Server implements AutoCloseable {

    static final String BUCKET = S3Proxy.BUCKET;

    private final S3Proxy server;

    private S3Server(S3Proxy server) {
        this.server = server;
    }

    static S3Server start() {
        return new S3Server(S3Proxy.start());
    }

    int port() {
        return server.port();
    }

    URI endpoint() {
        return server.endpoint();
    }

    /** Returns the JVM options of a node with which the AWS SDK finds the keys. */
    static List<String> machineOptions() {
        return List.of("-Daws.accessKeyId=" + S3Proxy.ACCESS_KEY, "-Daws.secretAccessKey=" + S3Proxy.SECRET_KEY);
    }

    /** Returns the command line options of a node that allow backups to the bucket. */
    List<String> nodeOptions() {
        return List.of("--s3-endpoint=" + endpoint(), "--backup-root=s3://" + BUCKET);
    }

    /** Opens a client other than the tested one. */
    S3Client client() {
        return S3Client.builder()
                .endpointOverride(endpoint())
                .region(Region.US_EAST_1)
                .forcePathStyle(true)
                .credentialsProvider(StaticCredentialsProvider.create(
                        AwsBasicCredentials.create(S3Proxy.ACCESS_KEY, S3Proxy.SECRET_KEY)))
                .build();
    }

    @Override
    public void close() {
        server.close();
    }
}
