/** Health checks, metrics, routes, secrets and tasks, independent of the HTTP server and of the storage of backups. */
// "module": some packages are exported to modules that are compiled later.
// "requires-automatic": simpleclient is older than the module system, so its module name comes from its file name.
@SuppressWarnings({"module", "requires-automatic", "requires-transitive-automatic"})
module dev.outrigger.core {
    exports dev.outrigger.cluster;
    exports dev.outrigger.file;
    exports dev.outrigger.health;
    exports dev.outrigger.http;
    exports dev.outrigger.http.auth;
    exports dev.outrigger.json;
    exports dev.outrigger.metrics;
    exports dev.outrigger.ops;
    exports dev.outrigger.secrets;
    exports dev.outrigger.settings;
    exports dev.outrigger.shard;
    exports dev.outrigger.task;

    // Only for the other modules of this project. These packages change without notice.
    exports dev.outrigger.internal.admin to
            dev.outrigger.netty;
    exports dev.outrigger.internal.cluster to
            dev.outrigger.netty;
    exports dev.outrigger.internal.file to
            dev.outrigger.backup,
            dev.outrigger.netty;
    exports dev.outrigger.internal.health to
            dev.outrigger.backup,
            dev.outrigger.netty;
    exports dev.outrigger.internal.http to
            dev.outrigger.backup,
            dev.outrigger.netty;
    exports dev.outrigger.internal.metrics to
            dev.outrigger.netty;
    exports dev.outrigger.internal.probe to
            dev.outrigger.netty;
    exports dev.outrigger.internal.runtime to
            dev.outrigger.backup,
            dev.outrigger.netty;
    exports dev.outrigger.internal.text to
            dev.outrigger.backup,
            dev.outrigger.netty;

    requires com.fasterxml.jackson.core;
    requires transitive java.management;
    requires java.naming;
    requires org.slf4j;
    requires static ch.qos.logback.classic;
    requires static ch.qos.logback.core;
    requires static io.prometheus.metrics.config;
    requires static io.prometheus.metrics.model;
    requires static io.prometheus.writer.text;
    requires static java.logging;
    requires static jdk.jfr;
    requires static jdk.management;
    requires static org.apache.logging.log4j;
    requires static org.apache.logging.log4j.core;
    requires static transitive org.jspecify;
    requires transitive simpleclient;
}
