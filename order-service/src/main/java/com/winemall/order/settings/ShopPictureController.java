package com.winemall.order.settings;

import com.winemall.starter.security.AccessRules;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.pictures.Photo;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.RolesAllowed;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

@RestController
class ShopPictureController {

    private final ShopPictures pictures;

    ShopPictureController(ShopPictures pictures) {
        this.pictures = pictures;
    }

    /// The picture is shown once its name is saved in the section `look` or in a story.
    @Operation(
            summary = "Upload a logo, or a picture for the first page or a sale event",
            description =
                    """
                    The body is a JPEG or PNG file of at most 4 million pixels. The `name` of the
                    answer is for `logo` or `picture` in the section `look`, or for `picture` in the story of a
                    sale event.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes("422 UNREADABLE_PHOTO")
    @PostMapping(path = "/api/settings/pictures", consumes = "image/*")
    UploadedPicture upload(@RequestBody byte[] file) {
        var picture = Photo.of(file);
        var name = ShopPicture.nameOf(picture);
        pictures.add(name, picture.type(), picture.content());
        return new UploadedPicture(name);
    }

    /// Gateways read a picture here, as JSON, and keep it. The path has no route from outside.
    @RolesAllowed(AccessRules.SERVICE)
    @GetMapping("/shop-pictures/{name}")
    Photo find(@PathVariable String name) {
        return pictures.findOneByName(name)
                .map(ShopPicture::photo)
                .orElseThrow(() ->
                        new ProblemException(
                                CommonProblem.NOT_FOUND, "The shop has no such picture"));
    }

    record UploadedPicture(String name) {}
}
