package com.winemall.simulators.web;

import java.util.Map;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Changes those fields of a settings record that a request names.
@Component
public class SettingsChange {

    private final JsonMapper json;

    SettingsChange(JsonMapper json) {
        this.json = json;
    }

    /// @throws tools.jackson.core.JacksonException if a field is unknown or has an invalid value
    @SuppressWarnings("unchecked")
    public <T extends Record> T apply(T settings, Map<String, Object> fields) {
        ObjectNode changed = json.valueToTree(settings);
        changed.setAll((ObjectNode) json.valueToTree(fields));
        return (T) json.treeToValue(changed, settings.getClass());
    }
}
