package com.winemall.order.orders.placement;

import com.winemall.contracts.CustomerId;
import com.winemall.order.orders.SeparationOfDuties;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.web.OrderProblem;
import com.winemall.order.shop.UserClient;
import com.winemall.starter.security.age.AgeCheck;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ProblemException;
import jakarta.servlet.http.HttpServletRequest;
import java.util.List;
import org.springframework.http.HttpHeaders;
import org.springframework.stereotype.Component;

/// Turns a request of staff into a customer's order, which is then placed or quoted.
@Component
class StaffOrderFactory {

    private final UserClient users;
    private final SeparationOfDuties duties;
    private final AgeCheck age;
    private final NewOrderFactory orderFactory;

    StaffOrderFactory(
            UserClient users,
            SeparationOfDuties duties,
            AgeCheck age,
            NewOrderFactory orderFactory) {
        this.users = users;
        this.duties = duties;
        this.age = age;
        this.orderFactory = orderFactory;
    }

    /// Checks the request, and that this member of staff may act for the customer.
    UserClient.User findCustomer(CustomerId customer, HttpServletRequest request, NewOrder body) {
        body.requireOneLineToBackorder();
        if (body.confirmedAge() != null) {
            throw ProblemException.invalid(
                    "confirmedAge", "must be absent: the customer confirms the age when paying");
        }
        if (body.termsVersion() != null) {
            throw ProblemException.invalid(
                    "termsVersion", "must be absent: the customer accepts the terms when paying");
        }
        duties.requireNotBarredFrom(customer);
        return users
                .withIds(List.of(customer), request.getHeader(HttpHeaders.AUTHORIZATION))
                .stream()
                .findAny()
                .orElseThrow(() ->
                        new ProblemException(
                                OrderProblem.CUSTOMER_NOT_FOUND,
                                "There is no customer " + customer));
    }

    /// Staff cannot vouch for the age of a customer on the phone; only the agency's age check
    /// counts.
    Order buildOrder(Caller staff, UserClient.User user, NewOrder body) {
        age.requireForOrdering(user.adult(), "The customer has to pass the age check first");
        var mailboxHash =
                body.promoCode() == null ? null : users.confirmedEmailOf(user.id()).mailboxHash();
        return orderFactory.buildOrder(
                body,
                user.id(),
                mailboxHash,
                user.groups(),
                new Order.Staff(staff.id(), staff.name()));
    }
}
