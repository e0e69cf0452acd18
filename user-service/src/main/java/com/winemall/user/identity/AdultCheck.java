package com.winemall.user.identity;

import com.winemall.contracts.CustomerId;
import com.winemall.settings.installation.ProviderStatus;
import java.util.Map;

/// An agency that identifies people by their phone or a certificate.
public interface AdultCheck {

    /// Returns the parameters that the user's browser needs to open the agency's window. They are
    /// empty for the simulator, where a page of the shop replaces that window.
    Map<String, String> window(CustomerId user);

    /// Returns within seconds.
    ///
    /// @param token the token that the agency gave the user's browser
    Result identify(CustomerId user, String token);

    /// Tests the connection to the agency and the shop's key, without identifying a person.
    ProviderStatus probe();

    sealed interface Result {

        /// @param person an identifier that is the same wherever this person is identified. In
        ///   Korea that is the CI (connecting information), not the site-specific DI
        record Identified(String person, int yearOfBirth) implements Result {}

        /// The agency does not know the token, or gave it to another user.
        record UnknownToken() implements Result {}

        /// The person used a certificate that does not reveal their identity. Another certificate
        /// may work.
        record Incomplete() implements Result {}

        /// The agency did not respond; trying again may help.
        record NoResponse() implements Result {}
    }
}
