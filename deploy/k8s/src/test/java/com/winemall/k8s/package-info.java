/// Checks of what the Helm chart renders. Each is a [Check], tested with an injected fault.
@NullMarked
package com.winemall.k8s;

import org.jspecify.annotations.NullMarked;
