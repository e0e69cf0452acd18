package com.winemall.product;

import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.SchemaValidationException;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/// The service does not validate its mappings when it starts, so this test does.
@ProductServiceTest
class MappingsIT {

    @Test
    void the_entities_match_the_migrated_schema(@Autowired EntityManagerFactory entities)
            throws SchemaValidationException {
        entities.getSchemaManager().validate();
    }
}
