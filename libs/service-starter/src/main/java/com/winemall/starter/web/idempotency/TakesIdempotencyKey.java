package com.winemall.starter.web.idempotency;

import com.winemall.starter.web.ProblemCodes;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.enums.ParameterIn;
import io.swagger.v3.oas.annotations.media.Schema;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Adds the header and its problem codes to the OpenAPI document, for a controller method that uses
/// [IdempotencyService].
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
@ProblemCodes({"409 REQUEST_IN_PROGRESS", "422 IDEMPOTENCY_KEY_REUSED"})
@Parameter(
        name = IdempotencyKey.HEADER,
        in = ParameterIn.HEADER,
        description = "A unique key that makes the request safe to retry.",
        schema = @Schema(type = "string", minLength = 1, maxLength = IdempotencyKey.LENGTH_MAX))
public @interface TakesIdempotencyKey {}
