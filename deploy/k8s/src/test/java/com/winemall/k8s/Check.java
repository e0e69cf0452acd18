package com.winemall.k8s;

import java.util.List;

/// A condition for the manifests of an installation.
interface Check {

    /// One sentence for each violation, in any order.
    List<String> violations(Manifests manifests);
}
