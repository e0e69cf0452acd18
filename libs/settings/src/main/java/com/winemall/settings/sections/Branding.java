package com.winemall.settings.sections;

import com.winemall.contracts.LocalizedText;
import com.winemall.settings.colours.Palette;
import org.jspecify.annotations.Nullable;

/// The branding settings.
///
/// @param name the shop's display name, which may differ from the seller's legal name
/// @param logo the file name of the uploaded logo
/// @param accent the brand colour, as lowercase `#rrggbb`; absent for the default colour
/// @param intro the home page introduction
/// @param picture the file name of the uploaded home page image
public record Branding(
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

    /// Returns the path of the home page's picture, or null if the shop has none.
    public @Nullable String picturePath() {
        return picture == null ? null : PICTURES + picture;
    }
}
