package dev.outrigger.example.hosts;

import dev.outrigger.metrics.JmxSource;
import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.settings.Settings;
import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;
import java.nio.file.Path;
import java.util.Optional;

/** Starts and closes the sidecar with a web application. Tomcat calls one method at a time, on any of its threads. */
public final class SidecarListener implements ServletContextListener {

    private volatile Optional<OpsSidecar> sidecar = Optional.empty();

    @Override
    public void contextInitialized(ServletContextEvent event) {
        Path settings = Path.of(event.getServletContext().getInitParameter("sidecar-settings"));
        sidecar = Optional.of(OpsSidecar.builder("shop-1")
                .listen("127.0.0.1", 8081)
                .metrics(JmxSource.of("java.lang:*"))
                .settings(Settings.fromFile(settings))
                .start());
    }

    @Override
    public void contextDestroyed(ServletContextEvent event) {
        sidecar.ifPresent(OpsSidecar::close); // Tomcat also calls this after a start that has failed.
    }
}
