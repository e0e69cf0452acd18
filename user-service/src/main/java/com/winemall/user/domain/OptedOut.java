package com.winemall.user.domain;

import java.util.List;

/// An in-process event: these addresses must get no marketing until their owners ask again.
/// Listeners run in the same transaction.
public record OptedOut(List<EmailAddress> addresses) {

    public static OptedOut of(List<User> users) {
        return new OptedOut(users.stream().map(it -> new EmailAddress(it.email())).toList());
    }
}
