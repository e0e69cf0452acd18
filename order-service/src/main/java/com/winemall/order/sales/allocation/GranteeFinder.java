package com.winemall.order.sales.allocation;

import com.winemall.contracts.CustomerId;
import com.winemall.order.shop.UserClient;
import com.winemall.order.shop.UserClient.User;
import com.winemall.starter.security.age.AgeCheck;
import com.winemall.starter.web.ProblemException;
import java.util.List;
import org.springframework.stereotype.Component;

/// Finds the customer to whom staff grant units.
@Component
class GranteeFinder {

    private final UserClient users;
    private final AgeCheck age;

    GranteeFinder(UserClient users, AgeCheck age) {
        this.users = users;
        this.age = age;
    }

    /// @param authorization the header with which the staff member's request came
    /// @throws ProblemException unless the address is the confirmed one of a user who may order
    CustomerId find(String email, String authorization) {
        var user =
                users.withEmails(List.of(email.strip()), authorization).stream()
                        .filter(User::emailConfirmed)
                        .findAny()
                        .orElseThrow(() ->
                                ProblemException.invalid(
                                        "email", "must be the confirmed address of a user"));
        age.requireForOrdering(user.adult(), "The customer's age has not been verified");
        return user.id();
    }
}
