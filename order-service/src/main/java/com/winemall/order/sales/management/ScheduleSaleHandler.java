package com.winemall.order.sales.management;

import com.winemall.order.sales.SaleChangeService;
import com.winemall.order.sales.core.sale.Leftover;
import com.winemall.order.sales.core.sale.Offer;
import com.winemall.order.sales.core.sale.SaleKind;
import com.winemall.order.sales.core.sale.SalePlan;
import com.winemall.order.sales.story.StoryRepository;
import com.winemall.order.sales.web.SaleFinder;
import com.winemall.order.settings.pictures.ShopPictureRepository;
import com.winemall.starter.clients.api.order.SaleStory;
import com.winemall.starter.web.ProblemException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/// Validates a new sale, and stores it with its story.
@Component
class ScheduleSaleHandler {

    private final SalePlanValidator validator;
    private final SaleFinder saleFinder;
    private final SaleChangeService saleChanges;
    private final SaleHolidayPolicy holidayPolicy;
    private final StoryRepository stories;
    private final ShopPictureRepository pictures;
    private final TransactionOperations transaction;

    ScheduleSaleHandler(
            SalePlanValidator validator,
            SaleFinder saleFinder,
            SaleChangeService saleChanges,
            SaleHolidayPolicy holidayPolicy,
            StoryRepository stories,
            ShopPictureRepository pictures,
            TransactionOperations transaction) {
        this.validator = validator;
        this.saleFinder = saleFinder;
        this.saleChanges = saleChanges;
        this.holidayPolicy = holidayPolicy;
        this.stories = stories;
        this.pictures = pictures;
        this.transaction = transaction;
    }

    /// @throws ProblemException if the sale is invalid
    ScheduleSale check(NewSale body) {
        var kind = Objects.requireNonNullElse(body.kind(), SaleKind.RELEASE);
        var plans = validator.plansOf(kind, body);
        if (kind != SaleKind.ALLOCATION && body.leftover() != null) {
            throw ProblemException.invalid("leftover", "is for the kind ALLOCATION");
        }
        var leftover = Objects.requireNonNullElse(body.leftover(), Leftover.FOR_SALE);
        var story = body.story() == null ? null : body.story().story(pictures, "story.");
        return new ScheduleSale(kind, plans, leftover, story);
    }

    Offer handle(ScheduleSale sale) {
        return transaction.execute(_ -> store(sale));
    }

    private Offer store(ScheduleSale sale) {
        holidayPolicy.checkNew(sale.kind(), sale.plans().getFirst());
        var offer =
                saleChanges.schedule(
                        sale.kind(),
                        sale.plans(),
                        it -> saleFinder.requireValid(sale.leftover(), it, "leftover."));
        if (sale.story() != null) {
            stories.store(offer.id(), sale.story());
        }
        return offer;
    }

    record ScheduleSale(
            SaleKind kind, List<SalePlan> plans, Leftover leftover, @Nullable SaleStory story) {}
}
