package com.winemall.notification.template;

import static java.util.Objects.requireNonNull;

import java.util.List;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.TextNode;

/// Derives the plain text of an email from the elements `content` and `signature` of its HTML. Line
/// breaks within a text are kept, because the merchant's messages have them.
final class PlainText {

    /// Email clients recognise a signature by this line (RFC 3676).
    private static final String BEFORE_SIGNATURE = "\n\n-- \n";

    private static final int LINE = 1;
    private static final int PARAGRAPH = 2;

    private final StringBuilder text = new StringBuilder();

    /// The line feeds that are due if more text follows.
    private int lineFeeds = LINE;

    private PlainText() {}

    static String of(Document email) {
        return within(requireNonNull(email.getElementById("content"), "the layout has no content"))
                + BEFORE_SIGNATURE
                + within(
                        requireNonNull(
                                email.getElementById("signature"), "the layout has no signature"))
                + "\n";
    }

    private static String within(Element element) {
        var plain = new PlainText();
        plain.children(element);
        return plain.text.toString().strip();
    }

    private void children(Element parent) {
        for (var node : parent.childNodes()) {
            if (node instanceof TextNode words) {
                write(words.getWholeText());
            } else if (node instanceof Element element) {
                element(element);
            }
        }
    }

    private void element(Element element) {
        switch (element.normalName()) {
            case "br" -> lineBreak(element);
            case "a" -> link(element);
            case "table" -> table(element);
            case "p" -> {
                begin(PARAGRAPH);
                children(element);
                begin(PARAGRAPH);
            }
            default -> children(element);
        }
    }

    /// A bold value below its label becomes `Label: value`.
    private void lineBreak(Element lineBreak) {
        if (lineBreak.nextSibling() instanceof Element next && next.nameIs("strong")) {
            write(": ");
        } else {
            begin(LINE);
        }
    }

    /// A link becomes the line `Label: address`, unless its label is its address.
    private void link(Element link) {
        var label = link.text();
        var address = link.attr("href");
        if (address.equals(label) || address.equals("mailto:" + label)) {
            write(label);
        } else {
            begin(LINE);
            write(label + ": " + address);
            begin(LINE);
        }
    }

    /// The rows become a list, and those of the foot become lines like `Name: sum`.
    private void table(Element table) {
        var headings = table.getElementsByTag("th");
        for (var section : table.children()) {
            begin(PARAGRAPH);
            for (var row : section.children()) {
                var cells = row.getElementsByTag("td");
                if (!cells.isEmpty()) {
                    write(
                            section.nameIs("tfoot")
                                    ? String.join(": ", cells.eachText())
                                    : item(cells, headings));
                    begin(LINE);
                }
            }
        }
        begin(PARAGRAPH);
    }

    /// Each further cell follows its attribute `data-before`, or else its heading. If the first
    /// cell has several lines, the others go below the item.
    private static String item(List<Element> cells, List<Element> headings) {
        var lines = within(cells.getFirst()).split("\n", -1);
        var item = new StringBuilder("- ").append(lines[0]);
        for (int i = 1; i < cells.size(); i++) {
            var cell = cells.get(i);
            item.append(
                    cell.hasAttr("data-before")
                            ? cell.attr("data-before")
                            : (i == 1 ? ": " : ", ") + headings.get(i).text() + " ");
            item.append(within(cell));
        }
        lines[0] = item.toString();
        return String.join("\n  ", lines);
    }

    /// Begins a line or a paragraph. The white space on both sides of the break is dropped.
    private void begin(int feeds) {
        while (!text.isEmpty() && Character.isWhitespace(text.charAt(text.length() - 1))) {
            text.setLength(text.length() - 1);
        }
        lineFeeds = Math.max(lineFeeds, feeds);
    }

    private void write(String words) {
        if (lineFeeds == 0) {
            text.append(words);
        } else if (!words.isBlank()) {
            text.repeat('\n', lineFeeds).append(words.stripLeading());
            lineFeeds = 0;
        }
    }
}
