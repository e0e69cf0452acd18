package com.winemall.allinone;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;

/// In one process nothing but this keeps a service from calling another one's classes. A class file
/// has the name of each type that it uses, so a search for these names is enough, and is many times
/// faster than importing all services into ArchUnit.
class ArchitectureTest {

    @ParameterizedTest
    @EnumSource
    void a_service_shares_only_libraries_with_the_others(Service service) throws IOException {
        var own = directoryOf(service);
        var others = Stream.of(Service.values()).map(ArchitectureTest::directoryOf).toList();
        var classes =
                new PathMatchingResourcePatternResolver()
                        .getResources("classpath*:" + own + "**/*.class");

        List<String> uses = new ArrayList<>();
        for (var file : classes) {
            var content = file.getContentAsString(ISO_8859_1);
            others.stream()
                    .filter(other -> !other.equals(own) && content.contains(other))
                    .forEach(other -> uses.add(file.getFilename() + " uses " + other));
        }

        assertThat(classes).isNotEmpty();
        assertThat(uses).isEmpty();
    }

    private static String directoryOf(Service service) {
        return service.application.getPackageName().replace('.', '/') + "/";
    }
}
