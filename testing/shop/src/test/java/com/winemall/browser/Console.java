package com.winemall.browser;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.WaitForSelectorState;

/// Finds the parts that the pages of the console share.
final class Console {

    /// A script that shows all folded texts, and the forms of all actions one below the other.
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

    /// Returns the button or the link of an action. If it is in a menu, that menu is opened.
    static Locator action(Page page, String title) {
        return revealed(
                page.locator(".action > button, .more-actions > div > .button").getByText(title));
    }

    /// Waits for a button, and opens its menu if that hides it.
    static Locator revealed(Locator button) {
        button.waitFor(new Locator.WaitForOptions().setState(WaitForSelectorState.ATTACHED));
        if (button.isHidden()) {
            button.locator("xpath=ancestor::*[@class='more-actions']/button").click();
        }
        return button;
    }

    /// Returns the entries of the page's menus of further actions, whether they are open or not.
    static Locator moreActions(Page page) {
        return page.locator(".more-actions > div .button:not(dialog *)");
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
