package dev.outrigger.netty;

import static java.util.Objects.requireNonNull;

import dev.outrigger.cluster.ClusterProvider;
import dev.outrigger.cluster.ConnectivityProbe;
import dev.outrigger.cluster.PeerCredentials;
import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.CheckScope;
import dev.outrigger.health.HealthCheck;
import dev.outrigger.health.HealthVerdict;
import dev.outrigger.health.ReadinessGate;
import dev.outrigger.http.Authenticator;
import dev.outrigger.http.PathTemplate;
import dev.outrigger.http.Route;
import dev.outrigger.http.auth.BearerAuth;
import dev.outrigger.internal.admin.MaintenanceRoutes;
import dev.outrigger.internal.health.LibraryRegistrar;
import dev.outrigger.internal.text.InvalidValueException;
import dev.outrigger.internal.text.TypedValues;
import dev.outrigger.metrics.MetricsFeature;
import dev.outrigger.metrics.MetricsSource;
import dev.outrigger.metrics.StorageUsage;
import dev.outrigger.ops.Extension;
import dev.outrigger.ops.OptionalRoute;
import dev.outrigger.ops.Registrar;
import dev.outrigger.ops.SidecarContext;
import dev.outrigger.secrets.SecretStore;
import dev.outrigger.settings.Setting;
import dev.outrigger.settings.Settings;
import dev.outrigger.shard.ShardProvider;
import dev.outrigger.shard.ShardRule;
import io.netty.channel.EventLoopGroup;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * Configures and starts an {@link OpsSidecar}. {@link OpsSidecar#builder} creates one.
 *
 * <p>Every setting has a default. Without any setting, the sidecar listens on {@code 127.0.0.1:8080}, speaks plain
 * HTTP, and requires no authentication. A method that sets something replaces the value of an earlier call, and a
 * method that adds something can be called several times.
 *
 * <p>Most methods check their arguments at once. What depends on other settings is checked by {@link #start()}, and no
 * port or thread is opened before that. No argument may be {@code null}.
 *
 * <p>A builder is not thread-safe, and is meant for one sidecar.
 */
public final class OpsSidecarBuilder implements Registrar {

    private static final Pattern METRIC_NAME = Pattern.compile("[a-zA-Z_:][a-zA-Z0-9_:]{0,199}");
    private static final int MAX_CHARTS = 6;

    private final SidecarConfig config;

    OpsSidecarBuilder(SidecarConfig config) {
        this.config = config;
    }

    /**
     * Applies settings from a map, a file or the environment, so that an operator can change the address, tokens or
     * certificates without a new build of the host.
     *
     * <p>Default: no such settings are read.
     *
     * <p>The order of the calls decides who wins. These settings replace what the host has set before this call. What
     * the host sets afterwards replaces them in turn, or adds to them if the setting is a list. Call this method last
     * to let the operator win.
     *
     * <p>Settings of backups are not applied here, so pass the same settings to the builder of the backups. If the
     * backups use other values, or none are installed, the check {@code backup-settings} makes the node degraded.
     *
     * @throws IllegalArgumentException if a value is blank or not valid, or if only one of the certificate file and the
     *     key file is set
     * @throws dev.outrigger.file.UnusableFileException if the settings name a token file that cannot be used
     */
    public OpsSidecarBuilder settings(Settings settings) {
        settings.ifSet(Setting.ADDRESS, host -> listen(host, config.address.getPort()));
        settings.ifSet(
                Setting.PORT, port -> listen(config.address.getAddress().getHostAddress(), Integer.parseInt(port)));
        settings.ifSet(
                Setting.DRAIN_SECONDS,
                text -> drainDelay(TypedValues.duration(text)
                        .filter(delay -> delay.toSeconds() <= Integer.MAX_VALUE)
                        .orElseThrow(IllegalArgumentException::new)));
        settings.ifSet(Setting.LIVENESS_GRACE, text -> livenessGrace(durationWithUnit(text)));
        settings.ifSet(Setting.TOKEN_FILE, file -> auth(BearerAuth.fromFile(Path.of(file))));
        applyCertificate(settings);
        settings.ifListed(Setting.ALLOWED_ADDRESSES, ranges -> {
            config.access.allowed.clear();
            config.access.allow(ranges);
        });
        settings.ifListed(Setting.TRUSTED_PROXIES, ranges -> {
            config.access.trustedProxies.clear();
            config.access.trustProxies(ranges);
        });
        settings.ifListed(Setting.HOST_NAMES, names -> {
            config.access.hostNames.clear();
            config.access.addHostNames(names);
        });
        settings.ifListed(Setting.METRICS_FEATURES, names -> {
            config.metricsFeatures.clear();
            if (names.size() != 1 || !TypedValues.is(names.get(0), "none")) {
                names.forEach(name -> metricsFeature(TypedValues.constant(name, MetricsFeature.values())
                        .orElseThrow(IllegalArgumentException::new)));
            }
        });
        settings.ifSet(Setting.DIAGNOSTICS, word -> {
            config.operatorWantsDiagnostics = TypedValues.flag(word);
            if (!config.operatorWantsDiagnostics) {
                config.enabledRoutes.removeAll(SidecarConfig.DIAGNOSTIC_ROUTES);
            }
        });
        config.operatorSettings.add(settings);
        return this;
    }

    /** Reads a duration, or {@code none} as zero. It requires a unit, since 30 may mean seconds or minutes. */
    private static Duration durationWithUnit(String text) {
        if (TypedValues.is(text, "none")) {
            return Duration.ZERO;
        }
        return TypedValues.duration(text)
                .filter(limit -> limit.isZero() || !text.strip().matches("\\+?\\d+"))
                .orElseThrow(IllegalArgumentException::new);
    }

    /** Applies the certificate and its key. Keeps the rules for client certificates that the host has set. */
    private void applyCertificate(Settings settings) {
        settings.ifSet(Setting.CERTIFICATE_FILE, certificate -> {
            Path key = settings.value(Setting.KEY_FILE).map(Path::of).orElseThrow(IllegalArgumentException::new);
            Tls tls = Tls.pem(Path.of(certificate), key);
            config.access.tls =
                    Optional.of(config.access.tls.map(tls::withClientsOf).orElse(tls));
        });
        settings.ifSet(Setting.KEY_FILE, key -> {
            if (settings.value(Setting.CERTIFICATE_FILE).isEmpty()) {
                throw new IllegalArgumentException();
            }
        });
    }

    /**
     * Sets the version of the host's product, not that of this library. {@code GET /}, the status and the OpenAPI
     * document show it, so that an operator sees which nodes are upgraded.
     *
     * <p>Default: {@code unknown}.
     */
    public OpsSidecarBuilder version(String version) {
        config.version = requireNonNull(version, "version");
        return this;
    }

    /**
     * Sets the main address and port to listen on. Default: {@code 127.0.0.1}, port 8080.
     *
     * <p>Only this machine can reach the default address, so a node needs another one as soon as a load balancer or
     * Prometheus runs elsewhere. If the sidecar has routes that write, an address other than loopback also needs
     * {@link #auth authentication}. {@link #start()} throws a {@link SidecarStartException} if the address cannot be
     * bound.
     *
     * @param host an address or a name of this machine, or {@code 0.0.0.0} for all its addresses. A name is resolved at
     *     once
     * @param port 1 to 65535, or 0 to let the system choose one, which {@link OpsSidecar#address()} then returns
     * @throws IllegalArgumentException if the port is out of range, or the host is unknown
     */
    public OpsSidecarBuilder listen(String host, int port) {
        config.address = SidecarConfig.resolve(host, port);
        return this;
    }

    /**
     * Adds a further address with settings of its own. For example, a plain port for probes lets a kubelet reach a node
     * whose main address requires a client certificate.
     *
     * <p>Default: the main address is the only one.
     *
     * <p>{@link #auth} applies to the listener, and {@link #tls} does not. {@link Listener} says when it inherits
     * {@link #allow}, and when it must require a certificate. {@link #start()} throws
     * an {@link IllegalArgumentException} if all listeners together {@linkplain Listener#maxConnections(int) reserve}
     * more than 128 connections, or if the listener has TLS and the host has a check named {@code tls-certificate}.
     */
    public OpsSidecarBuilder listener(Listener listener) {
        config.listeners.add(requireNonNull(listener, "listener"));
        return this;
    }

    /**
     * Requires authentication for all routes but probes, at all addresses.
     *
     * <p>Default: everybody who reaches the port may read. Only local clients and those with a verified
     * certificate may write.
     *
     * <p>Probes stay open because a kubelet and most load balancers cannot authenticate. Callers without the permission
     * to read get the verdict of a probe, but no messages or details. {@link #protectProbes()} requires authentication
     * for probes too, and {@link #anonymous} opens further routes.
     *
     * @param authenticator identifies the caller of a request, for example {@link dev.outrigger.http.auth.BearerAuth}
     *     or {@link dev.outrigger.http.auth.CertificateAuth}
     */
    public OpsSidecarBuilder auth(Authenticator authenticator) {
        config.access.authenticator = Optional.of(authenticator);
        return this;
    }

    /**
     * Exempts a route that reads from {@link #auth authentication}, for example {@code /metrics} for a scraper that has
     * no token. Routes that write at the same path still require it. Each call adds one path.
     *
     * <p>Default: only probes are exempt.
     *
     * <p>{@link #start()} throws an {@link IllegalArgumentException} if no route has this path, so that a typing error
     * does not go unnoticed.
     *
     * @param path the path as the route declares it, without the {@link #pathPrefix}
     * @throws IllegalArgumentException if the path is malformed
     */
    public OpsSidecarBuilder anonymous(String path) {
        config.access.addAnonymousPath(path);
        return this;
    }

    /**
     * Requires {@link #auth authentication} for probes too.
     *
     * <p>Default: probes are open to everybody who reaches the port.
     *
     * <p>Use this only if everything that probes the node can authenticate. A kubelet and most load balancers cannot,
     * and would consider the node failed. Without {@link #auth} this method has no effect, and {@link #start()} logs a
     * warning.
     */
    public OpsSidecarBuilder protectProbes() {
        config.access.protectProbes = true;
        return this;
    }

    /**
     * Allows only clients from these addresses at the main address, and at each {@link Listener} that inherits them.
     * This holds for all routes, so the ranges must
     * include whatever probes the node. Other clients get a 403, or over TLS a closed connection. Each call adds to the
     * allowlist.
     *
     * <p>Default: all clients are allowed.
     *
     * <p>An IPv4 address has no leading zeros, an IPv6 address has no zone, and a range has no bits set after its
     * prefix. A client at {@code ::ffff:10.0.0.1} counts as {@code 10.0.0.1}. {@code ::/0} covers all IPv6 addresses
     * and no IPv4 address.
     *
     * @param ranges addresses such as {@code 192.0.2.7}, or ranges such as {@code 10.0.0.0/8}. Host names are not
     *     accepted
     * @throws IllegalArgumentException if there is no range, or one is malformed
     */
    public OpsSidecarBuilder allow(String... ranges) {
        config.access.allow(List.of(ranges));
        return this;
    }

    /**
     * Trusts the {@code X-Forwarded-For} header of the proxies at these addresses, and takes the address of the client
     * from it. Set this behind a reverse proxy, where {@link #allow} and the logs would otherwise see only the address
     * of the proxy. Each call adds to the list.
     *
     * <p>Default: no proxy is trusted.
     *
     * <p>The header is read from right to left, and the first address that is not a trusted proxy is the client.
     * Entries may have a port, and may use any IPv6 spelling.
     *
     * <p>A request from a trusted proxy gets a 403 if the client's address in the header is malformed. If it has no
     * such header, the proxy itself counts as the client. The header of other clients is ignored, since anybody can
     * forge it.
     *
     * @param ranges addresses or ranges, written as for {@link #allow}
     * @throws IllegalArgumentException if there is no range, or one is malformed
     */
    public OpsSidecarBuilder trustedProxies(String... ranges) {
        config.access.trustProxies(List.of(ranges));
        return this;
    }

    /**
     * Serves only TLS at the main address, which keeps tokens and responses from being read on the network. Also adds
     * the check {@code tls-certificate}, which makes the node degraded if the certificate has expired or its files can
     * no longer be used.
     *
     * <p>Default: plain HTTP.
     *
     * <p>{@link #start()} reads the files, and throws a {@link dev.outrigger.file.UnusableFileException} if one cannot
     * be used. It throws an {@link IllegalArgumentException} if the host has a check named {@code tls-certificate}.
     */
    public OpsSidecarBuilder tls(Tls tls) {
        config.access.tls = Optional.of(tls);
        return this;
    }

    /**
     * Adds host names under which routes that write may be called. Each call adds to the list.
     *
     * <p>Default: only {@code localhost} and IP addresses.
     *
     * <p>Without authentication, a request that writes is refused under any other name, because an attacker's web page
     * can make its own name resolve to this address (DNS rebinding).
     *
     * <p>A web page that comes from one of these hosts may also send requests that write, regardless of their
     * {@code Host} field. The status page needs that behind a proxy that changes this field.
     *
     * @param names host names without a port, in any case. An IPv6 address is written in brackets
     * @throws IllegalArgumentException if one is not a host name, or has a port
     */
    public OpsSidecarBuilder hostNames(String... names) {
        config.access.addHostNames(List.of(names));
        return this;
    }

    /**
     * Lets every client call the routes that write although there is no {@link #auth authentication}. Everybody who
     * reaches the port can then, for example, restore a backup over live tables. Use this only where something else,
     * such as a service mesh, controls the access.
     *
     * <p>Default: only a {@linkplain dev.outrigger.http.Request#canSeeExceptions() local client} or one with a verified
     * certificate may write, and others get 403. {@link #start()} throws an {@link IllegalArgumentException} if the
     * main address is not loopback. Even with this method, a further {@linkplain #listener listener} that serves these
     * routes must be local or require client certificates.
     */
    public OpsSidecarBuilder insecureWrites() {
        config.access.insecureWrites = true;
        return this;
    }

    /**
     * Adds a health check. The sidecar calls it in the background at the interval of its options. Probes answer with
     * its latest result, and never wait for it.
     *
     * <p>Default: the host has no checks.
     *
     * <p>The name of a check of the library, such as {@code cluster-up} or {@code backup-latest}, is taken if the node
     * has that feature. This method then throws, or the later call that adds the feature, or {@link #start()}. Begin
     * no name with {@code outrigger-}, which is kept for further checks of the library.
     *
     * @param name names the check in responses, metrics and logs: 1 to 63 letters, digits or {@code . _ -}, beginning
     *     with a letter or a digit
     * @param options whether a failure makes the node not live or not ready, and how often and how long the check runs
     * @throws IllegalArgumentException if the name is not allowed, or if another check has it
     */
    @Override
    public OpsSidecarBuilder check(String name, CheckOptions options, HealthCheck check) {
        config.health.check(name, options, check);
        return this;
    }

    /**
     * Adds a gate that must be open for the node to be ready. The host closes a gate to keep traffic away while it
     * works, for example while it replays its log.
     *
     * <p>Default: the host has no gates.
     *
     * <p>The name of a gate of the library, such as {@code restoring} or {@code maintenance}, is taken if the node has
     * that feature.
     *
     * <p>A gate belongs to one sidecar. {@link #start()} throws an {@link IllegalArgumentException} if another sidecar
     * has it.
     *
     * @throws IllegalArgumentException if another gate has the same name, or if the gate was not created by
     *     {@link ReadinessGate#closed} or {@link ReadinessGate#opened}
     */
    @Override
    public OpsSidecarBuilder gate(ReadinessGate gate) {
        config.health.gate(gate);
        return this;
    }

    /**
     * Sets the source of the states of this node's shards. The sidecar polls it in the background, shows the shards in
     * {@code /health}, and decides by the {@link #shardRule} whether they let the node be ready.
     *
     * <p>Default: the node has no shards.
     */
    public OpsSidecarBuilder shards(ShardProvider provider) {
        config.health.shards(provider);
        return this;
    }

    /**
     * Sets the shard that {@code /health/quick} looks at. The probe answers 503 if this shard is unavailable. Choose
     * one that the node needs for most requests. While this shard is not open on this node, the open shard with the
     * lowest id takes its place. It has no effect with {@linkplain ShardProvider#named named shards}, for which the
     * {@link #shardRule} decides this probe too.
     *
     * <p>Default: shard 0.
     *
     * @throws IllegalArgumentException if the id is negative
     */
    public OpsSidecarBuilder quickShard(int id) {
        config.health.quickShard(id);
        return this;
    }

    /**
     * Lets a rule over all shards of this node decide {@code /health/quick}, in place of the {@link #quickShard}. Use
     * it if no single shard stands for the node. For example, {@link ShardRule#oneAvailable()} keeps the node in
     * traffic as long as one of its shards works, and {@link ShardRule#anyAvailable()} also while it has none.
     * {@code /ready} keeps its own {@link #shardRule}.
     *
     * <p>Default: no rule, so one shard decides. With named shards, the shard rule decides.
     */
    public OpsSidecarBuilder quickRule(ShardRule rule) {
        config.health.quickRule(rule);
        return this;
    }

    /**
     * Sets the widest scope of the critical checks whose failure makes {@code /health/quick} answer 503.
     *
     * <p>Default: {@link CheckScope#LOCAL}.
     *
     * <p>The default is narrow because a check of the cluster or of an external system can fail on all nodes at once,
     * and a load balancer would then have no node left. Widen it if such checks fail on single nodes, and other nodes
     * can take over the traffic.
     */
    public OpsSidecarBuilder quickScope(CheckScope widest) {
        config.health.quickScope(widest);
        return this;
    }

    /**
     * Sets which {@linkplain #shards shards} must be available for the node to be ready. For example,
     * {@link ShardRule#allAvailable()} suits a node that needs every one of its shards, and
     * {@link ShardRule#afterRecovery()} lets a rolling update wait until a starting node has loaded its data.
     *
     * <p>Default: at least one shard must be available, if there are any. That is {@link ShardRule#oneAvailable()} on a
     * {@linkplain #singleNode single node}. On a member of a cluster it is {@link ShardRule#anyAvailable()}, because a
     * member that has just joined has no shards yet. With named shards, both rules accept a node that has none.
     */
    public OpsSidecarBuilder shardRule(ShardRule rule) {
        config.shardRule = Optional.of(rule);
        return this;
    }

    /**
     * Sets the source of the state of the node's cluster. Adds the routes below {@code /cluster}, the readiness check
     * {@code cluster-up}, and a probe of each member whose ops address is known.
     *
     * <p>Default: the node is in no cluster.
     *
     * <p>If the sidecars of the other members require authentication, also set {@link #peerCredentials}.
     *
     * @throws IllegalArgumentException if this method was called before, or another check is named {@code cluster-up}
     */
    public OpsSidecarBuilder cluster(ClusterProvider provider) {
        config.joinCluster(requireNonNull(provider, "provider"));
        return this;
    }

    /**
     * Adds a probe of a dependency that the node must reach, such as a database. {@code /health/cluster} shows the
     * result. It affects readiness only if the probe is {@linkplain ConnectivityProbe#asRequired() required}.
     *
     * <p>Default: no dependency is probed.
     *
     * @throws IllegalArgumentException if another probe has the same name, or if the probe is required and
     *     {@link #check} would refuse its name
     */
    public OpsSidecarBuilder connectivity(ConnectivityProbe probe) {
        config.addProbe(requireNonNull(probe, "probe"));
        return this;
    }

    /**
     * Sets the token or the client certificate that this node presents when it asks the sidecars of other members for
     * their health. It is needed if they require authentication, or if the JVM does not trust their certificates.
     *
     * <p>Default: {@link PeerCredentials#none()}.
     */
    public OpsSidecarBuilder peerCredentials(PeerCredentials credentials) {
        config.peerCredentials = requireNonNull(credentials, "credentials");
        return this;
    }

    /**
     * Enables an optional route.
     *
     * <p>Default: all of them answer 404, because they change the cluster, mark the node as not ready, or show
     * internals of the process.
     *
     * <p>{@link #start()} throws an {@link IllegalArgumentException} if the route
     * {@linkplain OptionalRoute#needsCluster() needs a cluster} and {@link #cluster} was not called, or if the provider
     * does not implement the method that the route calls.
     */
    public OpsSidecarBuilder enable(OptionalRoute route) {
        config.enabledRoutes.add(requireNonNull(route, "route"));
        if (route == OptionalRoute.ADMIN_MAINTENANCE && config.maintenanceGate.isEmpty()) {
            ReadinessGate gate = MaintenanceRoutes.newGate();
            new LibraryRegistrar(this).gate(gate);
            config.maintenanceGate = Optional.of(gate);
        }
        return this;
    }

    /**
     * {@linkplain #enable Enables} the routes that help to find a fault: the threads, the transitions, the flight
     * recording, the class histogram and the log levels. Some of them write, so an address that other machines can
     * reach needs {@link #auth}.
     *
     * <p>Default: they answer 404, unless the operator's setting {@code diagnostics} is true.
     */
    public OpsSidecarBuilder enableDiagnostics() {
        config.enabledRoutes.addAll(SidecarConfig.DIAGNOSTIC_ROUTES);
        return this;
    }

    /**
     * Turns off the checks {@code outrigger-deadlock}, {@code outrigger-heap}, {@code outrigger-descriptors} and
     * {@code outrigger-disk}, and their gauges. Use this if the host checks these faults itself, or with other limits.
     *
     * <p>Default: they begin 15 s after the start, and make the node degraded at worst.
     */
    public OpsSidecarBuilder withoutJvmChecks() {
        config.health.jvmChecks(false);
        return this;
    }

    /**
     * Disables the statistics of clients and the route {@code /admin/clients}. Use this where the addresses of clients
     * must not be stored.
     *
     * <p>Default: the sidecar keeps statistics of the last 256 clients in memory.
     */
    public OpsSidecarBuilder withoutClientStats() {
        config.clientStatsEnabled = false;
        return this;
    }

    /**
     * Disables the status page, for example because the host has a console of its own. Browsers then get the same JSON
     * from {@code GET /} as other clients.
     *
     * <p>Default: browsers get the page.
     */
    public OpsSidecarBuilder withoutStatusPage() {
        config.statusPageEnabled = false;
        return this;
    }

    /**
     * Sets the metrics of the host that the status page draws beside those of the JVM. Replaces the metrics of an
     * earlier call.
     *
     * <p>Default: none.
     *
     * @param metricNames at most six names as {@code /metrics} shows them, such as {@code orders_total}
     * @throws IllegalArgumentException if there are more than six, or one is not a valid name of a metric
     */
    public OpsSidecarBuilder charts(String... metricNames) {
        if (metricNames.length > MAX_CHARTS) {
            throw new InvalidValueException("charts: " + metricNames.length, "<= " + MAX_CHARTS);
        }
        for (String name : metricNames) {
            if (!METRIC_NAME.matcher(name).matches()) {
                throw new InvalidValueException("charts: '" + name + "'", "the name of a metric");
            }
        }
        config.charts = List.of(metricNames);
        return this;
    }

    /**
     * Sets the source that tells how much the host stores and how much it can store. {@code /metrics} shows the
     * figures, so that an alert of your own can fire before the storage is full.
     *
     * <p>Default: there are no such metrics.
     */
    public OpsSidecarBuilder storage(StorageUsage usage) {
        config.storage = Optional.of(usage);
        return this;
    }

    /**
     * Records in a file of 256 KiB whether this process shuts down cleanly, and the reason for the last liveness
     * failure. After the next start, {@code /api/v1/status} shows both, so that an operator can find out why the node
     * was restarted. When the node begins to fail liveness or finds a deadlock, it also stores its threads in that
     * directory, for {@code /admin/evidence}. The check {@code outrigger-disk} watches the directory's volume.
     *
     * <p>Default: nothing is recorded.
     *
     * <p>If the file cannot be used, the sidecar logs a warning and starts without it.
     *
     * @param directory must outlive the process and belong to this sidecar alone. It is created if it does not
     *     exist. Backups leave out these files, and a restore by the node keeps them in place
     */
    public OpsSidecarBuilder runFile(Path directory) {
        config.runFileDirectory = Optional.of(directory);
        return this;
    }

    /**
     * Adds a source of metrics to {@code /metrics}, such as the registry of the host. If a source throws or hangs, the
     * scrape still has the metrics of the others.
     *
     * <p>Default: {@code /metrics} has only the metrics of the sidecar.
     */
    @Override
    public OpsSidecarBuilder metrics(MetricsSource source) {
        config.metrics.add(requireNonNull(source, "source"));
        return this;
    }

    /**
     * Enables a format or a kind of names that {@code /metrics} then offers to the scrapers that ask for it.
     *
     * <p>Default: none is enabled, because each changes the series that a scraper stores.
     *
     * <p>{@link #start()} throws a {@link SidecarStartException} if the library that {@link MetricsFeature#PROTOBUF}
     * needs is missing or too old.
     */
    public OpsSidecarBuilder metricsFeature(MetricsFeature feature) {
        config.metricsFeatures.add(requireNonNull(feature, "feature"));
        return this;
    }

    /**
     * Sets the prefix of the names of the sidecar's own metrics, for example to the name of the host's product. Alerts
     * and dashboards must use the same prefix.
     *
     * <p>Default: {@code outrigger}.
     *
     * <p>{@link #start()} throws an {@link IllegalArgumentException} if the name of a metric cannot begin with the
     * prefix.
     *
     * @param prefix without the underscore that follows it
     */
    public OpsSidecarBuilder metricsPrefix(String prefix) {
        config.metricsPrefix = requireNonNull(prefix, "prefix");
        return this;
    }

    /**
     * Adds a route of the host. It has the same authentication, error responses and metrics as the routes of the
     * sidecar, and the OpenAPI document lists it.
     *
     * <p>Default: the host has no routes.
     *
     * <p>{@link #start()} throws an {@link IllegalArgumentException} if another route of the host or of the library has
     * the same method and path, or if both paths match the same request and neither is more specific. An
     * {@linkplain #enable optional route} counts only if it is enabled. A more general path of the host, such as
     * {@code /api/v1/{table}}, is allowed, and the library's routes get the requests for their exact paths.
     */
    @Override
    public OpsSidecarBuilder route(Route route) {
        config.routes.add(requireNonNull(route, "route"));
        return this;
    }

    /**
     * {@inheritDoc}
     *
     * <p>Default: no routes of the host.
     */
    @Override
    public OpsSidecarBuilder routes(Function<? super SidecarContext, ? extends List<Route>> routes) {
        config.routeFactories.add(requireNonNull(routes, "routes"));
        return this;
    }

    /**
     * Lets the host remove, copy or wrap routes, including those of the library. For example, a host can serve the
     * metrics at the path that its scrapers know, or offer nothing but probes and metrics. Each call adds an editor,
     * which gets the result of the one before.
     *
     * <p>Default: all routes are served as they are.
     *
     * <p>{@link #anonymous}, the list of routes and the OpenAPI document apply to the result. The status page and other
     * members still ask for the usual paths. Later releases add routes, so select routes by their path or access.
     *
     * <p>A route must keep its {@linkplain Route#lane() lane}. A wrapper may call a handler later and on another
     * thread, unless the lane is {@link dev.outrigger.http.Lane#LOOP}.
     *
     * @param editor gets all routes as an immutable list, and returns those to serve. {@link #start()} calls it before
     *     the port opens, passes on what it throws, and refuses a result in which two routes conflict
     */
    public OpsSidecarBuilder editRoutes(UnaryOperator<List<Route>> editor) {
        config.routeEditors.add(requireNonNull(editor, "editor"));
        return this;
    }

    /**
     * {@inheritDoc}
     *
     * <p>Default: no such source.
     */
    @Override
    public OpsSidecarBuilder prefixedMetrics(Function<? super SidecarContext, ? extends MetricsSource> source) {
        config.metricsFactories.add(requireNonNull(source, "source"));
        return this;
    }

    /**
     * {@inheritDoc}
     *
     * <p>Default: no line of the host.
     */
    @Override
    public OpsSidecarBuilder statusLine(String name, Supplier<String> line) {
        config.statusLines.put(requireNonNull(name, "name"), requireNonNull(line, "line"));
        return this;
    }

    /**
     * Sets a prefix for all paths, including those of probes. Use it behind a proxy that serves the sidecar below a
     * path.
     *
     * <p>Default: no prefix.
     *
     * <p>{@link #start()} throws an {@link IllegalArgumentException} if the prefix is malformed.
     *
     * @param prefix empty, or a path such as {@code /ops}, without parameters and without a slash at the end
     */
    public OpsSidecarBuilder pathPrefix(String prefix) {
        config.pathPrefix = requireNonNull(prefix, "prefix");
        return this;
    }

    /**
     * Sets the prefix of the paths of the admin API, which has the status, secrets, backups and jobs. It follows the
     * {@link #pathPrefix}. Change it if the host has routes of its own there.
     *
     * <p>Default: {@code /api/v1}.
     *
     * @param prefix empty, or a path such as {@code /admin/v1}, without parameters and without a slash at the end
     * @throws IllegalArgumentException if the prefix is malformed
     */
    public OpsSidecarBuilder adminPrefix(String prefix) {
        if (!prefix.isEmpty() && (prefix.equals("/") || !PathTemplate.of(prefix).isLiteral())) {
            throw new InvalidValueException("admin prefix: '" + prefix + "'", "empty, or /literal segments");
        }
        config.adminPrefix = prefix;
        return this;
    }

    /**
     * Declares whether this node is the only one. {@linkplain #secrets Secrets} can be changed only on a single node,
     * since a change would not reach the others. A single node without a {@link #cluster} also reports no shard as at
     * risk from a restart, since it has no replicas to wait for. The default of {@link #shardRule} depends on this
     * setting too. With {@code false}, or while the host reports a remote replica or a movable shard, the risks of a
     * restart count even if the cluster lists no other member.
     *
     * <p>Default: for secrets and the shard rule, a node without a cluster counts as single. For the risks of a restart
     * it does not, because it may have replicas of which the sidecar knows nothing.
     */
    public OpsSidecarBuilder singleNode(boolean singleNode) {
        config.singleNode = Optional.of(singleNode);
        return this;
    }

    /**
     * Adds the routes that list and change the secrets of a store. They never return the value of a secret, and change
     * secrets only on a {@linkplain #singleNode single node}.
     *
     * <p>Default: there are no such routes.
     *
     * @param store still belongs to the host, which must close it after the sidecar
     */
    public OpsSidecarBuilder secrets(SecretStore store) {
        config.secrets = Optional.of(store);
        return this;
    }

    /**
     * Installs an extension, such as {@code Backups}. The extension adds its checks, routes, metrics and hooks to this
     * builder during this call, and what it throws reaches the caller.
     *
     * <p>Default: none is installed.
     *
     * @throws IllegalArgumentException if the extension adds a check, a gate or a status line whose name is taken
     */
    public OpsSidecarBuilder install(Extension extension) {
        extension.install(this);
        return this;
    }

    /**
     * {@linkplain #install Installs} all extensions that {@link ServiceLoader} finds with a class loader.
     *
     * <p>Default: none is searched for, so that a library on the class path cannot open routes by itself.
     *
     * @throws java.util.ServiceConfigurationError if an extension cannot be loaded
     * @throws IllegalArgumentException in the same cases as {@link #install}
     */
    public OpsSidecarBuilder installDiscovered(ClassLoader loader) {
        ServiceLoader.load(Extension.class, loader).forEach(this::install);
        return this;
    }

    /**
     * Sets how long {@link OpsSidecar#close()} lets {@code /ready} and {@code /health/quick} answer 503 before it goes
     * on to close the sidecar. Load balancers need this time to notice, and to stop sending requests. A node skips the
     * delay if neither of the two has ever answered 200.
     *
     * <p>Default: 16 s, which covers three failed probes at an interval of 5 s, and 1 s more. Adapt it to your load
     * balancer, and keep it below the time after which the process is killed.
     *
     * @param delay 0 or more. Use 0 in tests, and for a node without a load balancer
     * @throws IllegalArgumentException if the delay is negative
     */
    public OpsSidecarBuilder drainDelay(Duration delay) {
        if (delay.isNegative()) {
            throw new InvalidValueException("drain delay: " + delay, ">= 0");
        }
        config.drainDelay = delay;
        return this;
    }

    /**
     * Sets how long a failing liveness check is excused at most when a backup or restore pauses the host. The node is
     * then not ready, but stays live. The grace begins when the job asks for the write lock or closes a table. After
     * the pause, the check may take {@linkplain CheckOptions#rise(int) rise} calls to pass. The node stays live unless
     * {@linkplain CheckOptions#fall(int) fall} calls in a row have failed since. Until the check passes again, no retry
     * and no other job extends this limit. A check that failed before the pause gets no grace.
     *
     * <p>While the {@linkplain #pauseHostCalls calls are paused} for a closed engine, the grace stands still, and each
     * liveness check keeps its last result. It fails without being called once a single close or open action has run
     * for this limit, and for at least 5 minutes.
     *
     * <p>Default: 30 minutes. Raise it if your engine takes longer to close or to open. Lower it to have a
     * node restarted sooner whose engine hangs in a pause.
     *
     * @param limit 0 to 24 hours; with 0, no failure is excused
     * @throws IllegalArgumentException if the limit is negative, or longer than 24 hours
     */
    public OpsSidecarBuilder livenessGrace(Duration limit) {
        config.health.livenessGrace(limit);
        return this;
    }

    /**
     * Sets whether the sidecar pauses its calls of the host's checks, providers, metrics sources and status lines while
     * it has the engine closed. Their last results are served meanwhile. The library's own checks and metrics, a
     * {@code JmxSource} and the host's routes go on. The cluster's {@code leave} and {@code down} are not called while
     * a job has closed the engine, but they are at a stop.
     *
     * <ul>
     *   <li>At a stop, the pause begins before the first {@linkplain #whenDrained shutdown hook}, or at the end of
     *       {@link OpsSidecar#drainAndWait()}. It does not end.
     *   <li>If {@code DirectoryTables} closes the last open table, the pause lasts until the open action has succeeded,
     *       however long that takes. After 5 seconds the node is not ready. It stays live unless a close or open action
     *       {@linkplain #livenessGrace hangs}.
     *   <li>If other tables stay open, the pause covers only the close action, for at most 5 seconds.
     * </ul>
     *
     * <p>The engine is closed when the running calls have returned, or else after 3 seconds and a warning.
     *
     * <p>Default: true, since a call of a closed native engine crashes the JVM. Turn it off if all these calls are safe
     * with a closed engine, and you want them to decide the probes at all times.
     */
    public OpsSidecarBuilder pauseHostCalls(boolean pauses) {
        config.health.pauseHostCalls(pauses);
        return this;
    }

    /**
     * Adds a listener for the verdict of the probes, so that the host can pass it on, for example to systemd or to the
     * health service of gRPC.
     *
     * <p>Default: there is none.
     *
     * <p>Each listener is called on a thread of its own: at the start, after each change, about once a second, and when
     * the sidecar closes. A slow listener misses verdicts, but never the latest one. A listener that throws is called
     * again.
     *
     * <p>Before a listener learns that the node is not live, the sidecar waits up to 250 ms for the log, because the
     * listener may end the process.
     */
    public OpsSidecarBuilder onVerdict(Consumer<? super HealthVerdict> listener) {
        config.verdictListeners.add(requireNonNull(listener, "listener"));
        return this;
    }

    /**
     * {@inheritDoc}
     *
     * <p>Default: no hook.
     */
    @Override
    public OpsSidecarBuilder whenStarted(StartHook work) {
        config.startHooks.add(requireNonNull(work, "work"));
        return this;
    }

    /**
     * {@inheritDoc}
     *
     * <p>Default: no hook.
     */
    @Override
    public OpsSidecarBuilder whenDrained(ShutdownHook work) {
        config.shutdownHooks.add(requireNonNull(work, "work"));
        return this;
    }

    /**
     * Runs the server on one event loop of the host's group, which saves a thread. Probes then wait whenever the host
     * blocks that loop.
     *
     * <p>Default: the sidecar creates one event loop of its own.
     *
     * <p>{@link #start()} throws a {@link SidecarStartException} if the group is shut down, or uses neither NIO nor
     * epoll.
     *
     * @param group still belongs to the host, which must shut it down after it has closed the sidecar
     */
    public OpsSidecarBuilder eventLoops(EventLoopGroup group) {
        config.eventLoops = Optional.of(group);
        return this;
    }

    /**
     * Sets the executor that runs the checks, for a host that wants to create their threads itself. The
     * {@linkplain #withoutJvmChecks checks of the JVM} do not use it, so that a volume that hangs takes none of its
     * threads.
     *
     * <p>Default: the sidecar uses threads of its own.
     *
     * @param executor needs a thread for each check that runs at the same time, because the wait for a thread counts
     *     towards the timeout of a check. It must not run a check on the calling thread. The sidecar does not shut it
     *     down
     */
    public OpsSidecarBuilder checkExecutor(Executor executor) {
        config.health.executor(executor);
        return this;
    }

    /**
     * Sets the clocks, so that a test can control time.
     *
     * <p>Default: {@link System#nanoTime()} and the system clock.
     *
     * @param nanoTime a monotonic clock in nanoseconds, which measures intervals and timeouts
     * @param wallClock provides the times that responses show, and the time against which certificates are checked
     */
    public OpsSidecarBuilder clocks(LongSupplier nanoTime, InstantSource wallClock) {
        config.nanoTime = requireNonNull(nanoTime, "nanoTime");
        config.wallClock = requireNonNull(wallClock, "wallClock");
        config.health.clocks(nanoTime, wallClock);
        return this;
    }

    /**
     * Opens the addresses, starts the checks, and runs the {@linkplain #whenStarted start hooks}. If this fails, it
     * closes what it has opened. An exception from a start hook, or from a function passed to {@link #routes} or
     * {@link #prefixedMetrics}, reaches the caller.
     *
     * @return the running sidecar, which the host must close
     * @throws IllegalArgumentException if a prefix is malformed, or settings contradict each other: two routes
     *     conflict; no route has an {@linkplain #anonymous anonymous} path; other machines could call routes that write
     *     without authentication; an enabled route needs a cluster; the listeners reserve more than 128 connections; a
     *     gate belongs to another sidecar; the host uses a name of the library; or client certificates are required but
     *     not trusted, or trusted but not used
     * @throws dev.outrigger.file.UnusableFileException if a certificate, a key or a key store cannot be used
     * @throws SidecarStartException if an address cannot be bound, the host's event loops cannot be used, or a library
     *     is missing or does not link
     */
    public OpsSidecar start() {
        return RequiredLibraries.check(() -> SidecarAssembly.start(config));
    }
}
