package com.winemall.order.sales.web;

import com.winemall.starter.web.Problem;
import com.winemall.starter.web.ProblemException;
import java.util.Map;
import java.util.UUID;

public interface SaleProblem {

    Problem SALE_NOT_FOUND = new Problem("SALE_NOT_FOUND", 404, "Sale not found");
    Problem NOT_ENOUGH_STOCK =
            new Problem("NOT_ENOUGH_STOCK", 409, "There are too few units in stock for the sale");
    Problem UNITS_PROMISED =
            new Problem("UNITS_PROMISED", 409, "Customers have these units, or were offered them");
    Problem TERMS_PROMISED =
            new Problem("TERMS_PROMISED", 409, "The terms can change only in the entrants' favour");
    Problem WRONG_STATUS =
            new Problem("WRONG_STATUS", 409, "The sale's status does not allow this");
    Problem SALE_NOT_OPEN = new Problem("SALE_NOT_OPEN", 409, "The sale is not open");
    Problem SALE_CLOSED = new Problem("SALE_CLOSED", 409, "The sale has ended");
    Problem SALE_HAS_CUSTOMERS =
            new Problem("SALE_HAS_CUSTOMERS", 409, "Customers have taken part in the sale");
    Problem SALE_STILL_OPEN =
            new Problem("SALE_STILL_OPEN", 409, "The sale may be admitting customers");
    Problem SALE_IS_TARGET_RELEASE =
            new Problem(
                    "SALE_IS_TARGET_RELEASE",
                    409,
                    "The sale is set to receive an allocation's unsold units");
    Problem SOLD_OUT = new Problem("SOLD_OUT", 409, "The sale is sold out");
    Problem ALREADY_ENTERED =
            new Problem("ALREADY_ENTERED", 409, "You have already entered this sale");
    Problem BELOW_MINIMUM =
            new Problem("BELOW_MINIMUM", 409, "The order is below the sale's minimum quantity");
    Problem INELIGIBLE = new Problem("INELIGIBLE", 403, "You cannot take part in this sale");
    Problem INVALID_TICKET =
            new Problem("INVALID_TICKET", 400, "The entry queue ticket is invalid");
    Problem ENTRY_NOT_FOUND = new Problem("ENTRY_NOT_FOUND", 404, "You have not entered this sale");
    Problem SALE_NOT_CLOSED =
            new Problem("SALE_NOT_CLOSED", 409, "The sale has not returned its units yet");
    Problem ALLOCATION_REQUEST_NOT_FOUND =
            new Problem("ALLOCATION_REQUEST_NOT_FOUND", 404, "Request not found");
    Problem ALLOCATION_REQUEST_GRANTED =
            new Problem("ALLOCATION_REQUEST_GRANTED", 409, "The request has been granted");
    Problem GRANTED_MEANWHILE =
            new Problem("GRANTED_MEANWHILE", 409, "The customer has been granted units since");
    Problem CUSTOMER_OWES_PAYMENTS =
            new Problem("CUSTOMER_OWES_PAYMENTS", 409, "The customer has too many unpaid orders");
    Problem NOT_WAITING = new Problem("NOT_WAITING", 404, "You have no waiting entry");

    /// @param bottles the least that this customer has to order now
    static ProblemException belowMinimum(int bottles) {
        return new ProblemException(
                BELOW_MINIMUM,
                "Request at least %d bottles".formatted(bottles),
                Map.of("minimumBottles", bottles));
    }

    static ProblemException notFound(UUID id) {
        return new ProblemException(SALE_NOT_FOUND, "There is no sale with the id " + id);
    }

    static ProblemException ineligible() {
        return new ProblemException(
                INELIGIBLE, "You are not eligible for this sale, or another account of yours is");
    }
}
