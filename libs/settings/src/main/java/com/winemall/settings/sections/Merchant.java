package com.winemall.settings.sections;

import com.winemall.settings.law.ConsumerLaw;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The seller's business details, shown on every page and in every email. All fields are absent in
/// a new shop.
///
/// @param name the seller's legal name
/// @param representative the business's legal representative
/// @param address the business address
/// @param phone the contact phone number
/// @param email the contact email address
/// @param businessNumber the business registration number
/// @param mailOrderNumber the Korean mail-order registration number
public record Merchant(
        @Nullable String name,
        @Setting(max = "100", property = "winemall.merchant.representative")
                @Nullable String representative,
        @Setting(max = "300", property = "winemall.merchant.address") @Nullable String address,
        @Setting(max = "40", property = "winemall.merchant.phone") @Nullable String phone,
        @Nullable String email,
        @Setting(max = "60", property = "winemall.merchant.business-number")
                @Nullable String businessNumber,
        @Setting(max = "60", property = "winemall.merchant.mail-order-number")
                @Nullable String mailOrderNumber)
        implements Section {

    /// Returns the names of the legally required business details that are missing.
    public List<String> missing(ConsumerLaw law) {
        List<String> missing = new ArrayList<>();
        addIfMissing(missing, "name", name);
        addIfMissing(missing, "address", address);
        addIfMissing(missing, "phone", phone);
        addIfMissing(missing, "email", email);
        if (law.isKorean()) {
            addIfMissing(missing, "representative", representative);
            addIfMissing(missing, "businessNumber", businessNumber);
            addIfMissing(missing, "mailOrderNumber", mailOrderNumber);
        }
        return missing;
    }

    private static void addIfMissing(List<String> missing, String name, @Nullable String value) {
        if (value == null || value.isBlank()) {
            missing.add(name);
        }
    }
}
