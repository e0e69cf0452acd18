package com.winemall.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/// Gives each test a [Page] in an installed Chromium or Chrome, and fails the test if the browser
/// reports errors. Without a browser the tests are skipped, except in continuous integration
/// (`CI=true`).
public final class Chromium implements ExecutionCondition, ParameterResolver, AfterEachCallback {

    private static final Namespace HERE = Namespace.create(Chromium.class);

    /// Timeout of assertions, for slow machines.
    private static final double TIMEOUT_MILLIS = 30_000;

    /// The first builds no window for each test, and needs far less CPU.
    private static final List<String> NAMES =
            List.of(
                    "chromium-headless-shell",
                    "chromium",
                    "chromium-browser",
                    "google-chrome",
                    "google-chrome-stable");

    /// No connections to Google's servers.
    private static final List<String> ARGUMENTS =
            List.of(
                    "--disable-background-networking",
                    "--disable-component-update",
                    "--disable-sync",
                    "--no-first-run");

    /// The browser reports each failed request as an error. The frontend cannot prevent that.
    private static final Pattern FAILED_REQUESTS =
            Pattern.compile("Failed to load resource: (net::|.* status of (4\\d\\d|503)).*");

    /// Gives the page a virtual authenticator for passkeys, whose user agrees to everything at
    /// once.
    public static void addAuthenticator(Page page) {
        var options =
                """
                {"options": {"protocol": "ctap2", "transport": "internal", "hasResidentKey": true,
                             "hasUserVerification": true, "isUserVerified": true}}
                """;
        var tools = page.context().newCDPSession(page);
        tools.send("WebAuthn.enable");
        tools.send(
                "WebAuthn.addVirtualAuthenticator",
                JsonParser.parseString(options).getAsJsonObject());
    }

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        return installed().isPresent() || "true".equals(System.getenv("CI"))
                ? ConditionEvaluationResult.enabled("there is a browser, or there has to be one")
                : ConditionEvaluationResult.disabled("Install Chromium or Chrome to run this test");
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType().equals(Page.class);
    }

    @Override
    public Page resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return tab(context).page();
    }

    @Override
    public void afterEach(ExtensionContext context) {
        var tab = context.getStore(HERE).remove(Tab.class, Tab.class);
        if (tab != null) {
            tab.page().context().close();
            assertThat(tab.complaints()).isEmpty();
        }
    }

    private static Tab tab(ExtensionContext context) {
        return context.getStore(HERE)
                .computeIfAbsent(Tab.class, _ -> Tab.in(running(context).browser()), Tab.class);
    }

    private static Running running(ExtensionContext context) {
        return context.getRoot()
                .getStore(HERE)
                .computeIfAbsent(Running.class, _ -> Running.start(), Running.class);
    }

    private static Optional<Path> installed() {
        var onPath =
                NAMES.stream()
                        .flatMap(name ->
                                Stream.of(System.getenv("PATH").split(File.pathSeparator))
                                        .map(directory -> Path.of(directory, name)));
        var onMac = Path.of("/Applications/Google Chrome.app/Contents/MacOS/Google Chrome");
        return Stream.concat(onPath, Stream.of(onMac)).filter(Files::isExecutable).findFirst();
    }

    /// The browser of all tests, closed at the end.
    private record Running(Playwright playwright, Browser browser) implements AutoCloseable {

        static Running start() {
            var options =
                    new Playwright.CreateOptions()
                            .setEnv(Map.of("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1"));
            var playwright = Playwright.create(options);
            PlaywrightAssertions.setDefaultAssertionTimeout(TIMEOUT_MILLIS);
            var chromium = installed().orElseThrow(() -> new IllegalStateException("no Chromium"));
            var launch =
                    new BrowserType.LaunchOptions().setExecutablePath(chromium).setArgs(ARGUMENTS);
            return new Running(playwright, playwright.chromium().launch(launch));
        }

        @Override
        public void close() {
            playwright.close();
        }
    }

    /// @param complaints errors and warnings in the browser's console, of all tabs of this customer
    private record Tab(Page page, List<String> complaints) {

        static Tab in(Browser browser) {
            BrowserContext context =
                    browser.newContext(
                            new Browser.NewContextOptions()
                                    .setLocale("en-GB")
                                    // The shop's zone, because times name it in any other.
                                    .setTimezoneId("Asia/Seoul")
                                    .setIgnoreHTTPSErrors(true));
            List<String> complaints = new CopyOnWriteArrayList<>();
            context.onPage(page -> page.onPageError(complaints::add));
            context.onConsoleMessage(message -> {
                boolean isWorse = List.of("error", "warning").contains(message.type());
                if (isWorse && !FAILED_REQUESTS.matcher(message.text()).matches()) {
                    complaints.add(message.text());
                }
            });
            return new Tab(context.newPage(), complaints);
        }
    }
}
