package com.winemall.product;

import com.winemall.starter.web.Problem;
import com.winemall.starter.web.ProblemException;

public interface ProductProblem {

    Problem PRODUCT_NOT_FOUND = new Problem("PRODUCT_NOT_FOUND", 404, "Product not found");

    Problem STOCK_HELD = new Problem("STOCK_HELD", 409, "These bottles are held for orders");

    Problem PRODUCT_ORDERED =
            new Problem("PRODUCT_ORDERED", 409, "Customers have ordered the product");
    Problem PRODUCT_IN_SALE = new Problem("PRODUCT_IN_SALE", 409, "A sale has the product");
    Problem PRODUCT_OFFERED_OR_ORDERED =
            new Problem(
                    "PRODUCT_OFFERED_OR_ORDERED",
                    409,
                    "The vintage and the size of this wine cannot change");
    Problem PRODUCT_AT_SUPPLIER =
            new Problem(
                    "PRODUCT_AT_SUPPLIER",
                    409,
                    "The product was ordered from or delivered by the supplier");
    Problem SALE_NOT_PLANNED =
            new Problem("SALE_NOT_PLANNED", 409, "No such sale is planned or open for this wine");
    Problem TOO_MANY_PHOTOS = new Problem("TOO_MANY_PHOTOS", 409, "The wine has too many photos");
    Problem IMPORT_RUNNING = new Problem("IMPORT_RUNNING", 409, "Another wine import is running");
    Problem DAY_HAS_FILE = new Problem("DAY_HAS_FILE", 409, "The day has another sales file");
    Problem COUNTED_THAT_DAY =
            new Problem("COUNTED_THAT_DAY", 409, "A wine was counted on the day of a row");
    Problem PRICE_CHANGE_NOT_FOUND =
            new Problem("PRICE_CHANGE_NOT_FOUND", 404, "Price change not found");
    Problem PRICE_CHANGE_NOT_APPLIED =
            new Problem("PRICE_CHANGE_NOT_APPLIED", 409, "The price change is only a preview");
    Problem DISCOUNT_RULE_NOT_FOUND =
            new Problem("DISCOUNT_RULE_NOT_FOUND", 404, "Discount rule not found");
    Problem MIXED_CASE_NOT_FOUND = new Problem("MIXED_CASE_NOT_FOUND", 404, "Mixed case not found");
    Problem BAD_SIGNATURE = new Problem("BAD_SIGNATURE", 401, "The signature is invalid");

    static ProblemException importRunning() {
        return new ProblemException(IMPORT_RUNNING, "Wait until it has ended, or stop it");
    }

    static ProblemException notFound(Object id) {
        return new ProblemException(PRODUCT_NOT_FOUND, "There is no product with the id " + id);
    }
}
