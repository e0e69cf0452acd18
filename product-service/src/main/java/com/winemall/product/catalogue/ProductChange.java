package com.winemall.product.catalogue;

import com.winemall.product.wine.NewProduct;
import com.winemall.product.wine.ProductField;
import com.winemall.product.wine.ProductFieldBinder;
import com.winemall.starter.web.InvalidField;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// The changed fields of a product (RFC 7396); absent fields stay as they are. A list replaces the
/// earlier one, and a new price applies to new reservations only.
record ProductChange(ObjectNode fields) {

    /// This field can only be `null`, which ends the display of a price cut.
    static final String PRICE_BEFORE = "priceBefore";

    private static final String VINTAGE = "vintage";
    private static final String NON_VINTAGE = "nonVintage";

    /// Returns the fields that no product could be given. Their values are checked in the changed
    /// product.
    List<InvalidField> violations() {
        List<InvalidField> violations = new ArrayList<>();
        fields.forEachEntry((name, value) -> {
            var reason = violation(name, value);
            if (reason != null) {
                violations.add(new InvalidField(name, reason));
            }
        });
        if (makesBlend() && fields.hasNonNull(VINTAGE)) {
            violations.add(
                    new InvalidField(NON_VINTAGE, "must be false for a wine with a vintage"));
        }
        return violations;
    }

    private static @Nullable String violation(String name, JsonNode value) {
        if (name.equals(PRICE_BEFORE)) {
            return value.isNull() ? null : "can only be emptied";
        }
        var field = ProductField.named(name).filter(ProductField::isChangeable);
        if (field.isEmpty()) {
            return "is unknown or cannot be changed";
        }
        return value.isNull() && !field.get().isRemovable() ? "must not be null" : null;
    }

    /// Returns all fields of the changed product. A wine cannot have a year and be a blend of
    /// several years, so setting one ends the other.
    ObjectNode applyTo(NewProduct product) {
        var changed = ProductFieldBinder.of(product);
        if (makesBlend()) {
            changed.remove(VINTAGE);
        } else if (fields.hasNonNull(VINTAGE)) {
            changed.remove(NON_VINTAGE);
        }
        return changed.setAll(fields);
    }

    boolean endsPriceCut() {
        return fields.has(PRICE_BEFORE);
    }

    /// Whether the change names a field that decides if orders are taken.
    boolean concernsOrders() {
        return fields.has("forSale") || fields.has("status");
    }

    private boolean makesBlend() {
        return fields.path(NON_VINTAGE).booleanValue(false);
    }
}
