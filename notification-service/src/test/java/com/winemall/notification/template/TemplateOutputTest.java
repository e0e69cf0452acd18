package com.winemall.notification.template;

import static org.assertj.core.api.Assertions.assertThat;

import com.samskivert.mustache.Mustache;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TemplateOutputTest {

    @Test
    void emails_that_differ_only_in_their_values_have_one_shape_and_their_own_texts() {
        var first = written("Ann", "Merle");
        var second = written("Bo", "Moët & Chandon");

        assertThat(second.shape()).isEqualTo(first.shape());
        assertThat(second.html()).isEqualTo("Bo buys Moët &amp; Chandon");
        assertThat(second.fill(first.shape())).isEqualTo("Bo buys Moët & Chandon");
    }

    @Test
    void a_value_that_looks_like_a_placeholder_stays_as_it_is() {
        var name = written("Ann", "Merle").shape();

        var output = written(name, "Merle");

        assertThat(output.fill(output.shape())).isEqualTo(name + " buys Merle");
    }

    private static TemplateOutput written(String name, String wine) {
        var output = new TemplateOutput();
        Mustache.compiler()
                .withEscaper(TemplateOutput.ESCAPER)
                .compile("{{name}} buys {{wine}}")
                .execute(Map.of("name", name, "wine", wine), output);
        return output;
    }
}
