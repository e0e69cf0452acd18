package com.winemall.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.deque.html.axecore.playwright.AxeBuilder;
import com.google.gson.JsonParser;
import com.microsoft.playwright.CDPSession;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.ReducedMotion;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Checks a page with axe (WCAG 2.2 AA), and whether it fits the screen, keeps still, and prints no
/// text over another.
final class Accessibility {

    private static final int PHONE_WIDTH = 320;

    private static final int COMMON_PHONE_WIDTH = 360;
    private static final int TEXT_PIXELS = 16;
    private static final double LAYOUT_SHIFT_MAX = 0.1;

    /// An init script reaches the browser once. [AxeBuilder#analyze] would send and run axe's 560
    /// KB twice for each page.
    private static final String DEFINE_AXE =
            "window.loadAxe = () => {" + AxeBuilder.getAxeScript() + "\n};";

    /// The elements that violate a rule of axe. Frames are not checked.
    private static final String AXE_VIOLATIONS =
            """
            async () => {
              loadAxe();
              const { violations } = await axe.run(document, {
                runOnly: ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa", "best-practice"],
                resultTypes: ["violations"],
                iframes: false,
              });
              return violations.flatMap(({ id, nodes }) =>
                nodes.map((it) => `${id}: ${it.html} ${it.failureSummary}`));
            }\
            """;

    /// A card far from the viewport has only an estimated height, which its contents may exceed.
    private static final String LAY_OUT =
            "cards => cards.forEach(card => card.style.contentVisibility = 'visible')";

    /// The sum of all shifts since the page was opened.
    private static final String LAYOUT_SHIFT =
            """
            () => {
              const shifts = new PerformanceObserver(() => {});
              shifts.observe({ type: "layout-shift", buffered: true });
              return shifts.takeRecords().reduce((sum, shift) => sum + shift.value, 0);
            }\
            """;

    /// The innermost elements that end beyond the screen, outside of what scrolls by itself.
    private static final String TOO_WIDE =
            """
            () => {
              const beyond = (it) => {
                const clips = getComputedStyle(it).overflowX !== "visible";
                const inner = clips ? [] : [...it.children].flatMap(beyond);
                const { left, width } = it.getBoundingClientRect();
                const end = Math.round(left + Math.max(width, clips ? 0 : it.scrollWidth));
                if (inner.length > 0 || end <= innerWidth) return inner;
                return [`${it.outerHTML.slice(0, 120)} ends at ${end}`];
              };
              return beyond(document.body).slice(0, 5);
            }\
            """;

    /// The pairs of texts that are printed over each other. A line counts with the middle half of
    /// its height, where its letters are, and only as far as no ancestor cuts it off. A fixed or
    /// sticky element is meant to cover others, so its texts are compared only among themselves.
    private static final String OVERLAPS =
            """
            () => {
              const lines = [];
              const range = new Range();
              const within = (a, b) => ({
                left: Math.max(a.left, b.left), right: Math.min(a.right, b.right),
                top: Math.max(a.top, b.top), bottom: Math.min(a.bottom, b.bottom),
              });
              const hasArea = (it) => it.right - it.left > 1 && it.bottom - it.top > 1;
              const collect = (element, clips, layer) => {
                const { overflow, position } = getComputedStyle(element);
                if (["fixed", "sticky"].includes(position)) layer = element;
                if (overflow !== "visible") clips = [...clips, element.getBoundingClientRect()];
                const isShown = element.checkVisibility({ visibilityProperty: true });
                for (const node of element.childNodes) {
                  if (node instanceof Element) collect(node, clips, layer);
                  if (!(isShown && node instanceof Text && node.data.trim())) continue;
                  range.selectNode(node);
                  for (const { left, right, top, bottom, height } of range.getClientRects()) {
                    const line = { left, right, top: top + height / 4, bottom: bottom - height / 4 };
                    lines.push({ ...clips.reduce(within, line), node, layer });
                  }
                }
              };
              // The browser would not lay out the cards that are far from the screen.
              const everything = new CSSStyleSheet();
              everything.replaceSync("* { content-visibility: visible }");
              document.adoptedStyleSheets.push(everything);
              collect(document.body, []);
              document.adoptedStyleSheets.pop();
              return lines.flatMap((a, index) => lines.slice(0, index)
                .filter((b) => a.node !== b.node && a.layer === b.layer && hasArea(within(a, b)))
                .map((b) => `${a.node.data} over ${b.node.data}`)).slice(0, 5);
            }\
            """;

    /// The groups of more than two buttons. The entries of a closed menu are not visible.
    private static final String CROWDED_BUTTONS =
            """
            () => [...document.querySelectorAll(".board > header, .actions")]
              .map((group) => [...group.querySelectorAll(".button")]
                .filter((it) => it.checkVisibility())
                .map((it) => it.textContent))
              .filter((buttons) => buttons.length > 2)\
            """;

