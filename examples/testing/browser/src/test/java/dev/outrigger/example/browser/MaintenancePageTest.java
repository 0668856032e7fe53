package dev.outrigger.example.browser;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthResult;
import dev.outrigger.http.Method;
import dev.outrigger.http.Permission;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.http.auth.BearerAuth;
import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.netty.OpsSidecarBuilder;
import dev.outrigger.ops.OptionalRoute;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An operator begins and ends a maintenance on the status page. */
@Tag("slow")
class MaintenancePageTest {

    private static final String REASON = "new disk, ask <i>Ann</i>";

    private final OpsSidecarBuilder builder =
            OpsSidecar.builder("node-1").listen("127.0.0.1", 0).drainDelay(Duration.ZERO);

    @Test
    void aWriterBeginsAndEndsItAndAReaderOnlySeesIt() {
        builder.enable(OptionalRoute.ADMIN_MAINTENANCE)
                .enable(OptionalRoute.ADMIN_TRANSITIONS)
                .auth(BearerAuth.of("reader", "r3ad", Permission.READ).and("ann", "wr1te", Permission.WRITE));
        try (Browser browser = Browser.start();
                OpsSidecar sidecar = builder.start()) {
            browser.open(sidecar.address().getPort());
            signIn(browser, "wr1te");
            assertThat(browser.text("#node")).as("the host has set no version").doesNotContain("unknown");
            browser.lookAt("maintenance-before");
            click(browser, "Begin maintenance");
            browser.type("#maintenance-reason", " \n");
            browser.await(() -> browser.text("dialog").contains("reason: blank"));
            browser.type("#maintenance-reason", REASON);
            assertThat(browser.text("dialog")).doesNotContain("reason: blank");
            browser.lookAt("maintenance-dialog");
            click(browser, "Begin maintenance");

            browser.await(() -> browser.text("#verdict h1").equals("In maintenance"));
            assertThat(browser.text("#verdict p")).contains("Clients that connect directly are not affected");
            assertThat(sidecar.isReady()).isFalse();
            assertThat(browser.text("#facts")).contains("Safe to restart?\nUnknown");
            browser.lookAt("maintenance");

            click(browser, "Sign out");
            signIn(browser, "r3ad");
            assertThat(browser.firstScreen()).contains(REASON).doesNotContain("End maintenance");

            click(browser, "Sign out");
            signIn(browser, "wr1te");
            click(browser, "End maintenance");
            browser.clickOn("dialog .primary");
            browser.await(() -> browser.text("#verdict h1").equals("Healthy"));
            assertThat(sidecar.isReady()).isTrue();
        }
    }

    @Test
    void thePageNeverUsesARouteOfTheHost() {
        builder.route(Route.writing(Method.POST, "/admin/maintenance").handledBy(request -> Response.empty(204)));
        try (Browser browser = Browser.start();
                OpsSidecar sidecar = builder.start()) {
            browser.open(sidecar.address().getPort());

            assertThat(browser.count("#maintenance")).isZero();
        }
    }

    @Test
    void maintenanceHidesNoFault() {
        builder.enable(OptionalRoute.ADMIN_MAINTENANCE)
                .check("disk", CheckOptions.readiness(), () -> HealthResult.unhealthy("read-only"));
        try (Browser browser = Browser.start();
                OpsSidecar sidecar = builder.start()) {
            browser.open(sidecar.address().getPort());
            click(browser, "Begin maintenance");
            browser.type("#maintenance-reason", REASON + "\n");

            browser.await(() -> browser.text("#verdict p").contains("in maintenance"));
            browser.lookAt("maintenance-and-fault");
            assertThat(browser.firstScreen()).contains("Not ready", "read-only", REASON);
        }
    }

    private static void signIn(Browser browser, String token) {
        browser.await(() ->
                browser.count("#token") == 1 && browser.text("#verdict h1").matches("Ready|Not ready"));
        assertThat(browser.firstScreen()).doesNotContain(REASON);
        browser.type("#token", token + "\n");
        browser.await(() -> browser.canClick("Sign out"));
    }

    /** Tries again if the page has just replaced the button. */
    private static void click(Browser browser, String name) {
        browser.await(() -> {
            browser.click(name);
            return true;
        });
    }
}
