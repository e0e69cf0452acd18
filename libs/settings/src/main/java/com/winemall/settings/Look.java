package com.winemall.settings;

import com.winemall.contracts.LocalizedText;
import org.jspecify.annotations.Nullable;

/// How the shop presents itself.
///
/// @param name what customers call the shop; the seller's legal name is in [Merchant]
/// @param logo the file name of an uploaded picture
/// @param accent a colour as `#rrggbb`, in lower case; null for the colour of the pages' own design
/// @param intro a few lines for the first page
/// @param picture the file name of an uploaded picture for the first page
public record Look(
        String name,
        @Nullable String logo,
        @Nullable String accent,
        @Nullable LocalizedText intro,
        @Nullable String picture)
        implements Section {

    /// The path below which the gateway serves the uploaded pictures, by their file names.
    public static final String PICTURES = "/api/shop/pictures/";

    /// Returns the colours to show, in which the accent may be adjusted for contrast.
    public Palette palette() {
        return Palette.of(accent);
    }

    /// Returns the path of the logo, or null if the shop has none.
    public @Nullable String logoPath() {
        return logo == null ? null : PICTURES + logo;
    }

    /// Returns the path of the first page's picture, or null if the shop has none.
    public @Nullable String picturePath() {
        return picture == null ? null : PICTURES + picture;
    }
}
