package dev.outrigger.example.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.deque.html.axecore.results.Rule;
import com.deque.html.axecore.selenium.AxeBuilder;
import dev.outrigger.testing.Programs;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.logging.Level;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.openqa.selenium.By;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.StaleElementReferenceException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.interactions.Actions;
import org.openqa.selenium.logging.LogType;
import org.openqa.selenium.logging.LoggingPreferences;

/** Chromium without a window. Without it a test is skipped, or fails if the environment variable {@code REQUIRE_TEST_CLIENTS} is {@code true}. */
public final class Browser implements AutoCloseable {

    private static final Path SCREENSHOTS = Path.of("target/screenshots");
    private static final Pattern REQUEST = Pattern.compile(
            "\"method\":\"Network\\.requestWillBeSent\".*?\"request\":\\{.*?\"url\":\"([a-z]+:[^\"]*)\"");

    /** Returns the text that somebody sees who neither scrolls nor clicks. */
    private static final String VISIBLE_TEXT = """
            const words = [];
            const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
            while (texts.nextNode()) {
                const range = document.createRange();
                range.selectNodeContents(texts.currentNode);
                const box = range.getBoundingClientRect();
                const shown = texts.currentNode.parentElement.checkVisibility({ opacityProperty: true, visibilityProperty: true });
                if (shown && box.width > 0 && box.top >= 0 && box.bottom <= innerHeight && box.left >= 0 && box.right <= innerWidth) {
                    words.push(texts.currentNode.data.trim());
                }
            }
            return words.join(' ').replace(/\\s+/g, ' ');
            """;

    private final ChromeDriver driver;

    private Browser(ChromeDriver driver) {
        this.driver = driver;
    }

    /** Starts the browser. */
    public static Browser start() {
        ChromeDriverService service = new ChromeDriverService.Builder()
                .usingDriverExecutable(program("chromedriver"))
                .usingAnyFreePort()
                .build();
        ChromeOptions options = new ChromeOptions();
        options.setBinary(program("chromium"));
        options.addArguments(
                "--headless=new",
                "--disable-gpu",
                "--disable-quic",
                "--no-first-run",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-sync",
                "--hide-scrollbars");
        if (System.getProperty("user.name").equals("root")) {
            options.addArguments("--no-sandbox"); // Chromium refuses to start as root with one
        }
        LoggingPreferences logs = new LoggingPreferences();
        logs.enable(LogType.BROWSER, Level.ALL);
        logs.enable(LogType.PERFORMANCE, Level.ALL);
        options.setCapability("goog:loggingPrefs", logs);
        return new Browser(new ChromeDriver(service, options));
    }

    private static File program(String name) {
        return new File(Programs.path(name));
    }

