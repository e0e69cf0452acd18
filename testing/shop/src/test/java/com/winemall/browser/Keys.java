package com.winemall.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.util.List;

/// Uses a page with keys alone: the focus moves only by the tab key.
final class Keys {

    private static final int TABS_MAX = 400;

    /// Notes each control that gets the focus and shows it. A radio button stands for its group, in
    /// which the arrow keys move.
    private static final String WATCH =
            """
            () => {
              const hasRing = (it) => it && getComputedStyle(it).outlineStyle !== "none";
              window.reached = new Set();
              addEventListener("keyup", ({ target }) => {
                if (!hasRing(target) && !hasRing(target.closest("label"))) return;
                reached.add(target);
                if (target.type !== "radio") return;
                target.form.querySelectorAll(`[name=${target.name}]`).forEach((it) => reached.add(it));
              });
              window.controls = [...document.querySelectorAll("main *")].filter(
                (it) =>
                  it.checkVisibility() &&
                  !it.closest("[inert], :disabled") &&
                  (it.matches("a, button, input, select, textarea, summary") ||
                    (getComputedStyle(it).cursor === "pointer" && !it.closest("a, button, label, summary"))),
              );
            }
            """;

    private static final String UNREACHED =
            """
            () => controls
              .filter((it) => it.isConnected && !reached.has(it))
              .map((it) => it.outerHTML.slice(0, 150))
            """;

    private final Page page;

    Keys(Page page) {
        this.page = page;
    }

    /// The controls of the page's content that the tab key does not reach, or that do not show the
    /// focus.
    List<?> unreached() {
        page.evaluate(Console.SHOW_ALL);
        page.evaluate(WATCH);
        var unreached = (List<?>) page.evaluate(UNREACHED);
        for (int tabs = 0; tabs < TABS_MAX && !unreached.isEmpty(); tabs++) {
            page.keyboard().press("Tab");
            unreached = (List<?>) page.evaluate(UNREACHED);
        }
        return unreached;
    }

    /// Follows a link, presses a button or unfolds a form.
    void enter(Locator control) {
        press(control, "Enter");
    }

    /// Opens the page's menu of further actions, and chooses one of them.
    void choose(String action) {
        enter(page.locator(".board > header .more-actions > button"));
        enter(Console.moreActions(page).getByText(action));
    }

    void press(Locator control, String key) {
        tabTo(control);
        page.keyboard().press(key);
    }

    void type(Locator field, String text) {
        tabTo(field);
        page.keyboard().type(text);
    }

    /// Sends the form of the field that has the focus.
    void send() {
        page.keyboard().press("Enter");
    }

    private void tabTo(Locator control) {
        var element = control.elementHandle();
        for (int tabs = 0; tabs < TABS_MAX; tabs++) {
            if (element.evaluate("it => it === document.activeElement").equals(true)) {
                return;
            }
            page.keyboard().press("Tab");
        }
        assertThat(control).isFocused();
    }
}
