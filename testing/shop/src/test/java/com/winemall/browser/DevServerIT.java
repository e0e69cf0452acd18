package com.winemall.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Page;
import com.winemall.shop.Shop;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// `npm run dev` in front of the gateway, whose documents it has to understand.
@Tag("nightly")
class DevServerIT extends ShoppingTest {

    private static final Path FRONTEND = Path.of("../../frontend");
    private static final Path LOG = Path.of("target/vite.log");
    private static final Pattern ADDRESS = Pattern.compile("(http://localhost:\\d+)/vite/");

    private static Process vite;
    private static String viteAddress;

    @BeforeAll
    static void start_vite(Shop shop) throws Exception {
        var install = npm("install --no-save --no-audit --no-fund").start();
        var output = new String(install.getInputStream().readAllBytes(), UTF_8);
        assertThat(install.waitFor()).as(output).isZero();

        var command = npm("run dev").redirectOutput(LOG.toFile());
        command.environment().put("MALL_URL", shop.url().toString());
        command.environment().put("NO_COLOR", "1");
        vite = command.start();
        viteAddress =
                await().atMost(Duration.ofMinutes(1))
                        .until(() -> ADDRESS.matcher(Files.readString(LOG)), Matcher::find)
                        .group(1);
    }

    @AfterAll
    static void stop_vite() {
        if (vite != null) {
            vite.descendants().forEach(ProcessHandle::destroy);
            vite.destroy();
        }
    }

    @BeforeEach
    void log_in() {
        address = viteAddress;
        logInWithForm(merchant.login());
    }

    @Test
    void a_release_comes_with_the_document_and_changes_over_the_web_socket() {
        var release = openRelease(Map.of());
        List<String> requests = new CopyOnWriteArrayList<>();
        page.onRequest(request -> requests.add(request.url()));
        open(release);

        shop.newShopper().enter(release).expect(201);

        assertThat(page.locator(".stock b")).hasText("59");
        assertThat(requests)
                .noneMatch(url -> url.contains("/assets/") || url.endsWith(release.path()));
    }

    @Test
    void the_console_is_loaded_again_when_a_source_is_saved() throws IOException {
        open("/console/dead-letters");
        assertThat(page.locator("h1")).isVisible();
        List<Page> loads = new CopyOnWriteArrayList<>();
        page.onLoad(loads::add);

        Files.setLastModifiedTime(
                FRONTEND.resolve("src/main/web/console/index.tsx"), FileTime.from(Instant.now()));

        page.waitForCondition(() -> !loads.isEmpty());
        assertThat(page.locator("h1")).isVisible();
    }

    private static ProcessBuilder npm(String arguments) {
        return new ProcessBuilder(("npm --ignore-scripts " + arguments).split(" "))
                .directory(FRONTEND.toFile())
                .redirectErrorStream(true);
    }
}
