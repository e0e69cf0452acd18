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

/// Validates a new sale, and stores it with its story.
@Component
class ScheduleSaleHandler {

    private final SalePlanValidator validator;
    private final SaleFinder saleFinder;
    private final SaleChangeService saleChanges;
    private final StoryRepository stories;
    private final ShopPictureRepository pictures;

    ScheduleSaleHandler(
            SalePlanValidator validator,
            SaleFinder saleFinder,
            SaleChangeService saleChanges,
            StoryRepository stories,
            ShopPictureRepository pictures) {
        this.validator = validator;
        this.saleFinder = saleFinder;
        this.saleChanges = saleChanges;
        this.stories = stories;
        this.pictures = pictures;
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
