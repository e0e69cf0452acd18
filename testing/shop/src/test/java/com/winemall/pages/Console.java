package com.winemall.pages;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;

/// Finds the parts that the pages of the console share.
final class Console {

    /// A script that shows all folded texts and the forms of all actions, one below the other.
    static final String SHOW_ALL =
            """
            document.querySelectorAll("details, .action > dialog").forEach((it) => {
              it.open = true;
              it.style.position = "static";
            })
            """;

    private Console() {}

    static Locator menu(Page page, String name) {
        return page.locator("nav.menu a:text-is('%s')".formatted(name));
    }

    static Locator tab(Page page, String name) {
        return page.locator("nav.tabs a:text-is('%s')".formatted(name));
    }

    /// Returns the button that opens the dialog of an action.
    static Locator action(Page page, String title) {
        return page.locator(".action > button").getByText(title);
    }

    /// Opens the dialog of an action, and returns its form.
    static Locator openAction(Page page, String title) {
        var button = action(page, title);
        button.click();
        return button.locator("xpath=../dialog/form");
    }

    static Locator mainAction(Page page) {
        return page.locator("main .button.primary:not(dialog *, [inert] *)");
    }
}
