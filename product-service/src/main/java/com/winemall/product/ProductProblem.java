package com.winemall.product;

import com.winemall.starter.web.Problem;
import com.winemall.starter.web.ProblemException;

public interface ProductProblem {

    Problem PRODUCT_NOT_FOUND = new Problem("PRODUCT_NOT_FOUND", 404, "Product not found");
    Problem UNREADABLE_PHOTO =
            new Problem("UNREADABLE_PHOTO", 422, "The shop cannot use this photo");
    Problem STOCK_HELD = new Problem("STOCK_HELD", 409, "These bottles are held for orders");

    Problem PRODUCT_ORDERED =
            new Problem("PRODUCT_ORDERED", 409, "Customers have ordered the product");
    Problem PRODUCT_IN_EVENT = new Problem("PRODUCT_IN_EVENT", 409, "A sale event has the product");
    Problem PRODUCT_AT_FACTORY =
            new Problem(
                    "PRODUCT_AT_FACTORY",
                    409,
                    "The factory was asked for the product, or has delivered it");
    Problem EVENT_NOT_PLANNED =
            new Problem(
                    "EVENT_NOT_PLANNED",
                    409,
                    "No such sale event is planned or open for this wine");
    Problem BAD_SIGNATURE = new Problem("BAD_SIGNATURE", 401, "The signature is invalid");

    static ProblemException notFound(Object id) {
        return new ProblemException(PRODUCT_NOT_FOUND, "There is no product with the id " + id);
    }
}
