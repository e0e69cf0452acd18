package com.winemall.notification.announcement;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.UUID;

record AnnouncementId(@JsonValue UUID value) {

    /// Returns the cause of the announcement's emails.
    String cause() {
        return value + "/announcement";
    }

    @Override
    public String toString() {
        return value.toString();
    }
}
