package com.winemall.notification.content;

/// Calendar days, which an email writes as "1 day" or "14 days", and never as hours.
public record Days(int count) {}
