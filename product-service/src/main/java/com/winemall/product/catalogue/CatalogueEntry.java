package com.winemall.product.catalogue;

import static java.util.Objects.requireNonNullElse;

import com.winemall.contracts.ProductId;
import com.winemall.starter.jpa.EntityWithAssignedId;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hibernate.annotations.JdbcTypeCode;
import org.hibernate.type.SqlTypes;
import org.jspecify.annotations.Nullable;

/// What the merchant has entered about a product. The columns for searching and sorting belong to
/// [SearchTexts], so a change of this entity never writes them.
@Entity
@Table(name = "product")
@SuppressWarnings("UnusedVariable") // ProductQueries reads the columns with SQL.
public final class CatalogueEntry extends EntityWithAssignedId<UUID> {

    @Id private UUID id;
    private String name;
    private String producer;

    @Enumerated(EnumType.STRING)
    private WineType type;

    private String country;
    private String region;
    private String[] grapes;
    private @Nullable Integer vintage;
    private boolean nonVintage;
    private int bottleMl;
    private int packSize;
    private @Nullable String lwin;
    private BigDecimal abv;
    private boolean abvUnknown;
    private long price;
    private @Nullable Integer reorderPoint;
    private @Nullable Integer reorderQuantity;
    private boolean advertised;
    private @Nullable String adManagerEmail;
    private @Nullable String stockManagerEmail;
    private @Nullable String description;
    private @Nullable String nameKo;
    private @Nullable String producerKo;
    private @Nullable String descriptionKo;
    private @Nullable String sku;
    private @Nullable String barcode;
    private @Nullable String tastingNote;
    private @Nullable String tastingNoteKo;
    private String[] pairings;

    @JdbcTypeCode(SqlTypes.JSON)
    private String scores;

    private Instant createdAt;
    private Instant updatedAt;

    /// It is mapped only because the column has no default for a new row.
    @Column(updatable = false)
    private String searchText = "";

    @SuppressWarnings("NullAway.Init") // Hibernate sets the fields.
    private CatalogueEntry() {}

    CatalogueEntry(ProductId id, NewProduct product, Instant now) {
        var bottling = product.bottling();
        this.id = id.value();
        this.name = product.name();
        this.producer = product.producer();
        this.type = product.type();
        this.country = product.country();
        this.region = requireNonNullElse(product.region(), "").strip();
        this.grapes =
                product.grapes() == null ? new String[0] : product.grapes().toArray(String[]::new);
        this.vintage = bottling.vintage();
        this.nonVintage = bottling.nonVintage();
        this.bottleMl = bottling.bottleMl();
        this.packSize = bottling.packSize();
        this.lwin = bottling.lwin();
        this.abv = requireNonNullElse(product.abv(), BigDecimal.ZERO);
        this.abvUnknown = product.abv() == null;
        this.price = product.price();
        this.reorderPoint = product.reorderPoint();
        this.reorderQuantity = product.reorderQuantity();
        this.advertised = Boolean.TRUE.equals(product.advertised());
        this.adManagerEmail = product.adManagerEmail();
        this.stockManagerEmail = product.stockManagerEmail();
        this.description = product.description();
        this.nameKo = product.nameKo();
        this.producerKo = product.producerKo();
        this.descriptionKo = product.descriptionKo();
        this.sku = product.sku();
        this.barcode = product.barcode();
        this.tastingNote = product.tastingNote();
        this.tastingNoteKo = product.tastingNoteKo();
        this.pairings =
                product.pairings() == null
                        ? new String[0]
                        : product.pairings().toArray(String[]::new);
        this.scores = Scores.json(requireNonNullElse(product.scores(), List.of()));
        this.createdAt = now;
        this.updatedAt = now;
    }

    @Override
    public UUID getId() {
        return id;
    }

    Bottling bottling() {
        return new Bottling(vintage, nonVintage && vintage == null, bottleMl, packSize, lwin);
    }

    long price() {
        return price;
    }

    @Nullable String sku() {
        return sku;
    }

    /// Fields that are absent from the change keep their values.
    void apply(ProductChange change, Instant now) {
        name = requireNonNullElse(change.name(), name);
        producer = requireNonNullElse(change.producer(), producer);
        type = requireNonNullElse(change.type(), type);
        country = requireNonNullElse(change.country(), country);
        region = requireNonNullElse(patched(change.region(), region), "").strip();
        grapes = change.grapes() == null ? grapes : change.grapes().toArray(String[]::new);
        applyVintage(change);
        bottleMl = requireNonNullElse(change.bottleMl(), bottleMl);
        packSize = requireNonNullElse(change.packSize(), packSize);
        lwin = patched(change.lwin(), lwin);
        if (change.abv() != null) {
            abv = change.abv().orElse(BigDecimal.ZERO);
            abvUnknown = change.abv().isEmpty();
        }
        price = requireNonNullElse(change.price(), price);
        reorderPoint = patched(change.reorderPoint(), reorderPoint);
        reorderQuantity = patched(change.reorderQuantity(), reorderQuantity);
        advertised = requireNonNullElse(change.advertised(), advertised);
        adManagerEmail = patched(change.adManagerEmail(), adManagerEmail);
        stockManagerEmail = patched(change.stockManagerEmail(), stockManagerEmail);
        description = patched(change.description(), description);
        nameKo = patched(change.nameKo(), nameKo);
        producerKo = patched(change.producerKo(), producerKo);
        descriptionKo = patched(change.descriptionKo(), descriptionKo);
        sku = patched(change.sku(), sku);
        barcode = patched(change.barcode(), barcode);
        tastingNote = patched(change.tastingNote(), tastingNote);
        tastingNoteKo = patched(change.tastingNoteKo(), tastingNoteKo);
        pairings = change.pairings() == null ? pairings : change.pairings().toArray(String[]::new);
        scores = change.scores() == null ? scores : Scores.json(change.scores());
        updatedAt = now;
    }

    /// A wine cannot have a year and be a blend of several years, so setting one ends the other.
    private void applyVintage(ProductChange change) {
        vintage = patched(change.vintage(), vintage);
        if (change.nonVintage() != null) {
            nonVintage = change.nonVintage();
            if (nonVintage) {
                vintage = null;
            }
        } else if (change.vintage() != null && change.vintage().isPresent()) {
            nonVintage = false;
        }
    }

    /// @param wanted null to keep the current value, and empty to remove it
    @SuppressWarnings("NullableOptional")
    private static <T> @Nullable T patched(@Nullable Optional<T> wanted, @Nullable T current) {
        return wanted == null ? current : wanted.orElse(null);
    }
}