    /** Uses another screen from now on. */
    public void use(Screen screen) {
        driver.executeCdpCommand(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", screen.width(), "height", screen.height(), "deviceScaleFactor", 1, "mobile", false));
        Map<String, String> colours = Map.of("name", "prefers-color-scheme", "value", screen.dark() ? "dark" : "light");
        driver.executeCdpCommand("Emulation.setEmulatedMedia", Map.of("features", List.of(colours)));
    }

    /** Opens the page of a sidecar at a port of loopback, and waits for its verdict. */
    public void open(int port) {
        driver.get("http://127.0.0.1:" + port + "/");
        await(() -> !text("#verdict h1").equals("Loading…"));
    }

    /** Leaves the page, which would go on polling, and forgets its requests and messages. */
    public void leave() {
        driver.get("about:blank");
        consoleMessages();
        requests();
    }

    /** Loads the page again, with the same view. */
    public void reload() {
        driver.navigate().refresh();
    }

    /** Shows times in another zone from now on. */
    public void useTimeZone(String zone) {
        driver.executeCdpCommand("Emulation.setTimezoneOverride", Map.of("timezoneId", zone));
    }

    /** Runs a script in the page, and returns its result as text. */
    public String run(String script) {
        return String.valueOf(driver.executeScript(script));
    }

    /** Returns how many elements a selector finds. */
    public int count(String selector) {
        return Integer.parseInt(String.valueOf(
                driver.executeScript("return document.querySelectorAll(arguments[0]).length", selector)));
    }

    /** Clicks on the first element that a selector finds. */
    public void clickOn(String selector) {
        driver.findElement(By.cssSelector(selector)).click();
    }

    /** Checks that the view has no barriers and fits a phone and a desktop, and saves a screenshot of each. */
    public void lookAt(String name) {
        for (Screen screen : List.of(new Screen(360, 1_100, false), Screen.DESKTOP)) {
            use(screen);
            screenshot(name + "-" + screen);
            assertThat(scrollsSideways())
                    .as(name + " scrolls sideways at " + screen)
                    .isFalse();
        }
        assertThat(barriers()).as(name).isEmpty();
    }

    /** Waits until something is true. */
    public void await(Callable<Boolean> condition) {
        Awaitility.await()
                .pollInterval(Duration.ofMillis(50))
                .ignoreExceptions() // the page replaces its elements while they are read
                .until(condition);
    }

    /** Returns the text that can be read on the first screen, in one line. */
    public String firstScreen() {
        return String.valueOf(driver.executeScript(VISIBLE_TEXT));
    }

    /** Returns the text of the first element that a selector finds. */
    public String text(String selector) {
        return driver.findElement(By.cssSelector(selector)).getText();
    }

    /** Clicks on the element with a text or an accessible name. A refresh of the page may replace it just before the click. */
    public void click(String name) {
        Awaitility.await()
                .pollInSameThread()
                .ignoreException(StaleElementReferenceException.class)
                .untilAsserted(() -> element(name).click());
    }

    /** Returns the link or the button with a text or an accessible name. */
    private WebElement element(String name) {
        String within = count("dialog") > 0 ? "//dialog" : "";
        return driver.findElement(By.xpath(within + "//*[self::a or self::button][normalize-space()='" + name
                + "' or @aria-label='" + name + "']"));
    }

    /** Tells whether a link or a button can be clicked. */
    public boolean canClick(String name) {
        return element(name).isEnabled();
    }

    /** Types a text into an element. */
    public void type(String selector, String text) {
        driver.findElement(By.cssSelector(selector)).sendKeys(text);
    }

    /** Presses keys on the element that has the focus. */
    public void press(CharSequence... keys) {
        new Actions(driver).sendKeys(keys).perform();
    }

    /** Has the page create a link, and tells whether that has an address. */
    public boolean linksTo(String address) {
        return Boolean.TRUE.equals(driver.executeScript(
                "return import('/page/dom.js').then(dom => dom.h('a', { href: arguments[0] }).hasAttribute('href'))",
                address));
    }

    /** Returns when the page was painted first, after its address was opened. */
    public Duration firstPaint() {
        Object millis = driver.executeScript(
                "return Math.round(performance.getEntriesByName('first-contentful-paint')[0].startTime)");
        return Duration.ofMillis(((Number) millis).longValue());
    }

    /** Tells whether the page is wider than the screen, or its dialog wider than its box. */
    public boolean scrollsSideways() {
        return Boolean.TRUE.equals(
                driver.executeScript(
                        "return [...document.querySelectorAll('html, dialog')].some(box => box.scrollWidth > box.clientWidth)"));
    }

    /** Returns what the console says since the last call, violations of the content security policy included. */
    public List<String> consoleMessages() {
        return driver.manage().logs().get(LogType.BROWSER).getAll().stream()
                .map(entry -> entry.getLevel() + " " + entry.getMessage())
                .toList();
    }

    /** Returns the addresses that the page has asked since the last call. */
    public List<String> requests() {
        List<String> addresses = new ArrayList<>();
        driver.manage().logs().get(LogType.PERFORMANCE).forEach(entry -> {
            Matcher request = REQUEST.matcher(entry.getMessage());
            if (request.find()) {
                addresses.add(request.group(1));
            }
        });
        return addresses;
    }

    /** Returns the serious and critical findings of axe-core. */
    public List<String> barriers() {
        return new AxeBuilder()
                .analyze(driver).getViolations().stream()
                        .filter(rule -> List.of("serious", "critical").contains(rule.getImpact()))
                        .map(Browser::describe)
                        .toList();
    }

    private static String describe(Rule rule) {
        return rule.getId() + ": " + rule.getHelp() + " "
                + rule.getNodes().stream().map(node -> node.getHtml()).toList();
    }

    /** Saves what is on the screen as {@code target/screenshots/NAME.png}. */
    public byte[] screenshot(String name) {
        try {
            byte[] image = driver.getScreenshotAs(OutputType.BYTES);
            Files.createDirectories(SCREENSHOTS);
            Files.write(SCREENSHOTS.resolve(name + ".png"), image);
            return image;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        driver.quit();
    }
}
