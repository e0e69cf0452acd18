package com.winemall.allinone;

import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.core.type.filter.AnnotationTypeFilter;
import org.springframework.objenesis.ObjenesisStd;
import org.springframework.stereotype.Controller;
import org.springframework.util.ClassUtils;

/// The controllers of all services, for tests that read only their signatures and annotations.
final class AllControllers {

    private AllControllers() {}

    /// Registers them without their dependencies.
    static void addTo(ConfigurableApplicationContext context) {
        var scanner = new ClassPathScanningCandidateComponentProvider(false);
        scanner.addIncludeFilter(new AnnotationTypeFilter(Controller.class));
        for (var found : scanner.findCandidateComponents("com.winemall")) {
            var type = ClassUtils.resolveClassName(found.getBeanClassName(), null);
            context.getBeanFactory()
                    .registerSingleton(type.getName(), new ObjenesisStd().newInstance(type));
        }
    }
}
