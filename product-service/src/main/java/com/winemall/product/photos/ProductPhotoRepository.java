package com.winemall.product.photos;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.springframework.data.repository.Repository;

/// The rows behind [PhotoRepository].
public interface ProductPhotoRepository extends Repository<ProductPhoto, UUID> {

    Optional<ProductPhoto> findFirstByProductIdAndHash(UUID productId, String hash);

    List<ProductPhoto> findByProductIdOrderByPosition(UUID productId);

    ProductPhoto saveAndFlush(ProductPhoto photo);

    void deleteByProductId(UUID productId);

    void flush();
}
