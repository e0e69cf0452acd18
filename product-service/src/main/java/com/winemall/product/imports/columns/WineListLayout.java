package com.winemall.product.imports.columns;

import com.winemall.product.imports.sheet.SheetRow;
import com.winemall.product.wine.Fact;
import com.winemall.product.wine.ProductField;
import com.winemall.spreadsheets.ImportField;
import com.winemall.spreadsheets.ImportLayout;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The fields that a list of wines can have.
public final class WineListLayout {

    /// The field for the column `id` of the shop's own file. It is recognised by its values and not
    /// by its title, because other lists have their own numbers under that title.
    static final String SHOP_ID = "shopId";

    public static final String PHOTOS = "photos";

    /// The fields for columns whose title is the label of a fact. They have no usual titles,
    /// because a guess would publish a column that the merchant has not chosen.
    static final List<String> FACTS =
            IntStream.rangeClosed(1, Fact.PER_WINE_MAX).mapToObj(it -> "fact" + it).toList();

    /// In the order of the console. A product's other fields follow them.
    private static final String STORED =
            """
            name nameKo producer type country region grapes vintage bottleMl abv price initialStock sku
            barcode status forSale description photos shopId packSize lwin nonVintage producerKo
            descriptionKo tastingNote tastingNoteKo pairings allergens ingredients responsibleBusiness
            scores reorderPoint reorderQuantity featured advertised adManagerEmail stockManagerEmail
            """;

    /// These complete another field, or have the price of one size.
    private static final String SUPPLEMENTS =
            """
            restOfName producerTitle published archived currency sizeUnit category colour style subregion
            appellation grapes2 grapes3 grapes4 grapes5 tags handle variant variant2 variant3
            price750 price1500 price375 price187 price500 price1000 price3000 price5000 price6000
            """;

    public static final ImportLayout LAYOUT = layout(_ -> true);

    /// For integrations, which see no preview. A guessed column must not add or archive wines
    /// unreviewed, and their import has no job that downloads photos.
    static final ImportLayout FOR_INTEGRATIONS =
            layout(it -> !it.matches("price\\d+|fact\\d|archived|photos"));

    private WineListLayout() {}

    private static ImportLayout layout(Predicate<String> hasField) {
        var fields =
                Stream.of(
                                Stream.of((STORED + SUPPLEMENTS).strip().split("\\s", -1)),
                                ProductField.ALL.stream().map(ProductField::name),
                                FACTS.stream())
                        .flatMap(names -> names)
                        .distinct()
                        .filter(hasField)
                        .map(WineListLayout::field);
        return ImportLayout.of("wines", fields.toArray(ImportField[]::new))
                .checkingLostLettersByRow();
    }

    private static ImportField field(String name) {
        var field = ImportField.optional(name);
        return name.equals(SHOP_ID)
                ? field.recognisedBy(SheetRow.UUID_FORMAT.asMatchPredicate())
                : field;
    }
}
