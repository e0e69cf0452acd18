package com.winemall.starter.secret;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import io.swagger.v3.oas.annotations.media.Schema;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.deser.jdk.StringDeserializer;

/// A password or token that is redacted from logs and from the `toString` of any record that
/// contains it.
@Schema(type = "string", format = "password")
public record Secret(@JsonValue @JsonDeserialize(using = StringDeserializer.class) String value) {

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public Secret {}

    public static @Nullable String valueOf(@Nullable Secret secret) {
        return secret == null ? null : secret.value;
    }

    @Override
    public String toString() {
        return "(secret)";
    }
}
