package com.winemall.user.staff;

import java.util.Optional;
import java.util.UUID;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.Query;
import org.springframework.data.repository.Repository;

/// The invitations, by the id of the invited user. They need no locks of their own, because they
/// change only under [com.winemall.user.domain.LastAdministratorGuard#lock()]. Only
/// [AccountRecovery] deletes them without it, which makes a concurrent acceptance fail.
public interface StaffInvitationRepository extends Repository<StaffInvitation, UUID> {

    Optional<StaffInvitation> findOneById(UUID customerId);

    StaffInvitation saveAndFlush(StaffInvitation invitation);

    void delete(StaffInvitation invitation);

    void deleteAll();

    /// @return how many invitations were deleted
    long deleteByCustomerId(UUID customerId);

    /// A derived query would load the invitations first, and then fail for one that was accepted
    /// meanwhile.
    @Modifying
    @Query("delete from StaffInvitation where invitedBy = :administratorId")
    void deleteByInvitedBy(UUID administratorId);

    void flush();
}
