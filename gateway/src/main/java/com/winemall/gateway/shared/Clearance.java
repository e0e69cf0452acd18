package com.winemall.gateway.shared;

import com.winemall.gateway.authentication.AccessToken;
import org.jspecify.annotations.Nullable;
import org.springframework.security.oauth2.jwt.Jwt;

/// All that the [SharedAnswers] ask about a reader. Readers with the same clearance may read the
/// same answers, so they can share a document.
public enum Clearance {
    VISITOR,
    MEMBER,
    /// A member who has passed the age check, or one of the staff.
    ADULT;

    /// @param reader a verified token; null for a visitor who is not logged in
    public static Clearance of(@Nullable Jwt reader) {
        if (reader == null) {
            return VISITOR;
        }
        return Boolean.TRUE.equals(reader.getClaims().get("adult")) || AccessToken.isOfStaff(reader)
                ? ADULT
                : MEMBER;
    }
}
