/// Delivery zones with their postal codes, rates and VAT.
@NullMarked
package com.winemall.settings.delivery;

import org.jspecify.annotations.NullMarked;
