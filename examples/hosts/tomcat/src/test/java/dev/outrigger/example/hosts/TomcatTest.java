package dev.outrigger.example.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import dev.outrigger.testing.FreePorts;
import dev.outrigger.testing.Programs;
import dev.outrigger.testing.Running;
import java.io.File;
import java.io.IOException;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.ref.PhantomReference;
import java.lang.runtime.ObjectMethods;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.catalina.Context;
import org.apache.catalina.Lifecycle;
import org.apache.catalina.LifecycleException;
import org.apache.catalina.WebResourceRoot;
import org.apache.catalina.core.JreMemoryLeakPreventionListener;
import org.apache.catalina.core.StandardContext;
import org.apache.catalina.loader.WebappClassLoaderBase;
import org.apache.catalina.startup.Tomcat;
import org.apache.catalina.webresources.DirResourceSet;
import org.apache.catalina.webresources.FileResourceSet;
import org.apache.catalina.webresources.StandardRoot;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Deploys an application that has the sidecar and Netty in its {@code WEB-INF}. The deploying thread outlives it, as those of Tomcat do. */
@Tag("slow")
final class TomcatTest {

    private static final Pattern OF_APPLICATION =
            Pattern.compile("classes|(outrigger|netty|jackson|simpleclient|slf4j).*\\.jar");

    /** Tomcat reports here what an application has left behind. */
    private final Logger leakLog = Logger.getLogger(WebappClassLoaderBase.class.getName());

    private final List<String> reportedLeaks = new CopyOnWriteArrayList<>();
    private final List<PhantomReference<ClassLoader>> loaders = new ArrayList<>();
    private final Tomcat tomcat = new Tomcat();

    @TempDir
    private static Path directory;

    @BeforeEach
    void start() throws LifecycleException {
        leakLog.setLevel(Level.WARNING); // At INFO, it says that a finalizer of Netty cannot load a class any more.
        leakLog.setFilter(event -> reportedLeaks.add(event.getMessage()));
        tomcat.setBaseDir(directory.toString());
        tomcat.getServer().addLifecycleListener(new JreMemoryLeakPreventionListener()); // as in Tomcat's server.xml
        tomcat.getHost();
        tomcat.start();
    }

    @AfterEach
    void stop() throws LifecycleException {
        tomcat.stop();
        tomcat.destroy();
        leakLog.setFilter(null);
    }

    @Test
    void tenDeploymentsLeaveNoClassLoader() throws Exception {
        for (int i = 0; i < 10; i++) {
            deployAskAndUndeploy("http", "");
        }
        assertNothingIsLeft(10);
    }

    @Test
    void aDeploymentWithTlsLeavesNoClassLoader() throws Exception {
        Path certificate = directory.resolve("certificate.pem");
        Path key = directory.resolve("key.pem");
        run("openssl", "req", "-x509", "-nodes", "-subj", "/CN=shop", "-out", certificate, "-keyout", key);

        deployAskAndUndeploy("https", "certificate-file=" + certificate + "\nkey-file=" + key);
        assertNothingIsLeft(1);
    }

    @Test
    void aDeploymentWhosePortIsTakenLeavesNoClassLoader() throws Exception {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            assertThat(deploy(taken.getLocalPort(), "").getState().isAvailable())
                    .isFalse();
        }
        undeploy();
        assertNothingIsLeft(1);
    }

    private void deployAskAndUndeploy(String scheme, String settings) throws Exception {
        int port = FreePorts.next();
        ClassLoader loader = deploy(port, settings).getLoader().getClassLoader();
        assertThat(loader.loadClass("io.netty.channel.Channel").getClassLoader())
                .isSameAs(loader);
        String urls = scheme + "://127.0.0.1:" + port + "/{ready,health,metrics,api/v1/status}";
        run("curl", "--fail", "--fail-early", "--insecure", "--noproxy", "*", urls);
        undeploy();
    }

    private Context deploy(int port, String settings) throws IOException {
        Path file = Files.writeString(directory.resolve("settings"), "port=" + port + "\ndrain-seconds=0\n" + settings);
        Context application = new StandardContext();
        application.setPath("/shop");
        application.setParentClassLoader(Tomcat.class.getClassLoader());
        application.setResources(webInf(application));
        application.addParameter("sidecar-settings", file.toString());
        application.addApplicationListener(SidecarListener.class.getName());
        application.addLifecycleListener(new Tomcat.FixContextListener());
        application.addLifecycleListener(event -> {
            if (event.getType().equals(Lifecycle.CONFIGURE_START_EVENT)) {
                loaders.add(new PhantomReference<>(application.getLoader().getClassLoader(), null));
            }
        });
        tomcat.getHost().addChild(application);
        return application;
    }

    /** Tomcat prefers these classes to those on its own class path. */
    private static WebResourceRoot webInf(Context application) {
        WebResourceRoot root = new StandardRoot(application);
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
            String name = Path.of(entry).getFileName().toString();
            if (OF_APPLICATION.matcher(name).matches()) {
                root.addPreResources(
                        name.endsWith(".jar")
                                ? new FileResourceSet(root, "/WEB-INF/lib/" + name, entry, "/")
                                : new DirResourceSet(root, "/WEB-INF/classes", entry, "/"));
            }
        }
        return root;
    }

    private void undeploy() {
        tomcat.getHost().removeChild(tomcat.getHost().findChild("/shop"));
    }

    private void assertNothingIsLeft(int deployments) {
        assertThat(reportedLeaks).isEmpty();
        replaceLastRecordOfTheJdk();
        await().untilAsserted(() -> {
            System.gc();
            assertThat(loaders).hasSize(deployments).allMatch(loader -> loader.refersTo(null));
        });
    }

    /** JDK 17 keeps the last record type whose methods it has linked, in any application. This does what the next application would do. */
    private static void replaceLastRecordOfTheJdk() {
        record Other(String name) {}
        MethodHandles.Lookup lookup = MethodHandles.lookup();
        assertDoesNotThrow(() -> {
            MethodHandle getter = lookup.findGetter(Other.class, "name", String.class);
            for (String method : List.of("equals", "hashCode", "toString")) {
                ObjectMethods.bootstrap(lookup, method, MethodHandle.class, Other.class, "name", getter);
            }
        });
    }

    private static void run(String program, Object... arguments) {
        List<String> command = Stream.concat(Stream.of(Programs.path(program)), Stream.of(arguments))
                .map(Object::toString)
                .toList();
        var result = Running.toEnd(command, "");
        assertThat(result.code()).as("%s", result).isZero();
    }
}
