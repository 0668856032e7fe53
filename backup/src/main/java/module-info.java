/** Backs up the shards of a node to a directory or an S3 bucket, and restores them. */
// The AWS SDK has no module descriptors. Its jars define their module names in their manifests. It is "static" because
// a host that backs up to directories only may leave it out.
@SuppressWarnings("requires-automatic")
module dev.outrigger.backup {
    exports dev.outrigger.backup;
    exports dev.outrigger.backup.directory;
    exports dev.outrigger.backup.spi;

    requires com.github.luben.zstd_jni;
    requires java.xml;
    requires jdk.net; // for the HTTP client of the AWS SDK, which has no descriptor to say so
    requires static com.exceptionfactory.jagged;
    requires static com.exceptionfactory.jagged.framework;
    requires static com.exceptionfactory.jagged.x25519;
    requires static com.sun.jna;
    requires org.apache.commons.compress;
    requires static software.amazon.awssdk.auth;
    requires static software.amazon.awssdk.awscore;
    requires static software.amazon.awssdk.core;
    requires static software.amazon.awssdk.http;
    requires static software.amazon.awssdk.http.apache5;
    requires static software.amazon.awssdk.profiles;
    requires static software.amazon.awssdk.regions;
    requires static software.amazon.awssdk.retries;
    requires static software.amazon.awssdk.retries.api;
    requires static software.amazon.awssdk.services.s3;
    requires static software.amazon.awssdk.services.sts;
    requires static transitive org.jspecify;
    requires transitive dev.outrigger.core;
}
