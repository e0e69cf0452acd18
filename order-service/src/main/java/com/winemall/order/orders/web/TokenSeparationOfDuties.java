package com.winemall.order.orders.web;

import com.winemall.contracts.CustomerId;
import com.winemall.order.orders.SeparationOfDuties;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ProblemException;
import com.winemall.tokens.Role;
import org.springframework.stereotype.Component;

/// Identifies the caller by the access token of the request.
@Component
public class TokenSeparationOfDuties implements SeparationOfDuties {

    @Override
    public boolean barsCallerFrom(CustomerId customer) {
        return Caller.currentStaff()
                .filter(it -> !it.has(Role.ADMIN))
                .filter(it -> customer.equals(it.id()))
                .isPresent();
    }

    @Override
    public void requireNotBarredFrom(CustomerId customer) {
        if (barsCallerFrom(customer)) {
            throw new ProblemException(
                    OrderProblem.OWN_ORDER,
                    "The order belongs to you; ask a colleague or an administrator");
        }
    }
}
