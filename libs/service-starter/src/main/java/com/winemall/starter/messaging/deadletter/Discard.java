package com.winemall.starter.messaging.deadletter;

import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.Size;

/// A request to discard a dead letter.
///
/// @param reason why the message is discarded
public record Discard(@NotBlank @Size(max = 500) String reason) {}
