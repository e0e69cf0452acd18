package com.winemall.order.ordering.web;

import com.winemall.order.core.Fulfilment;
import com.winemall.order.core.FulfilmentSettings;
import com.winemall.order.core.StoreId;
import com.winemall.starter.web.ProblemException;
import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.text.Normalizer;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// How a new order is to reach its customer.
record NewFulfilment(
        @NotNull Fulfilment.Type type, @Nullable UUID storeId, @Nullable @Valid Address address) {

    /// @param path of this object in the request's body, with a dot at its end if there is one
    /// @throws ProblemException if it is incomplete, the shop does not offer it, or has no such
    ///   store
    Fulfilment resolve(FulfilmentSettings settings, String path) {
        if ((type == Fulfilment.Type.DELIVERY) != (address != null)) {
            throw ProblemException.invalid(
                    path + "address", "must be given for DELIVERY, and only then");
        }
        if (type == Fulfilment.Type.DELIVERY && storeId != null) {
            throw ProblemException.invalid(path + "storeId", "must be absent for DELIVERY");
        }
        if (!settings.offers(type)) {
            throw new ProblemException(
                    OrderProblem.FULFILMENT_NOT_POSSIBLE,
                    switch (type) {
                        case PICKUP -> "Orders cannot be collected here: choose DELIVERY";
                        case DELIVERY -> "This shop does not deliver: choose PICKUP in a store";
                    });
        }
        if (address != null) {
            return Fulfilment.delivery(address.normalized());
        }
        return settings.store(storeId == null ? null : new StoreId(storeId))
                .map(store -> Fulfilment.pickup(store.id()))
                .orElseThrow(() -> unknownStore(path + "storeId"));
    }

    static ProblemException unknownStore(String field) {
        return ProblemException.invalid(field, "must be the id of a store in GET /api/stores");
    }

    @Schema(name = "NewAddress")
    record Address(
            @NotBlank @Size(max = 100) String recipient,
            @NotBlank @Size(max = 40) String phone,
            @NotBlank @Size(max = 20) String postalCode,
            @NotBlank @Size(max = 200) String line1,
            @Nullable @Size(max = 200) String line2,
            @NotNull @Pattern(regexp = "[A-Z]{2}", message = "must be two capital letters: KR")
                    String country) {

        Fulfilment.Address normalized() {
            return new Fulfilment.Address(
                    normal(recipient),
                    normal(phone),
                    normal(postalCode),
                    normal(line1),
                    line2 == null || line2.isBlank() ? null : normal(line2),
                    country);
        }

        private static String normal(String text) {
            return Normalizer.normalize(text.strip(), Normalizer.Form.NFC);
        }
    }
}
