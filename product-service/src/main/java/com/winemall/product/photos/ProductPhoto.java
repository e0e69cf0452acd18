package com.winemall.product.photos;

import com.winemall.contracts.ProductId;
import com.winemall.starter.database.jpa.EntityWithAssignedId;
import com.winemall.starter.web.pictures.Photo;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.util.UUID;

/// One of the merchant's photos of a product. It is never changed, only replaced.
@Entity
@SuppressWarnings("UnusedVariable") // Queries read the product and the position.
public final class ProductPhoto extends EntityWithAssignedId<UUID> {

    @Id private UUID id;
    private UUID productId;
    private int position;
    private String type;
    private byte[] content;

    /// The database computes it, so it is empty until the row is loaded.
    @Column(insertable = false, updatable = false)
    private String hash = "";

    @SuppressWarnings("NullAway.Init") // Hibernate sets the fields.
    private ProductPhoto() {}

    ProductPhoto(UUID id, ProductId productId, int position, Photo photo) {
        this.id = id;
        this.productId = productId.value();
        this.position = position;
        this.type = photo.type();
        this.content = photo.content();
    }

    @Override
    public UUID getId() {
        return id;
    }

    String hash() {
        return hash;
    }

    Photo photo() {
        return new Photo(type, content);
    }
}
