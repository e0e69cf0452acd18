package com.winemall.order.sales.web;

import com.winemall.order.orders.web.NoStaffDecision;
import com.winemall.order.sales.Stories;
import com.winemall.order.settings.ShopPictures;
import com.winemall.starter.clients.api.SaleStory;
import com.winemall.starter.web.ProblemCodes;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.PermitAll;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import java.util.UUID;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/// A story is no part of [SaleView], because the gateway pushes that view to all open pages each
/// time a bottle is taken.
@RestController
class StoryController {

    private final Stories stories;
    private final KnownSales known;
    private final ShopPictures pictures;

    StoryController(Stories stories, KnownSales known, ShopPictures pictures) {
        this.stories = stories;
        this.known = known;
        this.pictures = pictures;
    }

    /// The gateway shares this answer between visitors, so not even staff get the story of an
    /// allocation here.
    @Operation(
            summary = "Get the story of a release or a ballot",
            description =
                    """
                    The answer has the merchant's `text` and `picture`, if there are any. The
                    picture is at `/api/shop/pictures/{name}`. An allocation gets `EVENT_NOT_FOUND`,
                    because its story is only for the customers on its list, who find it in
                    `GET /api/allocations/me`.
                    """)
    @PermitAll
    @ProblemCodes("404 EVENT_NOT_FOUND")
    @GetMapping("/api/events/{id}/story")
    SaleStory ofRelease(@PathVariable UUID id) {
        return stories.find(known.release(id).id()).orElse(SaleStory.NONE);
    }

    @Operation(
            summary = "Get the story of an allocation",
            description = "The answer has the merchant's `text` and `picture`, if there are any.")
    @RolesAllowed("ADMIN")
    @ProblemCodes("404 EVENT_NOT_FOUND")
    @GetMapping("/api/allocations/{id}/story")
    SaleStory ofAllocation(@PathVariable UUID id) {
        return stories.find(known.allocation(id).id()).orElse(SaleStory.NONE);
    }

    @Operation(
            summary = "Replace the story of a sale event",
            description =
                    """
                    The story of a release, a ballot or an allocation can change at any time. `text`
                    has up to 2,000 characters in each language, and `picture` is a name from
                    `POST /api/settings/pictures`. A field that is absent is removed.
                    """)
    @RolesAllowed("ADMIN")
    @NoStaffDecision
    @ProblemCodes("404 EVENT_NOT_FOUND")
    @PutMapping("/api/events/{id}/story")
    SaleStory replace(@PathVariable UUID id, @Valid @RequestBody StoryForm body) {
        var offer = known.storedOffer(id);
        var story = body.story(pictures, "");
        stories.store(offer.id(), story);
        return story;
    }
}
