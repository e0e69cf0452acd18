package com.winemall.starter.web.input;

import org.springframework.http.MediaType;
import org.springframework.http.converter.json.JacksonJsonHttpMessageConverter;
import tools.jackson.databind.DeserializationFeature;

/// Marks a request body that moves money or stock. Unknown fields are rejected, including in nested
/// records. If a misspelt `quantity` were ignored, the request would succeed with an unintended
/// effect.
public interface StrictBody {

    /// Makes the converter apply this rule to all records that implement this interface.
    static void register(JacksonJsonHttpMessageConverter converter) {
        var mapper =
                converter
                        .getMapper()
                        .rebuild()
                        .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                        .build();
        converter.registerMappersForType(
                StrictBody.class, mappers -> mappers.put(MediaType.APPLICATION_JSON, mapper));
    }
}
