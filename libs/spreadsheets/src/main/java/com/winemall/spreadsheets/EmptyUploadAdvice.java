package com.winemall.spreadsheets;

import java.lang.reflect.Type;
import org.jspecify.annotations.Nullable;
import org.springframework.core.MethodParameter;
import org.springframework.http.HttpInputMessage;
import org.springframework.http.converter.HttpMessageConverter;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.servlet.mvc.method.annotation.RequestBodyAdviceAdapter;

/// Rejects an upload of no bytes as an empty file. Spring would report it as an unreadable body.
@ControllerAdvice
class EmptyUploadAdvice extends RequestBodyAdviceAdapter {

    @Override
    public boolean supports(
            MethodParameter parameter,
            Type bodyType,
            Class<? extends HttpMessageConverter<?>> converter) {
        return bodyType == byte[].class && !parameter.isOptional();
    }

    @Override
    public @Nullable Object handleEmptyBody(
            @Nullable Object body,
            HttpInputMessage message,
            MethodParameter parameter,
            Type bodyType,
            Class<? extends HttpMessageConverter<?>> converter) {
        throw SpreadsheetError.EMPTY.problem();
    }
}
