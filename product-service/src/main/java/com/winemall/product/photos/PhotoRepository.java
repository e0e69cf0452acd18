package com.winemall.product.photos;

import com.winemall.contracts.ProductId;
import com.winemall.product.catalogue.CatalogueEntryRepository;
import com.winemall.starter.IdGenerator;
import com.winemall.starter.web.pictures.Photo;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import org.springframework.stereotype.Repository;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/// The photos of products.
@Repository
class PhotoRepository {

    /// The number of photos that a product can have.
    static final int MAX = 8;

    private final CatalogueEntryRepository entries;
    private final ProductPhotoRepository productPhotoRepository;
    private final IdGenerator ids;

    PhotoRepository(
            CatalogueEntryRepository entries,
            ProductPhotoRepository productPhotoRepository,
            IdGenerator ids) {
        this.entries = entries;
        this.productPhotoRepository = productPhotoRepository;
        this.ids = ids;
    }

    Optional<Photo> find(ProductId id, String hash) {
        return productPhotoRepository
                .findFirstByProductIdAndHash(id.value(), hash)
                .map(ProductPhoto::photo);
    }

    /// Reads a product's photos, and locks the product until the transaction ends. Orders do not
    /// wait for this lock.
    ///
    /// @return the photos in their order, by their hashes; empty if there is no such product
    @Transactional(propagation = Propagation.MANDATORY)
    public Optional<SequencedMap<String, Photo>> lock(ProductId id) {
        if (entries.findLockedByIdInOrderById(List.of(id.value())).isEmpty()) {
            return Optional.empty();
        }
        SequencedMap<String, Photo> photos = new LinkedHashMap<>();
        productPhotoRepository
                .findByProductIdOrderByPosition(id.value())
                .forEach(row -> photos.put(row.hash(), row.photo()));
        return Optional.of(photos);
    }

    /// Replaces all photos of a product that [#lock] has locked.
    @Transactional(propagation = Propagation.MANDATORY)
    public void store(ProductId id, List<Photo> photos) {
        productPhotoRepository.deleteByProductId(id.value());
        // Hibernate would otherwise insert the new rows while the old ones still have their
        // positions.
        productPhotoRepository.flush();
        for (int position = 0; position < photos.size(); position++) {
            productPhotoRepository.saveAndFlush(
                    new ProductPhoto(ids.next(), id, position, photos.get(position)));
        }
    }
}
