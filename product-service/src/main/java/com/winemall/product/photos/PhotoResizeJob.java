package com.winemall.product.photos;

import com.winemall.product.photos.ResizedPhotoRepository.Original;
import com.winemall.starter.jobs.PollingJob;
import com.winemall.starter.web.ProblemException;
import java.util.EnumMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/// Makes the smaller copies of each stored photo, so that no customer's request decodes an image.
/// It takes no lock: two instances that resize the same photo get the same result.
@Component
class PhotoResizeJob implements PollingJob {

    private static final Logger log = LoggerFactory.getLogger(PhotoResizeJob.class);

    private final ResizedPhotoRepository photos;
    private final PhotoExecutor executor;

    PhotoResizeJob(ResizedPhotoRepository photos, PhotoExecutor executor) {
        this.photos = photos;
        this.executor = executor;
    }

    @Override
    public String jobName() {
        return "photo-resizing";
    }

    @Override
    public String dueCondition() {
        return "(select min(position) from product_photo where not is_resized) is not null";
    }

    @Override
    public int batchMax() {
        return 1;
    }

    @Override
    public boolean isTransactional() {
        return false;
    }

    @Override
    public int handleDue(int max) {
        var pending = photos.findPending(max);
        pending.forEach(
                original -> photos.store(original, executor.call(() -> copiesOf(original))));
        return pending.size();
    }

    /// An unreadable photo gets no copies, so that it does not block the others.
    private static Map<PhotoSize, byte[]> copiesOf(Original original) {
        Map<PhotoSize, byte[]> copies = new EnumMap<>(PhotoSize.class);
        try {
            for (var size : PhotoSize.values()) {
                original.photo()
                        .resized(size.sideMax)
                        .ifPresent(copy -> copies.put(size, copy.content()));
            }
        } catch (ProblemException e) {
            log.atWarn().addKeyValue("photoId", original.id()).setCause(e).log("photo not resized");
        }
        return copies;
    }
}
