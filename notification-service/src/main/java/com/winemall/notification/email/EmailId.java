package com.winemall.notification.email;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.UUID;

/// Id of the row in `email`, sent along as the header `X-WineMall-Email-Id`.
public record EmailId(@JsonValue UUID value) {

    @Override
    public String toString() {
        return value.toString();
    }
}
