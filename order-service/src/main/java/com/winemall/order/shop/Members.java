package com.winemall.order.shop;

import com.winemall.contracts.CustomerId;
import java.util.Collection;
import java.util.List;

/// The members of the shop, as staff may see them. Only user-service stores their addresses.
public interface Members {

    /// Unknown addresses are left out. Case is ignored.
    ///
    /// @param authorization the header of the operator's own request
    List<Member> withEmails(Collection<String> emails, String authorization);

    /// Former customers are left out.
    List<Member> withIds(Collection<CustomerId> ids, String authorization);

    record Member(
            CustomerId id, String email, String name, boolean emailConfirmed, boolean adult) {}
}
