package com.winemall.notification.announcement;

import jakarta.persistence.LockModeType;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.springframework.data.domain.Pageable;
import org.springframework.data.jpa.repository.Lock;
import org.springframework.data.repository.Repository;

/// The announcements. [AnnouncementJob] leases those that are due with SQL.
public interface AnnouncementRepository extends Repository<Announcement, UUID> {

    Optional<Announcement> findOneById(UUID id);

    /// Locks the row until the transaction ends.
    @Lock(LockModeType.PESSIMISTIC_WRITE)
    Optional<Announcement> findLockedById(UUID id);

    List<Announcement> findByOrderByIdDesc(Pageable page);

    List<Announcement> findByIdLessThanOrderByIdDesc(UUID after, Pageable page);

    List<Announcement> findByStatusAndSendAtLessThanEqualOrderBySendAt(
            Announcement.Status status, Instant time);

    long count();

    Announcement saveAndFlush(Announcement announcement);

    void delete(Announcement announcement);
}
