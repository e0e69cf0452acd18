/// What all services have in common. This package has the clock, the ids and the life cycle of
/// components, which all others use. `docs/architecture.md` lists the packages below it.
@NullMarked
package com.winemall.starter;

import org.jspecify.annotations.NullMarked;
