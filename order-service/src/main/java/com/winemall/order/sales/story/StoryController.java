package com.winemall.order.sales.story;

import com.winemall.order.orders.web.NoStaffDecision;
import com.winemall.order.sales.web.SaleFinder;
import com.winemall.order.settings.pictures.ShopPictureRepository;
import com.winemall.starter.clients.api.order.SaleStory;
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

/// A story is no part of [SaleView], because the gateway pushes that view to all connections each
/// time a bottle is taken.
@RestController
class StoryController {

    private final StoryRepository stories;
    private final SaleFinder saleFinder;
    private final ShopPictureRepository pictures;

    StoryController(
            StoryRepository stories, SaleFinder saleFinder, ShopPictureRepository pictures) {
        this.stories = stories;
        this.saleFinder = saleFinder;
        this.pictures = pictures;
    }

    /// The gateway serves this response from a shared cache, so it never includes an allocation's
    /// story, even for staff.
    ///
    /// @param id the sale ID
    @Operation(
            summary = "Retrieve a sale's story",
            description =
                    """
                    Returns the `text` and `picture` of a release or ballot, if set. The image is
                    served at `/api/shop/pictures/{name}`. Fails with `SALE_NOT_FOUND` for an
                    allocation, whose story is private to listed customers; see `GET
                    /api/allocations/me`.
                    """)
    @PermitAll
    @ProblemCodes("404 SALE_NOT_FOUND")
    @GetMapping("/api/sales/{id}/story")
    SaleStory findForRelease(@PathVariable UUID id) {
        return stories.find(saleFinder.release(id).id()).orElse(SaleStory.NONE);
    }

    /// @param id the allocation ID
    @Operation(
            summary = "Retrieve an allocation's story",
            description = "Returns the story's `text` and `picture`, if set.")
    @RolesAllowed("ADMIN")
    @ProblemCodes("404 SALE_NOT_FOUND")
    @GetMapping("/api/allocations/{id}/story")
    SaleStory findForAllocation(@PathVariable UUID id) {
        return stories.find(saleFinder.allocation(id).id()).orElse(SaleStory.NONE);
    }

    /// @param id the sale ID
    @Operation(
            summary = "Replace a sale's story",
            description =
                    """
                    Allowed at any time for releases, ballots and allocations. `text` is limited to
                    2,000 characters per language. Omitted fields are cleared.
                    """)
    @RolesAllowed("ADMIN")
    @NoStaffDecision
    @ProblemCodes("404 SALE_NOT_FOUND")
    @PutMapping("/api/sales/{id}/story")
    SaleStory replace(@PathVariable UUID id, @Valid @RequestBody StoryForm body) {
        var offer = saleFinder.storedOffer(id);
        var story = body.story(pictures, "");
        stories.store(offer.id(), story);
        return story;
    }
}
