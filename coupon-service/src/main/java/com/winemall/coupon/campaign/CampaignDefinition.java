package com.winemall.coupon.campaign;

import com.winemall.contracts.CampaignId;
import com.winemall.contracts.CustomerId;
import com.winemall.firstcome.pool.PoolView;
import com.winemall.starter.database.jpa.EntityWithAssignedId;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A campaign's terms, as staff have entered them. Claims and redemptions read the same row with
/// SQL, and never change it.
@Entity
@Table(name = "campaign")
public final class CampaignDefinition extends EntityWithAssignedId<UUID> {

    @Id private UUID id;
    private String name;

    @Enumerated(EnumType.STRING)
    private Discount.Kind discountType;

    private long discountValue;
    private @Nullable Long discountMax;
    private long minimumSubtotal;
    private @Nullable Instant validFrom;
    private Instant validUntil;
    private Instant createdAt;
    private int issued;
    private @Nullable Instant closedAt;

    @SuppressWarnings("UnusedVariable") // It is stored for later inquiries.
    private @Nullable UUID closedBy;

    @SuppressWarnings("UnusedVariable") // It is stored for later inquiries.
    private @Nullable String closedReason;

    private @Nullable Instant revokedAt;

    @SuppressWarnings("NullAway.Init") // Hibernate sets the fields.
    private CampaignDefinition() {}

    CampaignDefinition(Campaign campaign) {
        this.id = campaign.id().value();
        this.name = campaign.name();
        this.discountType = campaign.discount().type();
        this.discountValue = campaign.discount().value();
        this.discountMax = campaign.discount().max();
        this.minimumSubtotal = campaign.minimumSubtotal();
        this.validFrom = campaign.validFrom();
        this.validUntil = campaign.validUntil();
        this.createdAt = campaign.createdAt();
        this.issued = campaign.quantity();
    }

    @Override
    public UUID getId() {
        return id;
    }

    /// Adds coupons.
    ///
    /// @return false if the campaign is over, or would have too many
    boolean issue(int quantity, Instant now) {
        if (closedAt != null
                || !validUntil.isAfter(now)
                || issued > Campaign.TOTAL_MAX - quantity) {
            return false;
        }
        issued += quantity;
        return true;
    }

    /// Closing the campaign again keeps the time, operator and reason of the first call.
    void close(CustomerId by, String reason, Instant now) {
        if (closedAt == null) {
            closedAt = now;
            closedBy = by.value();
            closedReason = reason;
        }
    }

    /// Ends the validity of the coupons that were assigned.
    ///
    /// @return whether they were valid until now
    boolean revoke(Instant now) {
        boolean wereValid = revokedAt == null && now.isBefore(validUntil);
        if (revokedAt == null) {
            revokedAt = now;
        }
        if (now.isBefore(validUntil)) {
            validUntil = now;
        }
        // The end must stay after the start. This is safe for a campaign that has not begun,
        // because it has assigned no coupons.
        if (validFrom != null && !validUntil.isAfter(validFrom)) {
            validUntil = validFrom.plus(1, ChronoUnit.MICROS);
        }
        return wereValid;
    }

    /// Returns the campaign as visitors see it, with the counts of its pool.
    Campaign toCampaign(PoolView pool, @Nullable String lotteryHash) {
        return new Campaign(
                new CampaignId(id),
                name,
                new Discount(discountType, discountValue, discountMax),
                minimumSubtotal,
                issued,
                Math.max(0, pool.free() - pool.waiting()),
                pool.waiting(),
                validFrom,
                validUntil,
                createdAt,
                closedAt,
                lotteryHash);
    }
}
