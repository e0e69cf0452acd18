package com.winemall.product.catalogue;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.winemall.contracts.ProductId;
import java.math.BigDecimal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A product in the shop. Every product has the same fields; one without a value is `null`.
///
/// @param title names the wine wherever it is shown: producer, name, vintage, and the size unless
///   it is one bottle of 750 ml
/// @param titleKo the same with the Korean texts, as far as they were entered
/// @param region empty if it is not known
/// @param grapes empty if they are not known
/// @param vintage absent for a blend of several years (`nonVintage`), and if it was not entered
/// @param packSize bottles that are sold together
/// @param sku the merchant's own number
/// @param barcode the number under the bars on the bottle; vintages may share it
/// @param abv alcohol by volume, in percent; null if it is not known
/// @param price of what is sold: a bottle or a pack
/// @param priceBefore if the price was cut recently, the lowest price in the weeks before the cut;
///   see [ProductQueries.PriceSettings]
/// @param available units that a new order can have now
/// @param forSale whether new orders are taken
/// @param advertised false while its advertisement is suspended
/// @param waiting orders in the product's queue
/// @param photo the address of the merchant's first photo
/// @param photos the addresses of all photos, beginning with `photo`
/// @param pairings foods that go well with the wine
@JsonInclude(JsonInclude.Include.ALWAYS)
record Product(
        ProductId id,
        String title,
        String titleKo,
        String name,
        String producer,
        WineType type,
        String country,
        String region,
        List<String> grapes,
        @Nullable Integer vintage,
        boolean nonVintage,
        int bottleMl,
        int packSize,
        @Nullable String lwin,
        @Nullable String sku,
        @Nullable String barcode,
        @Nullable BigDecimal abv,
        long price,
        @Nullable Long priceBefore,
        int available,
        boolean forSale,
        boolean advertised,
        int waiting,
        @Nullable String description,
        @Nullable String photo,
        List<String> photos,
        @Nullable String nameKo,
        @Nullable String producerKo,
        @Nullable String descriptionKo,
        @Nullable String tastingNote,
        @Nullable String tastingNoteKo,
        List<String> pairings,
        List<Score> scores,
        Localized localized) {

    Bottling bottling() {
        return new Bottling(vintage, nonVintage, bottleMl, packSize, lwin);
    }
}
