package com.winemall.order.settings.forms;

import com.winemall.settings.sections.Section;
import com.winemall.settings.sections.SectionBuilder;
import com.winemall.settings.sections.SettingDefinition;
import com.winemall.starter.web.InvalidField;
import com.winemall.starter.web.ProblemException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The request body of a section. It has each [Setting] of the section without naming it, and
/// declares only the fields that need more than bounds, such as lists and translated texts.
public interface SectionForm<S extends Section> {

    /// Returns the fields of the request that the form does not declare.
    Map<String, JsonNode> settings();

    /// Sets the fields that the form declares.
    ///
    /// @throws ProblemException for a value that their annotations cannot reject
    default void fill(SectionBuilder<S> section, S before) {}

    /// Returns the section as this request changes it.
    ///
    /// @param json the mapper of the API, which converts no text into a number
    /// @throws ProblemException if a value is invalid
    default S applyTo(S before, JsonMapper json) {
        var section = SectionBuilder.from(before);
        List<InvalidField> invalid = new ArrayList<>();
        for (var setting : SettingDefinition.allOf(before.getClass())) {
            var field = "value." + setting.name();
            var value = read(setting, field, json);
            setting.violation(value)
                    .ifPresent(message -> invalid.add(new InvalidField(field, message)));
            if (value != null || setting.isNullable()) {
                section.set(setting.name(), value);
            }
        }
        if (!invalid.isEmpty()) {
            throw ProblemException.invalid(invalid);
        }
        fill(section, before);
        return section.build();
    }

    private @Nullable Object read(SettingDefinition setting, String field, JsonMapper json) {
        var node = settings().get(setting.name());
        try {
            Object value = node == null ? null : json.treeToValue(node, setting.type());
            if (value instanceof String text) {
                return setting.isNullable() ? FormValues.unlessBlank(text) : text.strip();
            }
            return value;
        } catch (JacksonException _) {
            throw ProblemException.invalid(field, "has the wrong type");
        }
    }
}
