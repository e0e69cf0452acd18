package com.winemall.settings;

import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Reads the document that order-service publishes. It is the JSON of [ShopSettings] with only the
/// sections that the merchant has saved.
public final class SavedSettings {

    private static final JsonMapper JSON = JsonMapper.shared();

    private SavedSettings() {}

    /// Returns the settings in force. A section that was never saved has its default, and so has a
    /// field that was added after its section was saved. No value is checked against its bounds.
    ///
    /// @throws tools.jackson.core.JacksonException if the text is not such a document
    public static ShopSettings read(String document, ShopSettings initial) {
        var saved = JSON.readValue(document, ObjectNode.class);
        ObjectNode all = JSON.valueToTree(initial);
        all.set("version", saved.required("version"));
        saved.forEachEntry((name, value) -> {
            if (value instanceof ObjectNode fields && all.get(name) instanceof ObjectNode section) {
                section.setAll(fields);
            } else if (!value.isNull()) {
                all.set(name, value);
            }
        });
        return JSON.treeToValue(all, ShopSettings.class);
    }
}
