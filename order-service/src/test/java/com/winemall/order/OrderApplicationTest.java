package com.winemall.order;

import static org.assertj.core.api.Assertions.assertThat;

import javax.xml.transform.TransformerFactory;
import org.junit.jupiter.api.Test;

class OrderApplicationTest {

    @Test
    void saxon_does_not_replace_the_transformer_of_the_jdk() {
        OrderApplication.useJdkXmlTransformer();

        assertThat(TransformerFactory.newInstance().getClass().getModule().getName())
                .isEqualTo("java.xml");
    }
}
