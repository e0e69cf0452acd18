package com.winemall.k8s;

import static java.util.stream.Collectors.toSet;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// Every service runs and is migrated, with an image that the build creates and a fixed tag.
final class ImageCheck implements Check {

    private static final String REPOSITORY = "localhost/winemall/";
    private static final Pattern VERSIONED = Pattern.compile("([^@]+):(?!latest$)([A-Za-z0-9.-]+)");

    private final Shop shop;

    ImageCheck(Shop shop) {
        this.shop = shop;
    }

    @Override
    public List<String> violations(Manifests manifests) {
        List<String> violations = new ArrayList<>();
        manifests
                .workloads()
                .forEach(workload ->
                        workload.containers()
                                .map(container -> container.path("image").asText())
                                .forEach(image -> image(workload, image, violations)));
        var running =
                manifests
                        .workloads()
                        .filter(Workload::isService)
                        .map(Workload::module)
                        .collect(toSet());
        shop.services().stream()
                .map(ServiceCode::name)
                .filter(service -> !running.contains(service))
                .forEach(service -> violations.add(service + " does not run"));
        shop.services().stream()
                .filter(service -> !service.database().isEmpty())
                .map(ServiceCode::name)
                .filter(service ->
                        manifests
                                .workloads()
                                .filter(Workload::isMigration)
                                .noneMatch(it -> it.module().equals(service)))
                .forEach(service -> violations.add("no Job migrates " + service));
        return violations;
    }

    private void image(Workload workload, String image, List<String> violations) {
        var versioned = VERSIONED.matcher(image);
        if (!versioned.matches()) {
            violations.add("%s runs %s, which has no fixed tag".formatted(workload, image));
            return;
        }
        var name = versioned.group(1);
        if (name.startsWith(REPOSITORY)
                && !shop.images().contains(name.substring(REPOSITORY.length()))) {
            violations.add("%s runs %s, which is not built here".formatted(workload, name));
        }
        if ((workload.isService() || workload.isMigration())
                && !name.endsWith("/" + workload.module())) {
            violations.add("%s runs %s".formatted(workload, name));
        }
    }
}
