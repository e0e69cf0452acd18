package com.winemall.user.staff;

import com.winemall.tokens.Role;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// An active or invited staff member.
///
/// @param id the user ID
/// @param email the email address
/// @param name the staff member's name
/// @param role the current or offered role
/// @param status whether the user is invited or active
/// @param twoFactor true in the staff list if two-factor authentication is enabled; otherwise
///   absent
record StaffMember(
        UUID id, String email, String name, Role role, Status status, @Nullable Boolean twoFactor) {

    enum Status {
        INVITED,
        ACTIVE
    }
}