    /// The tables that have to be scrolled sideways, and the cells that are so narrow that their
    /// text takes many short lines.
    private static final String CRAMPED_TABLES =
            """
            () => {
              const shown = (selector) =>
                [...document.querySelectorAll(selector)].filter((it) => it.checkVisibility());
              const isCramped = (cell) => {
                const range = new Range();
                range.selectNodeContents(cell);
                const { width, height } = range.getBoundingClientRect();
                const em = parseFloat(getComputedStyle(cell).fontSize);
                return cell.clientWidth < 10 * em && width > 0 && height > 5 * em;
              };
              return [
                ...shown(":has(> table)").filter((it) => it.scrollWidth > it.clientWidth + 1),
                ...shown("tbody > tr > *").filter(isCramped),
              ].map((it) => it.outerHTML.slice(0, 120)).slice(0, 5);
            }\
            """;

    private Accessibility() {}

    /// @param page a logged-in user's page
    static Map<String, Object> violations(
            Page page, String address, List<String> paths, String language, ColorScheme scheme) {
        // Without motion: text that still fades in has too little contrast.
        page.emulateMedia(
                new Page.EmulateMediaOptions()
                        .setColorScheme(scheme)
                        .setReducedMotion(ReducedMotion.REDUCE));
        page.evaluate("language => localStorage.setItem('language', language)", language);
        if (page.evaluate("typeof loadAxe").equals("undefined")) {
            page.addInitScript(DEFINE_AXE);
        }
        Map<String, Object> violations = new LinkedHashMap<>();
        var browser = page.context().newCDPSession(page);
        for (var path : paths) {
            page.setViewportSize(1280, 800);
            page.navigate(address + path);
            assertThat(page.locator("h1")).isVisible();
            assertThat(page.locator("html")).hasAttribute("lang", language);
            var shift = (Number) page.evaluate(LAYOUT_SHIFT);
            // The parts of a page of the console come from several services, each when it can.
            if (shift.doubleValue() > LAYOUT_SHIFT_MAX && !path.startsWith("/console")) {
                violations.put(path + " shifts while it loads", shift);
            }
            if (path.startsWith("/console")) {
                var main = Console.mainAction(page).allTextContents();
                if (main.size() > 1) {
                    violations.put(path + " has several main actions", main);
                }
                var hidden = Console.mainAction(page).and(Console.moreActions(page));
                if (hidden.count() > 0) {
                    violations.put(
                            path + " has its main action in a menu", hidden.allTextContents());
                }
                note(page, CROWDED_BUTTONS, path + " needs a menu for its buttons", violations);
                var folded = page.locator("details:has(form) > summary").allTextContents();
                if (!folded.isEmpty()) {
                    violations.put(path + " folds actions away", folded);
                }
            }
            page.evaluate(Console.SHOW_ALL);
            page.locator(".product-card").evaluateAll(LAY_OUT);
            note(page, AXE_VIOLATIONS, path + " violates rules of axe", violations);
            noteOverlaps(page, path + " on a desktop", violations);
            page.setViewportSize(PHONE_WIDTH, 640);
            var width = page.evaluate("document.documentElement.scrollWidth");
            if (!width.equals(PHONE_WIDTH)) {
                violations.put(path + " is too wide for a phone", page.evaluate(TOO_WIDE));
            }
            noteOverlaps(page, path + " on a phone", violations);
            if (path.startsWith("/console")) {
                note(
                        page,
                        CRAMPED_TABLES,
                        path + " has tables that do not fit a phone",
                        violations);
            }
            page.setViewportSize(COMMON_PHONE_WIDTH, 640);
            setTextSize(browser, 2 * TEXT_PIXELS);
            width = page.evaluate("document.documentElement.scrollWidth");
            if (!width.equals(COMMON_PHONE_WIDTH)) {
                violations.put(path + " is too wide with text at 200 %", page.evaluate(TOO_WIDE));
            }
            noteOverlaps(page, path + " with text at 200 %", violations);
            setTextSize(browser, TEXT_PIXELS);
        }
        return violations;
    }

    static List<String> overlaps(Page page) {
        return ((List<?>) page.evaluate(OVERLAPS)).stream().map(Object::toString).toList();
    }

    private static void noteOverlaps(Page page, String where, Map<String, Object> violations) {
        note(page, OVERLAPS, where + " has overlapping texts", violations);
    }

    /// @param script a script that returns a list of violations
    private static void note(
            Page page, String script, String violation, Map<String, Object> violations) {
        var found = (List<?>) page.evaluate(script);
        if (!found.isEmpty()) {
            violations.put(violation, found);
        }
    }

    /// As in the browser's settings.
    private static void setTextSize(CDPSession browser, int pixels) {
        var sizes = JsonParser.parseString("{\"fontSizes\":{\"standard\":%d}}".formatted(pixels));
        browser.send("Page.setFontSizes", sizes.getAsJsonObject());
    }
}
