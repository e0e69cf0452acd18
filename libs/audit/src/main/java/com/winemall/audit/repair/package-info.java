/// The repairs and resends that a service offers to administrators. Start with [Repair].
@NullMarked
package com.winemall.audit.repair;

import org.jspecify.annotations.NullMarked;
