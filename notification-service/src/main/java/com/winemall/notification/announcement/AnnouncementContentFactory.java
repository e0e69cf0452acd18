package com.winemall.notification.announcement;

import com.winemall.contracts.SaleId;
import com.winemall.notification.NotificationProblem;
import com.winemall.notification.content.NoticeEmail;
import com.winemall.notification.content.NoticeEmail.Announcement.AnnouncedSale;
import com.winemall.notification.lookup.LookupClient;
import com.winemall.notification.lookup.SaleContentFactory;
import com.winemall.starter.clients.api.order.SaleLookup;
import com.winemall.starter.web.ProblemException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Turns a draft into the content of an email, with the times and prices that hold now.
@Component
class AnnouncementContentFactory {

    private final LookupClient lookups;

    AnnouncementContentFactory(LookupClient lookups) {
        this.lookups = lookups;
    }

    /// Leaves out wines that cannot be ordered at their list price. Do not call this in a
    /// transaction, because it calls other services.
    ///
    /// @return empty if the sale is over, sold out or deleted, or if no wine is left
    /// @throws ProblemException if a service does not respond
    Optional<NoticeEmail.Announcement> of(AnnouncementDraft draft) {
        if (draft.saleId() != null) {
            return lookups.sale(new SaleId(draft.saleId()))
                    .filter(sale -> !sale.over() && !sale.soldOut())
                    .map(sale -> content(draft, SaleContentFactory.featured(sale, lookups), sale))
                    .filter(it -> !it.wines().isEmpty());
        }
        if (draft.wines().isEmpty()) {
            return Optional.of(content(draft, List.of(), null));
        }
        var wines =
                draft.wines().stream()
                        .flatMap(id -> lookups.wine(id).stream())
                        .filter(wine -> wine.forSale() && wine.available() > 0)
                        // Goods have no price per bottle or litre to announce.
                        .filter(wine -> wine.packSize() > 0)
                        .map(wine -> SaleContentFactory.featuredAt(wine, wine.price()))
                        .toList();
        return wines.isEmpty() ? Optional.empty() : Optional.of(content(draft, wines, null));
    }

    /// Like [#of], for a request of staff.
    ///
    /// @throws ProblemException `NOTHING_TO_ANNOUNCE`
    NoticeEmail.Announcement require(AnnouncementDraft draft) {
        return of(draft)
                .orElseThrow(() ->
                        new ProblemException(
                                NotificationProblem.NOTHING_TO_ANNOUNCE,
                                "Choose a sale that is planned or has bottles left, or wines that are on the shelf"));
    }

    static AnnouncedSale announced(SaleLookup sale) {
        return new AnnouncedSale(
                sale.id(),
                sale.release(),
                sale.firstOpening(),
                sale.openings().size() > 1 ? sale.lastOpening() : null,
                sale.endsAt(),
                SaleContentFactory.limits(sale),
                sale.lotteryBefore(sale.firstOpening()),
                SaleContentFactory.offerName(sale),
                sale.entriesUntil());
    }

    private static NoticeEmail.Announcement content(
            AnnouncementDraft draft,
            List<NoticeEmail.FeaturedWine> wines,
            @Nullable SaleLookup sale) {
        return new NoticeEmail.Announcement(
                draft.subjectText(),
                draft.messageText(),
                wines,
                sale == null ? null : announced(sale),
                sale == null ? null : sale.story(),
                false);
    }
}
