package com.winemall.notification.template;

import com.samskivert.mustache.Escapers;
import com.samskivert.mustache.Mustache;
import java.io.Writer;
import java.util.ArrayList;
import java.util.List;

/// Receives what a template writes: the HTML of an email, and its *shape*. The shape is that HTML
/// with a numbered placeholder for each value. Most emails of a kind have the same shape, so what
/// is derived from it can be cached.
final class TemplateOutput extends Writer {

    /// Mustache passes only values to its escaper, and appends its results to the output.
    static final Mustache.Escaper ESCAPER =
            new Mustache.Escaper() {
                @Override
                public String escape(String value) {
                    return Escapers.HTML.escape(value);
                }

                @Override
                public CharSequence escape(CharSequence value) {
                    var raw = value.toString();
                    return new Value(raw, escape(raw));
                }
            };

    /// This character for private use stands on both sides of a placeholder's number.
    private static final char MARK = '\uE000';

    private static final int USUAL_LENGTH = 6_000;

    private final StringBuilder html = new StringBuilder(USUAL_LENGTH);
    private final StringBuilder shape = new StringBuilder(USUAL_LENGTH);
    private final List<String> values = new ArrayList<>();

    String html() {
        return html.toString();
    }

    String shape() {
        return shape.toString();
    }

    /// Puts the values, which are not escaped, into a text that was derived from the shape.
    String fill(String derived) {
        var parts = derived.split(String.valueOf(MARK), -1);
        for (int i = 1; i < parts.length; i += 2) {
            parts[i] = values.get(Integer.parseInt(parts[i]));
        }
        return String.join("", parts);
    }

    /// Equal values have the same number, because [PlainText] compares the label of a link with its
    /// address. A blank value has no placeholder, so that it makes no empty line.
    private void addPlaceholder(String value) {
        var words = value.strip();
        if (words.isEmpty()) {
            return;
        }
        int number = values.indexOf(words);
        if (number < 0) {
            number = values.size();
            values.add(words);
        }
        shape.append(MARK).append(number).append(MARK);
    }

    @Override
    public Writer append(CharSequence text) {
        html.append(text.toString());
        if (text instanceof Value value) {
            addPlaceholder(value.raw());
        } else {
            shape.append(text);
        }
        return this;
    }

    @Override
    public void write(char[] text, int offset, int length) {
        append(new String(text, offset, length));
    }

    @Override
    public void flush() {}

    @Override
    public void close() {}

    /// An escaped value. Its type distinguishes it from the template's own text.
    private record Value(String raw, String escaped) implements CharSequence {

        @Override
        public int length() {
            return escaped.length();
        }

        @Override
        public char charAt(int index) {
            return escaped.charAt(index);
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            return escaped.subSequence(start, end);
        }

        @Override
        public String toString() {
            return escaped;
        }
    }
}
