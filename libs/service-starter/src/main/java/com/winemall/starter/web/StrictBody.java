package com.winemall.starter.web;

import org.springframework.http.MediaType;
import org.springframework.http.converter.json.JacksonJsonHttpMessageConverter;
import tools.jackson.databind.DeserializationFeature;

/// The body of a request that moves money or bottles. A field that the record, or a record within
/// it, does not have is refused. If a misspelt `quantity` were ignored, the call would succeed and
/// do something else than its caller meant.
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
