package com.winemall.order.banktransfers.files;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/// One part of a statement as a tree. The whole document would take ten times its size of the heap.
///
/// @param currency the attribute `Ccy` of an amount; empty for other elements
record XmlElement(String name, String currency, String text, List<XmlElement> children) {

    /// This is enough for a batch with the most transfers that a file may have.
    private static final int ELEMENTS_MAX = BankStatement.ITEMS_MAX * 50;

    /// Reads the element at whose start the reader stands, up to its end.
    static XmlElement read(XMLStreamReader xml) throws XMLStreamException {
        return new TreeReader(xml).element();
    }

    /// @param path the names of nested elements, such as `RmtInf/Ustrd`
    Stream<XmlElement> all(String path) {
        var found = Stream.of(this);
        for (var step : path.split("/", -1)) {
            found = found.flatMap(it -> it.children.stream()).filter(it -> it.name.equals(step));
        }
        return found;
    }

    /// Returns the texts that are not empty, in the order of the paths.
    Stream<String> texts(String... paths) {
        return Stream.of(paths)
                .flatMap(this::all)
                .map(XmlElement::text)
                .filter(it -> !it.isEmpty());
    }

    /// Returns an empty text if none of the paths has one.
    String first(String... paths) {
        return texts(paths).findFirst().orElse("");
    }

    private static final class TreeReader {

        private final XMLStreamReader xml;
        private int elements;

        TreeReader(XMLStreamReader xml) {
            this.xml = xml;
        }

        /// The parser limits the depth of this recursion.
        XmlElement element() throws XMLStreamException {
            if (++elements > ELEMENTS_MAX) {
                throw StatementError.TOO_MANY_TRANSFERS.problem();
            }
            var name = xml.getLocalName();
            var currency = Objects.requireNonNullElse(xml.getAttributeValue(null, "Ccy"), "");
            var text = new StringBuilder();
            List<XmlElement> children = new ArrayList<>();
            while (xml.next() != XMLStreamConstants.END_ELEMENT) {
                if (xml.isStartElement()) {
                    children.add(element());
                } else if (xml.isCharacters()) {
                    text.append(xml.getText());
                }
            }
            return new XmlElement(name, currency, text.toString().strip(), List.copyOf(children));
        }
    }
}
